package dev.wirecord.serde;

import dev.wirecord.support.Page;
import java.util.List;

/** The examples of serde.md. */
final class Manual {

    static final Page PAGE = Page.read("reference/serde.md");
    static final Page SPRING = Page.read("guide/04-store-events.md").section("Use Spring Boot");

    private Manual() {}

    /** Returns the declarations of the record, oldest first. */
    static List<String> records() {
        return PAGE.blocks("java").stream()
                .filter(block -> block.startsWith("@KafkaEvent"))
                .toList();
    }
}
