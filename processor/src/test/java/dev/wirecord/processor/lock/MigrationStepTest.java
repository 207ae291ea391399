package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;

/** Follows step 5 of the guide's migration, in which a released enum becomes an {@code OpenEnum}. */
class MigrationStepTest extends CopyFixture {

    private static JavaFileObject order(String type, String constants) {
        return file("shop.Order", """
                @KafkaEvent(byName = true) sealed interface Order {
                    record Placed(%1$s status, List<%1$s> history) implements Order {}
                    enum Status { %2$s }
                }
                """.formatted(type, constants));
    }

    @Test
    void aNewConstantPassesOnceTheLockConfirmsTheOpenEnum() throws IOException {
        assertEquals(List.of(), diagnostics(clean().compile(order("Status", "NEW"))));
        assertEquals(List.of(), diagnostics(clean().compile(order("OpenEnum<Status>", "NEW"))));
        Path base = Files.copy(lock(), folder.resolve("base.lock"));
        JavaFileObject extended = order("OpenEnum<Status>", "NEW, PAID");
        List<String> advised = Page.matches("change the field's line to `([^`]+)`", clean().compile(extended));
        assertEquals(2, advised.size(), advised.toString());
        for (String line : advised) {
            String field = line.substring(0, line.indexOf(' '));
            Files.writeString(lock(), Files.readString(lock()).replaceFirst("(?m)^( +)" + field + " .*", "$1" + line));
        }

        assertEquals(List.of(), diagnostics(clean().compile(extended)));
        assertEquals(List.of(), diagnostics(inCi(base).compile(extended)));
    }
}
