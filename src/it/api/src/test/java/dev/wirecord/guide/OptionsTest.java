package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.wirecord.junit.FaultSweep;
import dev.wirecord.net.KafkaConnectionBuilder;
import dev.wirecord.net.KafkaProxyBuilder;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.MockBrokerBuilder;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.netty.KafkaFilterHandler;
import dev.wirecord.support.Page;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the reference lists every option, because the Javadoc is not published. */
class OptionsTest {

    static Stream<Arguments> builders() {
        return Stream.of(
                arguments(KafkaConnectionBuilder.class, List.of("connection")),
                arguments(KafkaServerBuilder.class, List.of("server")),
                arguments(KafkaProxyBuilder.class, List.of("server", "proxy")),
                arguments(MockBrokerBuilder.class, List.of("server", "mock")),
                arguments(FilterChain.class, List.of("filters")),
                arguments(KafkaFilterHandler.Builder.class, List.of("netty")),
                arguments(Rule.class, List.of("rules")));
    }

    @ParameterizedTest
    @MethodSource("builders")
    void everyOptionHasARow(Class<?> builder, List<String> pages) {
        Set<String> options = new TreeSet<>();
        for (Method method : builder.getMethods()) {
            if (method.getReturnType() == builder && !Modifier.isStatic(method.getModifiers())) {
                options.add(method.getName());
            }
        }
        assertFalse(options.isEmpty());

        for (String page : pages) {
            for (List<String> row : Page.read("reference/" + page + ".md").rows()) {
                Page.code(row.get(0)).forEach(options::remove);
            }
        }

        assertEquals(Set.of(), options, "options to add to " + pages);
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
