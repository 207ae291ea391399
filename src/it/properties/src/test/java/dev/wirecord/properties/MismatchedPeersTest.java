package dev.wirecord.properties;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client and a service that were compiled from different sources, or that run with a later library than they were compiled for. */
@Tag("slow")
class MismatchedPeersTest {

    private static final String MONEY =
            "record Money(long net, long tax) { static Money of() { return new Money(1, 2); } }";
    private static final String REORDERED =
            "record Money(long tax, long net) { static Money of() { return new Money(2, 1); } }";
    private static final String EXTENDED = """
            record Money(long net, long tax, long fee) {
                Money(long net, long tax) { this(net, tax, 0); }
                static Money of() { return new Money(1, 2, 3); }
            }""";
    private static final String SWAP = "shop.Money has its components in a different order than the codec expects";
    private static final String LOSS = "shop.Money has the field fee, which the codec lacks";

    /** One build of the API 1100, with a request and a response from its own classes. */
    private record Release(CodecRegistry registry, Object request, Object response) {}

    @TempDir
    private Path directory;

    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void aVersionWithOtherFieldsIsNotSentOnAnyRoute() throws Exception {
        Release main = find("long minCents");
        Release hotfix = find("long afterId");
        Frames frames = new Frames(hotfix.registry());
        try (KafkaServer service = serve(main);
                KafkaProxy plain = KafkaProxy.to(service.address());
                KafkaProxy filtering = KafkaProxy.builder(service.address())
                        .registry(main.registry())
                        .filter((request, _, next) -> next.send(request))
                        .start()) {
            for (String route : List.of(service.address(), plain.address(), filtering.address())) {
                try (KafkaConnection client = connect(hotfix, route)) {
                    byte[] frame = frames.encodeRequest(new RequestHeader(1100, 1, 1, "test"), hotfix.request());
                    String expected = "FindRequest was not sent, because the server at " + route
                            + " has other fields in version 1. This client has flexible(item string, afterid int64) -> flexible(count int32)."
                            + " Build it with the server's records or schema files, and add its own fields in a new version."
                            + " Only if a field has the same meaning under another name, write @KafkaField(name = ..) with the"
                            + " server's name, or use that name in the schema file.";

                    for (var call : List.of(
                            client.send(hotfix.request(), Object.class), client.sendFrame(ByteBuffer.wrap(frame)))) {
                        assertEquals(
                                expected,
                                assertInstanceOf(UnsupportedVersionException.class, failureOf(call))
                                        .getMessage());
                    }
                }
            }
        }
        assertEquals(List.of(), handled);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name = \"MinCents\", versions = \"1+\") long floor", "versions = \"1+\") long min_cents"})
    void aFieldWithTheServersNameMatches(String field) throws Exception {
        Release client = compile("String item, @KafkaField(" + field, "\"tea\", 5", "int count", "1", MONEY);
        try (KafkaServer service = serve(find("long minCents"));
                KafkaConnection connection = connect(client, service.address())) {
            assertEquals(
                    client.response(),
                    connection.send(client.request(), Object.class).get());
        }
        assertEquals(List.of("FindRequest[item=tea, minCents=5]"), handled);
    }

    @Test
    void aClientWithAStaleCodecSendsNothing() throws Exception {
        try (KafkaServer service = serve(withMoney(MONEY))) {
            for (String later : List.of(REORDERED, EXTENDED)) {
                Release stale = withMoney(later);
                try (KafkaConnection client = connect(stale, service.address())) {
                    Throwable failure = failureOf(client.send(stale.request(), Object.class));

                    assertStartsWith(
                            later.equals(REORDERED) ? SWAP : LOSS,
                            assertInstanceOf(IllegalStateException.class, failure));
                }
            }
        }
        assertEquals(List.of(), handled);
    }

    @Test
    void aServiceThatWouldSwapValuesDoesNotStart() throws Exception {
        Release stale = withMoney(REORDERED);

        assertStartsWith(SWAP, assertThrows(IllegalStateException.class, () -> serve(stale)));
    }

    @Test
    void aResponseThatWouldLoseAValueFailsItsCall() throws Exception {
        Release current = withMoney(MONEY);
        try (KafkaServer service = serve(withMoney(EXTENDED));
                KafkaConnection client = connect(current, service.address())) {
            Throwable failure = failureOf(client.send(current.request(), Object.class));

            assertEquals(
                    KafkaError.UNKNOWN_SERVER_ERROR,
                    assertInstanceOf(CallFailedException.class, failure).error());
        }
        assertEquals(1, handled.size());
    }

    private static void assertStartsWith(String expected, Throwable failure) {
        assertTrue(String.valueOf(failure.getMessage()).startsWith(expected), failure::toString);
    }

    private static Throwable failureOf(CompletableFuture<?> call) {
        return assertThrows(ExecutionException.class, call::get).getCause();
    }

    private KafkaServer serve(Release release) {
        return KafkaServer.service()
                .registry(release.registry())
                .filter(Filter.serve(release.request().getClass(), Object.class, (request, _) -> {
                    handled.add(request.toString());
                    return completedFuture(release.response());
                }))
                .start();
    }

    private static KafkaConnection connect(Release release, String address) {
        return KafkaConnection.to(address).registry(release.registry()).open();
    }

    private Release find(String addedField) throws Exception {
        return compile(
                "String item, @KafkaField(versions = \"1+\") " + addedField, "\"tea\", 4711", "int count", "1", MONEY);
    }

    private Release withMoney(String moneyAtRunTime) throws Exception {
        return compile("Money limit", "Money.of()", "Money price", "Money.of()", moneyAtRunTime);
    }

    private Release compile(
            String request, String requestValues, String response, String responseValues, String moneyAtRunTime)
            throws Exception {
        Path classes = Files.createTempDirectory(directory, "release");
        String api = """
                import dev.wirecord.annotation.*;

                public class Api {
                    @KafkaMessage(apiKey = 1100, versions = "0-1", flexible = "0+") public record FindRequest(%s) {}
                    @KafkaMessage(apiKey = 1100, versions = "0-1", flexible = "0+") public record FindResponse(%s) {}
                    public static Object request() { return new FindRequest(%s); }
                    public static Object response() { return new FindResponse(%s); }
                }
                """.formatted(request, response, requestValues, responseValues);
        javac(
                classes,
                "Api",
                api + MONEY,
                "-Awirecord.lock=none",
                "-processorpath",
                System.getProperty("java.class.path"));
        javac(classes, "Money", moneyAtRunTime, "-proc:none");
        ClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        Class<?> type = loader.loadClass("shop.Api");
        Object requestRecord = type.getMethod("request").invoke(null);
        Object responseRecord = type.getMethod("response").invoke(null);
        return new Release(
                CodecRegistry.of(
                        CodecRegistry.codecOf(requestRecord.getClass()),
                        CodecRegistry.codecOf(responseRecord.getClass())),
                requestRecord,
                responseRecord);
    }

    private static void javac(Path classes, String name, String declarations, String... options) throws IOException {
        Path source = Files.writeString(classes.resolve(name + ".java"), "package shop;\n" + declarations);
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-d", classes.toString(), source.toString()));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
    }
}
