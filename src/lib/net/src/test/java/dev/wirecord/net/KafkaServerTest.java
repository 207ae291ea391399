package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.DescribeClusterRequest;
import dev.wirecord.kafka.DescribeClusterResponseBuilder;
import dev.wirecord.kafka.DescribeClusterResponse_DescribeClusterBrokerBuilder;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.support.Page;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnknownServerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KafkaServerTest {

    private static final int HEARTBEAT = 12;
    private static final int API_VERSIONS = 18;

    private final KafkaServer server = KafkaServer.start();
    private final Frames frames = new Frames(CodecRegistry.load());

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void kafkasOwnClientTalksToIt() throws Exception {
        Endpoint here = Endpoint.parse(server.address());
        server.on(MetadataRequest.class)
                .answer(request -> new MetadataResponseBuilder()
                        .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                .nodeId(1)
                                .host(here.host())
                                .port(here.port())
                                .build()))
                        .build());
        server.on(DescribeClusterRequest.class)
                .answer(request -> new DescribeClusterResponseBuilder()
                        .clusterId("ours")
                        .brokers(List.of(new DescribeClusterResponse_DescribeClusterBrokerBuilder()
                                .brokerId(1)
                                .host(here.host())
                                .port(here.port())
                                .build()))
                        .build());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.address()))) {
            assertEquals("ours", admin.describeCluster().clusterId().get());

            server.on(DescribeClusterRequest.class).answer(request -> {
                throw new IllegalStateException("a fault in the rule");
            });
            ExecutionException failure = assertThrows(
                    ExecutionException.class,
                    () -> admin.describeCluster().clusterId().get());
            assertInstanceOf(UnknownServerException.class, failure.getCause());
        }
    }

    @Test
    void theExampleOfTheManualWorks() throws IOException {
        // tag::manual[]
        try (KafkaServer server = KafkaServer.start()) {
            server.on(HeartbeatRequest.class)
                    .answer(request -> HeartbeatResponse.builder().build());
            server.on(HeartbeatRequest.class).onCall(3).fail(KafkaError.REBALANCE_IN_PROGRESS);
            runMyClient(server.address());
            server.verify();
        }
        // end::manual[]
        Page.read("reference/server.md").assertShowsExamplesOf(KafkaServerTest.class);
    }

    private void runMyClient(String address) throws IOException {
        try (Socket client = connect(address)) {
            for (int call = 1; call <= 3; call++) {
                send(client, HEARTBEAT, 4, call);
                HeartbeatResponse response = (HeartbeatResponse)
                        frames.decodeResponse(read(client), HEARTBEAT, 4).body();
                assertEquals(call == 3 ? 27 : 0, response.errorCode());
            }
        }
    }

    @Test
    void itOffersWhatRulesAreFor() throws IOException {
        server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
        try (Socket client = connect()) {
            ApiVersionsResponse offered =
                    (ApiVersionsResponse) ask(client, API_VERSIONS, 3, 1).body();
            assertEquals(
                    List.of(HEARTBEAT, API_VERSIONS),
                    offered.apiKeys().stream().map(api -> (int) api.apiKey()).toList());
            assertEquals(4, offered.apiKeys().get(0).maxVersion());
        }
    }

    /** KIP-511: version 0, whatever was asked, with error 35. */
    @Test
    void aVersionOfApiVersionsFromTheFutureIsAnsweredInVersion0() throws IOException {
        try (Socket client = connect()) {
            byte[] request = frames.encodeRequest(
                    new RequestHeader(API_VERSIONS, 3, 1, "test"),
                    new ApiVersionsRequestBuilder()
                            .clientSoftwareName("test")
                            .clientSoftwareVersion("1")
                            .build());
            request[7] = 99;
            client.getOutputStream().write(request);

            ByteBuffer answer = read(client);
            assertEquals(35, answer.getShort(8));
        }
    }

    @Test
    void answersLeaveInOrderThoughTheFirstIsLate() throws IOException {
        CompletableFuture<HeartbeatResponse> late = new CompletableFuture<>();
        server.on(HeartbeatRequest.class)
                .answer(request ->
                        new HeartbeatResponseBuilder().throttleTimeMs(2).build());
        server.on(HeartbeatRequest.class).onCall(1).answerLater(request -> late);
        try (Socket client = connect()) {
            send(client, HEARTBEAT, 4, 1);
            send(client, HEARTBEAT, 4, 2);
            late.complete(new HeartbeatResponseBuilder().throttleTimeMs(1).build());

            assertEquals(1, heartbeat(client));
            assertEquals(2, heartbeat(client));
        }
    }

    @Test
    void newerRulesGoOverTheOnesThatAnswer() throws IOException {
        server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
        server.on(HeartbeatRequest.class)
                .change((request, response) -> HeartbeatResponseBuilder.from(response)
                        .throttleTimeMs(7)
                        .build());
        server.on(HeartbeatRequest.class).onCall(2).disconnect(Moment.AFTER_HANDLING);
        try (Socket client = connect()) {
            send(client, HEARTBEAT, 4, 1);
            assertEquals(7, heartbeat(client));
            send(client, HEARTBEAT, 4, 2);
            assertEquals(-1, client.getInputStream().read());
        }
        server.verify();
    }

    @Test
    void whatIsNotServedOrNotKafkaClosesItsOwnConnectionAlone() throws IOException {
        server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
        try (Socket client = connect();
                Socket other = connect();
                Socket browser = connect()) {
            send(other, HEARTBEAT + 1, 4, 1);
            assertEquals(-1, other.getInputStream().read());
            browser.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEquals(-1, browser.getInputStream().read());

            send(client, HEARTBEAT, 4, 1);
            assertTrue(heartbeat(client) >= 0);
        }
    }

    @Test
    @Tag("slow")
    void badClientsHarmOnlyThemselves() throws IOException {
        try (KafkaServer strict = KafkaServer.builder()
                        .idleTimeout(Duration.ofSeconds(5))
                        .maxRequestBytes(1000)
                        .start();
                Socket silent = connect(strict.address());
                Socket slow = connect(strict.address());
                Socket huge = connect(strict.address());
                Socket large = connect(strict.address())) {
            slow.getOutputStream().write(new byte[] {0, 0, 0, 20, 0, 12});
            huge.getOutputStream().write(new byte[] {0x7f, -1, -1, -1});
            large.getOutputStream().write(new byte[] {0, 0, 3, -23});

            assertEquals(-1, huge.getInputStream().read());
            assertEquals(-1, large.getInputStream().read());
            assertEquals(-1, slow.getInputStream().read());
            assertEquals(-1, silent.getInputStream().read());
            strict.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
            try (Socket client = connect(strict.address())) {
                send(client, HEARTBEAT, 4, 1);
                assertEquals(0, heartbeat(client));
            }
        }
    }

    /** Clients ignore a response without brokers, and look for errors only in answers to full fetches. */
    @Test
    void errorsAreFeltWhereClientsOverlookThem() {
        server.on(MetadataRequest.class)
                .answer(request -> new MetadataResponseBuilder()
                        .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                .host("here")
                                .build()))
                        .build());
        server.on(MetadataRequest.class).fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
        server.on(FetchRequest.class).onCall(1).fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);
        try (KafkaConnection client = KafkaConnection.open(server.address())) {
            MetadataResponse metadata =
                    client.send(new MetadataRequestBuilder().build()).join();
            assertEquals(1, metadata.brokers().size());
            assertEquals(KafkaError.CLUSTER_AUTHORIZATION_FAILED.code(), metadata.errorCode());

            FetchRequest incremental =
                    new FetchRequestBuilder().sessionId(7).sessionEpoch(2).build();
            assertEquals(
                    KafkaError.FETCH_SESSION_ID_NOT_FOUND.code(),
                    client.send(incremental).join().errorCode());
            FetchRequest full = new FetchRequestBuilder()
                    .topics(List.of(new FetchRequest_FetchTopicBuilder()
                            .partitions(List.of(new FetchRequest_FetchPartitionBuilder().build()))
                            .build()))
                    .build();
            assertEquals(
                    KafkaError.TOPIC_AUTHORIZATION_FAILED.code(),
                    client.send(full)
                            .join()
                            .responses()
                            .get(0)
                            .partitions()
                            .get(0)
                            .errorCode());
        }
    }

    @Test
    void clientsAreToldTheAddressThatTheyReach() {
        try (KafkaServer published = KafkaServer.builder()
                .address(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .advertisedHost("host.docker.internal")
                .advertisedPort(9092)
                .start()) {
            assertEquals("host.docker.internal:9092", published.address());
        }
        Endpoint used = Endpoint.parse(server.address());
        UncheckedIOException taken = assertThrows(
                UncheckedIOException.class,
                () -> KafkaServer.builder()
                        .address(new InetSocketAddress(used.host(), used.port()))
                        .start());
        assertTrue(taken.toString().contains("Cannot listen on 127.0.0.1:"), taken.toString());
    }

    private Socket connect() throws IOException {
        return connect(server.address());
    }

    private static Socket connect(String address) throws IOException {
        Endpoint here = Endpoint.parse(address);
        Socket socket = new Socket(here.host(), here.port());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private int heartbeat(Socket client) throws IOException {
        return ((HeartbeatResponse)
                        frames.decodeResponse(read(client), HEARTBEAT, 4).body())
                .throttleTimeMs();
    }

    private ResponseFrame<?> ask(Socket client, int apiKey, int version, int correlationId) throws IOException {
        client.getOutputStream()
                .write(frames.encodeRequest(
                        new RequestHeader(apiKey, version, correlationId, "test"),
                        new ApiVersionsRequestBuilder()
                                .clientSoftwareName("test")
                                .clientSoftwareVersion("1")
                                .build()));
        return frames.decodeResponse(read(client), apiKey, version);
    }

    private void send(Socket client, int apiKey, int version, int correlationId) throws IOException {
        byte[] heartbeat = frames.encodeRequest(
                new RequestHeader(HEARTBEAT, version, correlationId, "test"),
                new HeartbeatRequestBuilder().groupId("orders").build());
        heartbeat[5] = (byte) apiKey;
        client.getOutputStream().write(heartbeat);
    }

    private static ByteBuffer read(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        int size = in.readInt();
        return ByteBuffer.allocate(4 + size)
                .putInt(size)
                .put(in.readNBytes(size))
                .flip();
    }
}
