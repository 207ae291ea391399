package dev.wirecord.processor.emit;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.lang.reflect.Field;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the casts that select a class's members, where that needs several source files or a wide class. */
class CastsTest {

    private static final String EVENT = "@KafkaEvent(byName = false) @SuppressWarnings(\"wirecord\") ";

    @ParameterizedTest
    @ValueSource(strings = {"Price(String text) { cents = 0; }", "Price(Number any) { cents = 0; }"})
    void aClassThatNeedsNoCastKeepsItsFingerprint(String overload) throws ReflectiveOperationException {
        assertEquals(fingerprint(""), fingerprint(overload));
    }

    @Test
    void aCodecThatLacksACastIsStale() throws ReflectiveOperationException {
        assertNotEquals(fingerprint(""), fingerprint("Price(double euros) { cents = 0; }"));
    }

    private static Object fingerprint(String overload) throws ReflectiveOperationException {
        Compilation compilation = Compilations.compile(
                source("shop.Offer", EVENT + "record Offer(Price price) {}"),
                source("shop.Price", """
                final class Price {
                    final long cents;
                    private String currency;
                    Price(Long cents) { this.cents = cents; }
                    String getCurrency() { return currency; }
                    void setCurrency(String currency) { this.currency = currency; }
                    %s
                }
                """.formatted(overload)));
        Field constant =
                CompiledCode.of(compilation).loadClass("shop.OfferCodec").getDeclaredField("FINGERPRINT");
        constant.setAccessible(true);
        return constant.get(null);
    }

    @Test
    void aWideClassGetsItsCasts() {
        String fields = IntStream.range(0, 60).mapToObj("byte f%d;"::formatted).collect(Collectors.joining());

        assertRoundTrip(
                "01".repeat(63) + "00",
                source("shop.Base", "class Base { byte hidden; }"),
                source("shop.Order", EVENT + """
                final class Order extends Base {
                    static byte hidden;
                    final byte id;
                    private byte count;
                    %s
                    Order(Byte id) { this.id = id; }
                    Order(int other) { throw new AssertionError(); }
                    byte getCount() { return count; }
                    void setCount(Byte count) { this.count = count; }
                    void setCount(int other) { throw new AssertionError(); }
                }
                """.formatted(fields)));
    }

    @Test
    void packagePrivateMembersAreReachedAcrossAClassOfAnotherPackage() {
        assertRoundTrip(
                "010200",
                source("shop.Base", """
                public class Base {
                    private byte count;
                    byte id;
                    protected Base() {}
                    byte getCount() { return count; }
                    void setCount(byte count) { this.count = count; }
                }
                """),
                source("library.Middle", "public class Middle extends shop.Base { protected Middle() {} }"),
                source("shop.Order", EVENT + """
                final class Order extends library.Middle {
                    static byte getCount(int other) { throw new AssertionError(); }
                    void setCount(int other) { throw new AssertionError(); }
                }
                """));
    }

    @Test
    void aHiddenFieldIsReachedThroughTheNearestAccessibleClass() {
        assertRoundTrip(
                "0100",
                source("library.Top", "public class Top { public byte id; protected Top() {} }"),
                source("library.Internal", "class Internal extends Top {}"),
                source("library.Base", "public class Base extends Internal { static byte id; protected Base() {} }"),
                source("shop.Order", EVENT + "final class Order extends library.Base {}"));
    }

    @Test
    void aHiddenFieldOfAnInaccessibleClassMayHaveAGetterAndAParameter() {
        assertRoundTrip(
                "0100",
                source("library.Internal", "class Internal { public byte id; public byte getId() { return id; } }"),
                source("library.Base", """
                public class Base extends Internal {
                    static final byte id = 9;
                    protected Base(byte value) { ((Internal) this).id = value; }
                }
                """),
                source(
                        "shop.Order",
                        EVENT + "final class Order extends library.Base { Order(byte id) { super(id); } }"));
    }

    private static void assertRoundTrip(String hex, JavaFileObject... sources) {
        Compilation compilation = Compilations.compile(sources);
        assertThat(compilation).succeededWithoutWarnings();

        assertEquals(hex, reencode(CompiledCode.of(compilation).codec("Order"), hex));
    }

    /** Decodes another value in between, which would change the first one if they shared a static field. */
    private static <T> String reencode(MessageCodec<T> codec, String hex) {
        VersionedCodec<T> versioned = codec.at(1);
        T value = versioned.decode(HexFormat.of().parseHex(hex));
        versioned.decode(new byte[hex.length() / 2]);
        return HexFormat.of().formatHex(versioned.encode(value));
    }
}
