package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codecs tell values that a version drops from those that nobody set, whatever the type of the component. */
class DroppedValuesTest {

    private static Class<?> requests;
    private static NegotiatedVersions versions;

    @BeforeAll
    static void compile() throws ClassNotFoundException {
        CompiledCode code = CompiledCode.of(Compilations.compile(
                source("org.example.OrderRequest", """
                import java.nio.ByteBuffer;
                import java.util.UUID;

                @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-3", flexible = "2+")
                public record OrderRequest(
                    @KafkaField(versions = "0-2", ignorable = true, defaultValue = "5") int number,
                    @KafkaField(versions = "0-2", ignorable = true) String text,
                    @KafkaField(versions = "0-2", ignorable = true, nullable = "0-2") String maybe,
                    @KafkaField(versions = "0-2", ignorable = true, nullable = "0-2", defaultValue = "null") String none,
                    @KafkaField(versions = "0-2", ignorable = true) UUID id,
                    @KafkaField(versions = "0-2", ignorable = true) byte[] raw,
                    @KafkaField(versions = "0-2", ignorable = true) ByteBuffer slice,
                    @KafkaField(versions = "0-2", ignorable = true) int[] numbers,
                    @KafkaField(versions = "0-2", ignorable = true) List<Long> list,
                    @KafkaField(versions = "0-2", ignorable = true, nullable = "0-2", defaultValue = "null")
                            Customer customer,
                    List<Line> lines,
                    @KafkaField(versions = "3+", tag = 0, ignorable = true) int tagged,
                    @KafkaField(versions = "0-1") int refused,
                    TaggedFields others) {

                    public record Customer(String name) {
                        public Customer {
                            if (name.isEmpty()) {
                                throw new IllegalArgumentException("a customer has a name");
                            }
                        }
                    }

                    public record Line(List<Part> parts) {}

                    public record Part(@KafkaField(versions = "0-2", ignorable = true) String label) {}
                }
                """),
                source("org.example.ReturnRequest", """
                @KafkaMessage(apiKey = 901, type = MessageType.REQUEST, versions = "0-3", flexible = "none")
                public record ReturnRequest(
                    @KafkaField(versions = "0-2", ignorable = true) OrderRequest.Customer customer) {}
                """),
                source("org.example.Requests", """
                import java.nio.ByteBuffer;
                import java.util.UUID;
                import dev.wirecord.type.TaggedField;
                import org.example.OrderRequest.*;

                public class Requests {
                    private static OrderRequestBuilder with() {
                        return new OrderRequestBuilder();
                    }

                    private static List<Line> lines(String label) {
                        return List.of(new Line(List.of()), new Line(List.of(new Part(""), new Part(label))));
                    }

                    public static OrderRequestBuilder nothing() { return with(); }
                    public static OrderRequestBuilder number() { return with().number(0); }
                    public static OrderRequestBuilder text() { return with().text("t"); }
                    public static OrderRequestBuilder noText() { return with().text(null); }
                    public static OrderRequestBuilder maybe() { return with().maybe(null); }
                    public static OrderRequestBuilder none() { return with().none(""); }
                    public static OrderRequestBuilder id() { return with().id(new UUID(0, 1)); }
                    public static OrderRequestBuilder raw() { return with().raw(new byte[1]); }
                    public static OrderRequestBuilder slice() { return with().slice(ByteBuffer.allocate(1)); }
                    public static OrderRequestBuilder numbers() { return with().numbers(new int[1]); }
                    public static OrderRequestBuilder list() { return with().list(List.of(0L)); }
                    public static OrderRequestBuilder customer() { return with().customer(new Customer("Ada")); }
                    public static ReturnRequestBuilder requiredCustomer() {
                        return new ReturnRequestBuilder().customer(new Customer("Ada"));
                    }
                    public static OrderRequestBuilder lines() { return with().lines(lines("")); }
                    public static OrderRequestBuilder label() { return with().lines(lines("l")); }
                    public static OrderRequestBuilder tagged() { return with().tagged(1); }
                    public static OrderRequestBuilder taggedAndText() { return with().tagged(1).text("t"); }
                    public static OrderRequestBuilder refused() { return with().refused(1); }
                    public static OrderRequestBuilder refusedAndTagged() { return with().refused(1).tagged(1); }
                    public static OrderRequestBuilder others() {
                        return with().others(TaggedFields.of(List.of(TaggedField.of(9, new byte[0]))));
                    }
                }
                """)));
        requests = code.loadClass("org.example.Requests");
        versions = CodecRegistry.of(code.codec("OrderRequest"), code.codec("ReturnRequest"))
                .negotiate(List.of(new ApiVersionRange(900, 0, 9), new ApiVersionRange(901, 0, 9)));
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, 3",
        "number, 2",
        "text, 2",
        "noText, 3",
        "maybe, 2",
        "none, 2",
        "id, 2",
        "raw, 2",
        "slice, 2",
        "numbers, 2",
        "list, 2",
        "customer, 2",
        "requiredCustomer, 2",
        "lines, 3",
        "label, 2",
        "tagged, 3",
        "taggedAndText, 3",
        "refused, 1",
        "refusedAndTagged, 1",
        "others, 3"
    })
    void theBestVersionDropsNothing(String request, int version) {
        assertEquals(version, versions.bestFor(built(request)));
    }

    private static Object built(String request) {
        try {
            Object builder = requests.getMethod(request).invoke(null);
            return builder.getClass().getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
