package dev.wirecord.serde;

import dev.wirecord.support.Page;

/** The pages whose examples these tests use. */
final class Manual {

    static final Page PAGE = Page.read("reference/serde.md");
    static final Page SPRING = Page.read("guide/04-store-events.md").section("Use Spring Boot");

    private Manual() {}
}
