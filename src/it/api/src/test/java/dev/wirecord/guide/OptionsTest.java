package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.wirecord.junit.FaultSweep;
import dev.wirecord.net.KafkaConnectionBuilder;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.MockBrokerBuilder;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.support.Page;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the reference's tables of options against the code. A table may omit an option, because the Javadoc has all of them. */
class OptionsTest {

    static Stream<Arguments> tables() {
        Page server = Page.read("reference/server.md");
        return Stream.of(
                arguments(
                        KafkaConnectionBuilder.class,
                        Page.read("reference/connection.md").section("Options")),
                arguments(KafkaServerBuilder.class, server.section("Options")),
                arguments(KafkaServerBuilder.class, server.section("Limits")),
                arguments(
                        MockBrokerBuilder.class, Page.read("reference/mock.md").section("Options")),
                arguments(Rule.class, Page.read("reference/rules.md")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("tables")
    void everyListedOptionExists(Class<?> builder, Page table) {
        Set<String> listed = new TreeSet<>();
        table.rows().forEach(row -> listed.addAll(Page.code(row.get(0))));
        assertFalse(listed.isEmpty());
        for (Method method : builder.getMethods()) {
            listed.remove(method.getName());
        }

        assertEquals(Set.of(), listed, "options that the builder lacks");
    }

    @Test
    void everyAttributeOfASweepHasARowWithItsDefault() {
        Map<String, String> expected = new TreeMap<>();
        for (Method attribute : FaultSweep.class.getDeclaredMethods()) {
            Object value = attribute.getDefaultValue();
            expected.put(
                    "`" + attribute.getName() + "`",
                    value instanceof String[] array && array.length == 0 ? "none" : "`" + value + "`");
        }

        Map<String, String> listed = new TreeMap<>();
        Page.read("reference/fault-sweep.md")
                .section("Options")
                .rows()
                .forEach(row -> listed.put(row.get(0), row.get(1)));

        assertEquals(expected, listed);
    }
}
