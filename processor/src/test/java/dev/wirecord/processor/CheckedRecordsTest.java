package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Records that refuse their own defaults do so where a default is needed, and nowhere else. */
class CheckedRecordsTest {

    private static final String CUSTOMER = """
            public record Customer(String name) {
                public Customer {
                    if (name.isEmpty()) {
                        throw new IllegalArgumentException("a customer has a name");
                    }
                }
            }
            """;

    private static CompiledCode compile(String message) {
        return CompiledCode.of(Compilations.compile(
                source("org.example.Order", message),
                source("org.example.Customer", CUSTOMER),
                source("org.example.Desk", "public record Desk(int id, Customer customer) {}"),
                source("org.example.Orders", """
                        public class Orders {
                            public static Customer customer() {
                                return new Customer("Ada");
                            }

                            public static Desk desk() {
                                return new Desk(7, customer());
                            }
                        }
                        """)));
    }

    private static String read(MessageCodec<?> codec, int version, String hex) {
        return codec.at(version).decode(HexFormat.of().parseHex(hex)).toString();
    }

    private static void assertRefused(String message, MessageCodec<?> codec, int version, String hex) {
        // Twice: the second look-up must not differ from the first.
        for (int i = 0; i < 2; i++) {
            InvalidValueException error = assertThrows(InvalidValueException.class, () -> read(codec, version, hex));
            assertEquals(message, error.getMessage());
            assertEquals("a customer has a name", error.getCause().getMessage());
        }
    }

    private static final String REFUSED = "org.example.Customer rejects its default values:"
            + " java.lang.IllegalArgumentException: a customer has a name";

    @Test
    void versionsThatHaveTheStructWork() {
        MessageCodec<?> codec = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0-1")
                public record Order(int n, @KafkaField(versions = "1+") Customer c) {}
                """).codec("Order");
        assertEquals("Order[n=5, c=Customer[name=Ada]]", read(codec, 1, "000000050003416461"));
        assertRefused("Order v0: " + REFUSED, codec, 0, "00000005");
    }

    @Test
    void aTaggedStructIsNotMadeWhereItIsRead() {
        MessageCodec<?> codec = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                public record Order(@KafkaField(tag = 0) Customer c) {}
                """).codec("Order");
        assertEquals("Order[c=Customer[name=Ada]]", read(codec, 0, "01" + "0005" + "0441646100"));
        assertRefused("Order v0: " + REFUSED, codec, 0, "00");
    }

    @Test
    void aTaggedStructThatMayBeNull() {
        MessageCodec<?> codec = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0-4", flexible = "2+")
                public record Order(
                    int hasC,
                    @KafkaField(versions = "1+", tagged = "3+", tag = 0, nullable = "2+") Customer c) {}
                """).codec("Order");
        assertRefused("Order v0: " + REFUSED, codec, 0, "00000005");
        assertEquals("Order[hasC=5, c=Customer[name=Ada]]", read(codec, 1, "000000050003416461"));
        assertEquals("Order[hasC=5, c=null]", read(codec, 2, "00000005ff00"));
        assertEquals("Order[hasC=5, c=Customer[name=Ada]]", read(codec, 2, "00000005" + "01" + "0441646100" + "00"));
        assertEquals("Order[hasC=5, c=null]", read(codec, 3, "00000005" + "01000100"));
        assertEquals("Order[hasC=5, c=Customer[name=Ada]]", read(codec, 4, "00000005" + "010006" + "010441646100"));
        assertRefused("Order v4: " + REFUSED, codec, 4, "0000000500");
    }

    @Test
    void aStructWithSeveralEncodings() {
        MessageCodec<?> codec = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0-2")
                public record Order(int n, @KafkaField(versions = "1+", nullable = "2+") Customer c) {}
                """).codec("Order");
        assertRefused("Order v0: " + REFUSED, codec, 0, "00000005");
        assertEquals("Order[n=5, c=Customer[name=Ada]]", read(codec, 1, "000000050003416461"));
        assertEquals("Order[n=5, c=null]", read(codec, 2, "00000005ff"));
    }

    @Test
    void theRecordWithinIsTheOneToBlame() {
        MessageCodec<?> codec = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0-1")
                public record Order(int n, @KafkaField(versions = "1+") Desk d) {}
                """).codec("Order");
        assertRefused("Order v0: " + REFUSED, codec, 0, "00000005");
    }

    @Test
    void buildersNeedTheDefaultOfWhatIsNotSet() throws ReflectiveOperationException {
        CompiledCode code = compile("""
                @KafkaMessage(type = MessageType.DATA, versions = "0")
                public record Order(int n, Customer c, Desk d) {
                    public static Object built() {
                        return new OrderBuilder().n(5).c(Orders.customer()).d(Orders.desk()).build();
                    }

                    public static Object lacking() {
                        return new OrderBuilder().n(5).c(Orders.customer()).build();
                    }

                    public static Object explicit() {
                        return new OrderBuilder().c(null).d(Orders.desk()).build();
                    }
                }
                """);
        Class<?> order = code.loadClass("org.example.Order");
        assertEquals(
                "Order[n=5, c=Customer[name=Ada], d=Desk[id=7, customer=Customer[name=Ada]]]",
                order.getMethod("built").invoke(null).toString());
        assertEquals(
                "Order[n=0, c=null, d=Desk[id=7, customer=Customer[name=Ada]]]",
                order.getMethod("explicit").invoke(null).toString());
        Throwable error = assertThrows(
                        ReflectiveOperationException.class,
                        () -> order.getMethod("lacking").invoke(null))
                .getCause();
        assertEquals(InvalidValueException.class, error.getClass());
        assertEquals(REFUSED, error.getMessage());
    }

    @Test
    void structsOfOneNameInARecordThatNoMessageHas() {
        CompiledCode.of(Compilations.compile(
                source("org.example.a.Point", "public record Point(int x) {}"),
                source("org.example.b.Point", "public record Point(int y) {}"),
                source("org.example.Route", """
                        @KafkaStruct
                        public record Route(org.example.a.Point from, org.example.b.Point to) {}
                        """)));
    }
}
