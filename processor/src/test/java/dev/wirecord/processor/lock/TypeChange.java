package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;

import javax.tools.JavaFileObject;

/**
 * A change of the type of the component {@code qty}, and the code that a user writes for it. That code follows the sentences
 * of the advice and nothing else, so a program that is told nothing sets and reads only the field that it has added.
 *
 * @param released the type in the old release, with its annotation
 * @param edited the type that the user wants, with its annotation
 * @param values Java expressions of the new type: two that the old type can hold, followed by some that it cannot
 * @param toNew converts the variable "old" to the new type
 * @param toOld converts the variable "value" to the nearest value of the old type
 */
record TypeChange(String released, String edited, String values, String toNew, String toOld) {

    /** The number of values that the old type can hold. */
    static final int OLD_VALUES = 2;

    static final String SET_RARELY = "Set newQty only for values that qty cannot hold.";
    static final String KEEP_SETTING = "The handler must keep setting qty, because old clients get only that field.";
    static final String SET_BOTH = "Always set both, because released programs read and write only qty.";
    static final String READ_ON_DEFAULT = "Read qty when newQty has its default";
    static final String READ_ON_DISAGREEMENT = "Read qty when newQty is null or disagrees with it";
    static final String READ_UNLESS_NULL = "Read qty only when qtyIsNull is false";

    private static final String PROGRAM = """
            import java.math.BigDecimal;
            import java.time.Instant;
            import java.util.*;
            import shop.Order.*;

            public class Program {
                public static final List<NEW> VALUES = Arrays.asList(%s);
                // The builder of a request may require qty. Only the defaults of the other fields are used.
                static final Order DEFAULTS = new OrderBuilder().qty(toOld(VALUES.get(0))).build();

                static NEW toNew(OLD old) { return %s; }
                static OLD toOld(NEW value) { return %s; }
                static NEW choose(boolean condition, NEW yes, NEW no) { return condition ? yes : no; }

                public static Order write(Order order, NEW value) {
                    boolean fits = Objects.equals(toNew(toOld(value)), value);
                    return OrderBuilder.from(order == null ? DEFAULTS : order)%s.build();
                }

                public static NEW read(Order order) { return %s; }
            }
            """;

    private static final String SET_OLD = ".qty(toOld(value))";
    private static final String GET_OLD = "toNew(order.qty())";

    /** Returns the class {@code shop.Program} of the old release. */
    JavaFileObject oldProgram() {
        return program(SET_OLD, GET_OLD);
    }

    /** Returns the class {@code shop.Program} for a record into which the advice has been pasted. */
    JavaFileObject newProgram(EditedOrder order, String advice) {
        String set = SET_OLD;
        String get = GET_OLD;
        if (!order.component("newQty").isEmpty()) {
            boolean isWrapped = order.component("newQty").contains("Optional<") && !edited.contains("Optional<");
            set = setSecondField(isWrapped ? "Optional.ofNullable(value)" : "value", advice);
            get = getSecondField(isWrapped ? "order.newQty().orElse(null)" : "order.newQty()", advice);
        }
        if (!order.component("qtyIsNull").isEmpty()) {
            String none = edited.contains("Optional<") ? "Optional.empty()" : "null";
            set += ".qtyIsNull(Objects.equals(value, " + none + "))";
            get = advice.contains(READ_UNLESS_NULL) ? "choose(order.qtyIsNull(), " + none + ", " + get + ")" : get;
        }
        return program(set, get);
    }

    private static String setSecondField(String value, String advice) {
        if (advice.contains(SET_RARELY)) {
            return SET_OLD + ".newQty(fits || value == null ? DEFAULTS.newQty() : " + value + ")";
        }
        return (advice.contains(SET_BOTH) || advice.contains(KEEP_SETTING) ? SET_OLD : "") + ".newQty(" + value + ")";
    }

    private static String getSecondField(String value, String advice) {
        String useOld = "false";
        if (advice.contains(READ_ON_DEFAULT)) {
            useOld = "Objects.equals(order.newQty(), DEFAULTS.newQty())";
        } else if (advice.contains(READ_ON_DISAGREEMENT)) {
            useOld = value + " == null || !toOld(" + value + ").equals(order.qty())";
        }
        return "choose(" + useOld + ", " + GET_OLD + ", " + value + ")";
    }

    private JavaFileObject program(String set, String get) {
        String template = PROGRAM.replace("NEW", boxed(edited)).replace("OLD", boxed(released));
        return source(
                "shop.Program",
                template.formatted(values, toNew, toOld, set, get).replace('\'', '"'));
    }

    private static String boxed(String declared) {
        String type = declared.replaceFirst("@\\(.*\\) ", "");
        return type.equals("int") ? "Integer" : Character.toUpperCase(type.charAt(0)) + type.substring(1);
    }

    @Override
    public String toString() {
        return released + " to " + edited;
    }
}
