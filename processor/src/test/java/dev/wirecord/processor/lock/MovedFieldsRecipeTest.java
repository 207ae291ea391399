package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compiles each release of the manual's recipe on its own, and lets two of them edit each other's values. */
@Tag("slow")
class MovedFieldsRecipeTest extends CopyFixture {

    private static final Page RECIPE = Page.read("reference/events.md").section("Move or widen a field");
    private static final String RECORD = RECIPE.blocks("java").get(0);
    private static final String RETIRED = "@KafkaRetired record Retired(String street, String city, int qty) {}";
    private static final String CONSTRUCTOR = "(?s)public Order \\{.*?\n {4}}";
    private static final String OLD_RECORD =
            "@KafkaEvent(byName = true) public record Order(String street, String city, int qty, TaggedFields unknown) { %s }";
    private static final String BEAN = """
            @KafkaEvent(byName = true) public class Order {
                private String street;
                private String city;
                private int qty;
                public TaggedFields unknown = TaggedFields.EMPTY;
                public String getStreet() { return street; }
                public void setStreet(String to) { street = to; }
                public String getCity() { return city; }
                public void setCity(String to) { city = to; }
                public int getQty() { return qty; }
                public void setQty(int to) { qty = to; }
                %s
            }
            """;

    private static final String NEW_MEMBERS = """
            // Not private, and without setters, which decoding would call.
            Address address;
            Long quantity;

            public Address getAddress() {
                return new Address(street, city);
            }

            public Long getQuantity() {
                return quantity != null && quantity.intValue() == qty ? quantity : qty;
            }

            public void changeQuantity(long to) {
                quantity = to;
                qty = (int) to;
            }
            """;

    /** An event without fields: version 1 and no tags. */
    private static final byte[] EMPTY = {0, 1, 0};

    private record Release(Class<?> program) {
        /** Rewrites a value: 0 changes nothing, 1 sets the address, and 2 the quantity. */
        byte[] edit(byte[] value, int edit, long number) throws ReflectiveOperationException {
            return (byte[]) program.getMethod("edit", byte[].class, int.class, long.class)
                    .invoke(null, value, edit, number);
        }

        Object read(byte[] value) throws ReflectiveOperationException {
            return program.getMethod("read", byte[].class).invoke(null, (Object) value);
        }
    }

    @Test
    void aRecordKeepsEveryEditUntilTheMoveIsFinished() throws Exception {
        Release old = oldRecord();
        Release both = newRecord(RECORD);
        assertEquals(0, wrongReads(old, both, EMPTY, Integer.MAX_VALUE));

        byte[] rewritten = both.edit(EMPTY, 0, 0);
        String constructor = Page.matches("(?s) ```java(.*?)```", RECIPE.text()).get(0);
        Release derived = newRecord(RECORD.replaceFirst(CONSTRUCTOR, constructor));
        assertEquals(0, wrongReads(both, derived, rewritten, Long.MAX_VALUE));

        Release finished = release(
                "@KafkaEvent(byName = true) public record Order(Address address, Long quantity, TaggedFields unknown) {"
                        + RETIRED + "}",
                "o = OrderBuilder.from(o).address(a).build();",
                "o = OrderBuilder.from(o).quantity(n).build();",
                "o.address(), o.quantity()");
        assertEquals(0, wrongReads(derived, finished, rewritten, Long.MAX_VALUE));
    }

    @Test
    void fillingTheNewFieldOnlyWhenItIsNullLosesEdits() throws Exception {
        Release old = oldRecord();
        Release naive = newRecord(RECORD.replace("address = new", "if (address == null) address = new"));

        assertTrue(wrongReads(old, naive, EMPTY, Integer.MAX_VALUE) > 0);
    }

    @Test
    void aBeanKeepsEveryEdit() throws Exception {
        String move = "o.setStreet(a.street()); o.setCity(a.city());";
        Release old = release(
                BEAN.formatted(""), move, "o.setQty((int) n);", "new Address(o.getStreet(), o.getCity()), o.getQty()");
        Release both =
                release(BEAN.formatted(NEW_MEMBERS), move, "o.changeQuantity(n);", "o.getAddress(), o.getQuantity()");

        assertEquals(0, wrongReads(old, both, EMPTY, Integer.MAX_VALUE));
        assertEquals(0, wrongReads(both, both, EMPTY, Long.MAX_VALUE));

        // Finishing relies on a rewrite storing what the getters return.
        byte[] stored = old.edit(old.edit(EMPTY, 1, 7), 2, 3);
        Release finished = release(
                "@KafkaEvent(byName = true) public class Order { public Address address; public Long quantity; "
                        + RETIRED + "}",
                "",
                "",
                "o.address, o.quantity");
        assertEquals("Address[street=s7, city=c7] 3", finished.read(both.edit(stored, 0, 0)));
    }

    /** Compiles the first release with the guide's method {@code address()}, which must not change the lock. */
    private Release oldRecord() throws Exception {
        assertCompiles(clean("-proc:only"), file("shop.Order", OLD_RECORD.formatted("")));
        String before = lockText();
        String method = Page.read("guide/05-change-an-event.md")
                .section("Move fields")
                .blocks("java")
                .get(0);
        Release release = release(
                OLD_RECORD.formatted(method),
                "o = OrderBuilder.from(o).street(a.street()).city(a.city()).build();",
                "o = OrderBuilder.from(o).qty((int) n).build();",
                "o.address(), o.qty()");
        assertEquals(before, lockText());
        return release;
    }

    private Release newRecord(String order) throws Exception {
        return release(order, "o = o.withAddress(a);", "o = o.withQuantity(n);", "o.address(), o.quantity()");
    }

    private Release release(String order, String setAddress, String setQuantity, String getBoth) throws Exception {
        String program = """
                public class Program {
                    public static byte[] edit(byte[] value, int edit, long n) {
                        Order o = OrderCodec.INSTANCE.decodeWithVersion(value);
                        Address a = new Address("s" + n, "c" + n);
                        if (edit == 1) { %s }
                        if (edit == 2) { %s }
                        return OrderCodec.INSTANCE.encodeWithVersion(o, 1);
                    }

                    public static String read(byte[] value) {
                        Order o = OrderCodec.INSTANCE.decodeWithVersion(value);
                        return "%%s %%s".formatted(%s);
                    }
                }
                """.formatted(setAddress, setQuantity, getBoth);
        Workspace workspace = clean();
        String log = workspace.compile(
                file("shop.Order", order),
                file("shop.Address", "public record Address(String street, String city) {}"),
                file("shop.Program", program));
        assertFalse(log.contains("error:") || log.contains("warning:"), log);
        return new Release(workspace.classLoader().loadClass("shop.Program"));
    }

    /** Runs random histories of edits, and counts how often a release does not read the latest edits. */
    private static int wrongReads(Release one, Release other, byte[] start, long limit)
            throws ReflectiveOperationException {
        Random random = new Random(1);
        int wrong = 0;
        for (int history = 0; history < 1000; history++) {
            byte[] value = start;
            String address = "Address[street=null, city=null]";
            long quantity = 0;
            for (int step = 0; step < 8; step++) {
                int edit = random.nextInt(3);
                long number = random.nextBoolean() ? random.nextInt(3) : random.nextLong(-limit, limit);
                value = (random.nextBoolean() ? one : other).edit(value, edit, number);
                address = edit == 1 ? "Address[street=s" + number + ", city=c" + number + "]" : address;
                quantity = edit == 2 ? number : quantity;
                for (Release reader : List.of(one, other)) {
                    wrong += reader.read(value).equals(address + " " + quantity) ? 0 : 1;
                }
            }
        }
        return wrong;
    }
}
