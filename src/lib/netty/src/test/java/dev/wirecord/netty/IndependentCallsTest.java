package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.frame.CancelApi;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.netty.Jobs.Job;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import dev.wirecord.support.Page;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls of custom APIs overtake each other, can be cancelled, and time out alone. */
@Tag("slow")
class IndependentCallsTest extends ServiceFixture {

    private static final int LIMIT = 4;
    private static final JobRequest FAST = new JobRequest(Jobs.FAST);

    private final Jobs jobs = new Jobs();
    private final List<RequestMetrics> metrics = new CopyOnWriteArrayList<>();
    private final List<Integer> filteredKeys = new CopyOnWriteArrayList<>();

    /** Starts a service whose own timeout does not expire during a test. */
    private InetSocketAddress service(Host host) {
        Duration timeout = Duration.ofMinutes(10);
        Filter noting = (request, context, next) -> {
            filteredKeys.add(request.apiKey());
            return next.send(request);
        };
        if (host == Host.SERVER) {
            return start(KafkaServer.service()
                    .filterTimeout(timeout)
                    .maxInFlightRequests(LIMIT)
                    .metrics(metrics::add)
                    .filter(noting)
                    .filter(jobs.handler()));
        }
        FilterChain chain = FilterChain.of(noting, jobs.handler())
                .withConcurrentHandlers(true)
                .withTimeout(timeout);
        return listen(client -> client.pipeline()
                .addLast(
                        new KafkaFrameDecoder(),
                        KafkaFilterHandler.builder(chain)
                                .maxInFlightRequests(LIMIT)
                                .metrics(metrics::add)
                                .build()));
    }

    @ParameterizedTest
    @EnumSource
    void aFastCallOvertakesASlowOne(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            var slow = client.send(new JobRequest(1));
            Job job = jobs.next();

            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));

            assertFalse(slow.isDone());
            job.finish();
            assertEquals(new JobResponse(1), slow.get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aResponseOfKafkasKeepsItsPlace(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            List<String> order = new CopyOnWriteArrayList<>();
            var versions = new ApiVersionsRequestBuilder()
                    .clientSoftwareName("a")
                    .clientSoftwareVersion("1")
                    .build();
            var all = CompletableFuture.allOf(
                    client.send(new JobRequest(1)).thenRun(() -> order.add("first")),
                    client.send(versions).thenRun(() -> order.add("versions")),
                    client.send(new JobRequest(2)).thenRun(() -> order.add("last")));
            Job first = jobs.next();

            jobs.next().finish();
            assertThrows(TimeoutException.class, () -> all.get(100, MILLISECONDS));
            assertEquals(List.of(), order);
            first.finish();

            all.get();
            assertEquals(List.of("first", "versions", "last"), order);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatHasNotAgreedGetsItsResponsesInOrder(Host host) throws Exception {
        try (Socket socket = connect(service(host))) {
            exchangeVersions(socket);
            send(socket, 1, new JobRequest(1));
            send(socket, 2, new JobRequest(2));
            Job first = jobs.next();

            jobs.next().finish();
            first.finish();

            assertEquals(1, receive(socket).getInt(4));
            assertEquals(2, receive(socket).getInt(4));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGatewayKeepsTheOrderAndHidesTheApi(boolean isNetty) throws Exception {
        InetSocketAddress service = service(Host.SERVER);
        try (KafkaProxy proxy = KafkaProxy.to(address(service));
                Socket socket =
                        connect(socketAddress(isNetty ? relay(FilterChain.of(), address(service)) : proxy.address()))) {
            ApiVersionsResponse offer = exchangeVersions(socket);

            assertEquals(
                    List.of(ApiKeys.API_VERSIONS, Jobs.API_KEY),
                    offer.apiKeys().stream().map(api -> (int) api.apiKey()).toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void cancelTellsOnlyThatHandlerEvenBehindMoreCallsThanTheServerReads(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            List<CompletableFuture<JobResponse>> calls = new ArrayList<>();
            for (int id = 1; id <= LIMIT + 2; id++) {
                calls.add(client.send(new JobRequest(id)));
            }
            List<Job> running = new ArrayList<>();
            while (running.size() < LIMIT) {
                running.add(jobs.next());
            }

            calls.get(LIMIT).cancel(false);
            calls.get(1).cancel(false);
            running.get(1).awaitCancel();

            // The signal neither ends the call nor frees its place.
            assertFalse(running.get(1).response().isDone());
            assertFalse(jobs.hasNext());
            assertEquals(
                    1, running.stream().filter(job -> job.cancelled().isDone()).count());
            running.forEach(Job::finish);
            // The call that was cancelled while it waited is never sent.
            Job last = jobs.next();
            assertEquals(LIMIT + 2, last.request().id());
            last.finish();
            assertEquals(new JobResponse(LIMIT + 2), calls.getLast().get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void orTimeoutCancelsTheCallButNotOnADerivedFuture(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            var shared = client.send(new JobRequest(1));
            Job kept = jobs.next();
            var own = client.send(new JobRequest(2));
            Job cancelled = jobs.next();

            assertThrows(
                    CompletionException.class, shared.thenApply(JobResponse::id).orTimeout(1, MILLISECONDS)::join);
            var _ = own.orTimeout(1, MILLISECONDS);

            cancelled.awaitCancel();
            assertFalse(kept.cancelled().isDone());
            kept.finish();
            assertEquals(new JobResponse(1), shared.get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void filtersMetricsAndCallersNeverSeeTheReservedApi(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            var call = client.send(new JobRequest(1));
            Job job = jobs.next();

            call.cancel(false);
            job.awaitCancel();
            job.response().cancel(false);

            await(
                    "the metrics",
                    () -> metrics.stream().anyMatch(each -> each.outcome() == RequestMetrics.Outcome.TIMED_OUT));
            List<Integer> expected = List.of(ApiKeys.API_VERSIONS, Jobs.API_KEY);
            assertEquals(expected, metrics.stream().map(RequestMetrics::apiKey).toList());
            assertEquals(List.of(Jobs.API_KEY), filteredKeys);
            assertEquals(
                    expected,
                    client.versions().stream().map(ApiVersionRange::apiKey).toList());
        }
    }

    @Test
    void theHistoryLacksTheReservedApi() throws Exception {
        try (KafkaServer server = KafkaServer.service()
                        .history(true)
                        .filter(jobs.handler())
                        .start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            client.call(FAST);

            assertEquals(
                    List.of(ApiKeys.API_VERSIONS, Jobs.API_KEY),
                    server.exchanges().all().stream()
                            .map(each -> each.id().apiKey())
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDisconnectTellsTheHandler(Host host) throws Exception {
        Job job;
        try (KafkaConnection client = to(service(host)).open()) {
            var _ = client.send(new JobRequest(1));
            job = jobs.next();
        }

        job.awaitCancel();
        assertFalse(job.response().isDone());
        job.finish();
    }

    @ParameterizedTest
    @EnumSource
    void theServersTimeoutTellsTheHandlerBeforeTheClient(Host host) throws Exception {
        try (KafkaConnection client =
                to(start(host, Duration.ofSeconds(1), List.of(jobs.handler()))).open()) {
            assertEquals(KafkaError.REQUEST_TIMED_OUT, Calls.errorOf(client.send(new JobRequest(1))::join));

            Job job = jobs.next();
            assertTrue(job.cancelled().isDone());
            assertFalse(job.response().isDone());
            job.finish();
        }
    }

    @Test
    void aCancellationReachesAServiceThatIsStopping() throws Exception {
        try (KafkaServer server = KafkaServer.service()
                        .filterTimeout(Duration.ofMinutes(10))
                        .filter(jobs.handler())
                        .start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            var call = client.send(new JobRequest(1));
            Job job = jobs.next();
            var closed = pool.submit(() -> server.closeGracefully(Duration.ofMinutes(10)));
            // A call without a response shows that the service accepts no more.
            CompletableFuture<JobResponse> late;
            do {
                late = client.send(FAST);
            } while (late.copy()
                    .thenApply(_ -> true)
                    .completeOnTimeout(false, 300, MILLISECONDS)
                    .get());

            call.cancel(false);
            job.awaitCancel();
            job.finish();

            assertTrue(closed.get());
        }
    }

    @Test
    void aCancellationPassesTheCallsThatWaitForANewSession() throws Exception {
        InetSocketAddress address = start(KafkaServer.service()
                .filterTimeout(Duration.ofMinutes(10))
                .filter(jobs.handler())
                .sasl(SaslUsers.of(Map.of("till", "secret")).withMechanisms("PLAIN"))
                .sessionLifetime(Duration.ofSeconds(3)));
        try (KafkaConnection client = to(address)
                .requestTimeout(Duration.ofMinutes(10))
                .sasl(SaslLogin.plain("till", "secret"))
                .open()) {
            var slow = client.send(new JobRequest(1));
            Job job = jobs.next();
            Thread.sleep(3100);
            var waiting = client.send(FAST);

            slow.cancel(false);
            job.awaitCancel();
            job.finish();

            assertEquals(new JobResponse(Jobs.FAST), waiting.get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRequestTimeoutFailsOnlyItsCall(Host host) throws Exception {
        try (KafkaConnection client =
                to(service(host)).requestTimeout(Duration.ofSeconds(5)).open()) {
            assertThrows(SocketTimeoutException.class, () -> client.call(new JobRequest(1)));

            Job job = jobs.next();
            job.awaitCancel();
            job.finish();
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
        }
    }

    @Test
    void requestsThatTimeOutBehindAFullConnectionAreNeverSent() throws Exception {
        try (KafkaConnection client =
                to(service(Host.SERVER)).requestTimeout(Duration.ofSeconds(5)).open()) {
            for (int id = 1; id <= LIMIT; id++) {
                var _ = client.send(new JobRequest(id));
            }
            byte[] acksZero = new Frames(CodecRegistry.load())
                    .encodeRequest(
                            new RequestHeader(ApiKeys.PRODUCE, 9, 0, "test"),
                            new ProduceRequestBuilder().acks((short) 0).build());
            var withoutResponse = client.sendFrame(ByteBuffer.wrap(acksZero));

            assertThrows(SocketTimeoutException.class, () -> client.call(new JobRequest(LIMIT + 1)));

            assertInstanceOf(
                    SocketTimeoutException.class,
                    assertThrows(ExecutionException.class, withoutResponse::get).getCause());
            for (int id = 1; id <= LIMIT; id++) {
                jobs.next().finish();
            }
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
            assertFalse(jobs.hasNext());
        }
    }

    @Test
    void aServerThatStopsReadingLosesItsConnection() throws Exception {
        CompletableFuture<JobResponse> resumed = new CompletableFuture<>();
        Filter blocksTheReader =
                Filter.serve(JobRequest.class, (_, _) -> CompletableFuture.completedFuture(resumed.join()));
        try (KafkaConnection client = to(start(Host.SERVER, List.of(blocksTheReader)))
                .requestTimeout(Duration.ofMillis(300))
                .open()) {
            // The probe behind the call gets no response either.
            SocketTimeoutException timeout = assertThrows(SocketTimeoutException.class, () -> client.call(FAST));

            assertTrue(timeout.toString().contains("did not respond to JobRequest"), timeout.getMessage());
            assertFalse(client.isOpen());
        } finally {
            resumed.complete(new JobResponse(0));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatIsSentJustBeforeTheCloseArrives(Host host) throws Exception {
        try (KafkaConnection client = to(service(host)).open()) {
            var _ = client.send(new JobRequest(1));
        }

        Job job = jobs.next();
        job.awaitCancel();
        job.finish();
    }

    @Test
    void aHandlerKeepsItsBytesAfterItHasCancelledItsStage() throws Exception {
        try (KafkaConnection client = to(service(Host.NETTY)).open()) {
            var _ = client.send(new JobRequest(1, filled('a')));
            Job job = jobs.next();

            job.response().cancel(false);
            for (int i = 0; i < 200; i++) {
                client.call(new JobRequest(Jobs.FAST, filled('b')));
            }

            assertEquals(filled('a'), job.request().data());
        }
    }

    private static ByteBuffer filled(char value) {
        byte[] bytes = new byte[1000];
        Arrays.fill(bytes, (byte) value);
        return ByteBuffer.wrap(bytes);
    }

    @Test
    void onlyAHandlerCanAddACancelCallback() throws Exception {
        CompletableFuture<Exception> thrown = new CompletableFuture<>();
        Filter filter = Filter.of(JobRequest.class, (request, context, next) -> {
            thrown.complete(assertThrows(IllegalStateException.class, () -> context.onCancel(() -> {})));
            return next.apply(request);
        });
        try (KafkaConnection client =
                to(start(Host.SERVER, List.of(filter, jobs.handler()))).open()) {
            client.call(FAST);

            assertEquals(
                    "onCancel must be called by a handler of Filter.serve or Filter.serveBlocking",
                    thrown.get().getMessage());
        }
    }

    @Test
    void aForwardedCancellationIsDeclined() throws Exception {
        try (KafkaConnection forwarder = to(service(Host.SERVER)).open()) {
            var _ = forwarder.send(new JobRequest(1));
            Job job = jobs.next();

            for (int id = 0; id < 10; id++) {
                // One of these has the correlation id that the forwarder gives it, and one names the running call.
                assertEquals(
                        0,
                        CancelApi.maxInFlightRequests(forwarder
                                .sendFrame(CancelApi.request(id + 3, id))
                                .get()));
            }

            assertFalse(job.cancelled().isDone());
            job.finish();
        }
    }

    @Test
    void theServiceSpeaksTheVectorsOfTheManual() throws Exception {
        List<byte[]> frames = Page.read("reference/format.md").section("Cancelling a call").rows().stream()
                .map(List::getLast)
                .filter(cell -> cell.matches("`[0-9a-f ]+`"))
                .map(cell -> HexFormat.of().parseHex(cell.replaceAll("[` ]", "")))
                .toList();
        assertEquals(7, frames.size());
        try (Socket socket = connect(start(KafkaServer.service().filter(jobs.handler())))) {
            send(
                    socket,
                    ApiKeys.API_VERSIONS,
                    3,
                    0,
                    new ApiVersionsRequestBuilder()
                            .clientSoftwareName("a")
                            .clientSoftwareVersion("1")
                            .build());
            assertTrue(HexFormat.of()
                    .formatHex(receive(socket).array())
                    .contains(HexFormat.of().formatHex(frames.get(0))));
            socket.getOutputStream().write(frames.get(1));
            assertReceives(socket, frames.get(2));
            send(socket, 7, new JobRequest(1));
            Job job = jobs.next();

            socket.getOutputStream().write(frames.get(5));
            assertReceives(socket, frames.get(6));
            assertFalse(job.cancelled().isDone());
            socket.getOutputStream().write(frames.get(3));
            assertReceives(socket, frames.get(4));
            assertTrue(job.cancelled().isDone());
            job.finish();
        }
        Explainer explainer = new Explainer(CodecRegistry.load());
        MessageTree request = explainer.request(ByteBuffer.wrap(frames.get(3)));
        MessageTree response = explainer.response(ByteBuffer.wrap(frames.get(4)), CancelApi.KEY, 0);
        assertEquals("WirecordCancelRequest", request.root().name());
        assertEquals(7, request.values().orElseThrow().get("CancelledCorrelationId"));
        assertEquals(256, response.values().orElseThrow().get("MaxInFlightRequests"));
    }

    private static ApiVersionsResponse exchangeVersions(Socket socket) throws IOException {
        send(
                socket,
                ApiKeys.API_VERSIONS,
                3,
                0,
                new ApiVersionsRequestBuilder()
                        .clientSoftwareName("a")
                        .clientSoftwareVersion("1")
                        .build());
        return (ApiVersionsResponse) new Frames(CodecRegistry.load())
                .decodeResponse(receive(socket), ApiKeys.API_VERSIONS, 3)
                .body();
    }

    private static void send(Socket socket, int correlationId, JobRequest request) throws IOException {
        send(socket, Jobs.API_KEY, 0, correlationId, request);
    }

    private static void send(Socket socket, int apiKey, int version, int correlationId, Object request)
            throws IOException {
        socket.getOutputStream()
                .write(new Frames(CodecRegistry.load())
                        .encodeRequest(new RequestHeader(apiKey, version, correlationId, "test"), request));
    }

    private static ByteBuffer receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        return ByteBuffer.allocate(Integer.BYTES + size)
                .putInt(size)
                .put(in.readNBytes(size))
                .flip();
    }
}
