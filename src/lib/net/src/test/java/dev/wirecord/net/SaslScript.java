package dev.wirecord.net;

import static dev.wirecord.net.SecureListeners.PASSWORD;
import static dev.wirecord.net.SecureListeners.USER;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;

/** Runs steps on one connection. A space between two steps waits for the response; a plus sign pipelines them. */
final class SaslScript {
    static final SaslUsers USERS = SaslUsers.of(Map.of(USER, PASSWORD, "bob", PASSWORD));

    private SaslScript() {}

    /** Starts a server that responds to the step {@code list}. */
    static KafkaServer start(KafkaServerBuilder builder) {
        KafkaServer server = builder.start();
        server.on(ListGroupsRequest.class).answer(request -> new ListGroupsResponseBuilder().build());
        return server;
    }

    /** Returns the error code of each response, "token" for a raw token, and "closed" if the connection ends. */
    static String run(String address, String script) throws IOException, InterruptedException {
        List<String> results = new ArrayList<>();
        try (RawSaslClient client = new RawSaslClient(address)) {
            for (String batch : script.split(" +", -1)) {
                if (batch.endsWith("ms")) {
                    Thread.sleep(Long.parseLong(batch.replace("ms", "")));
                    continue;
                }
                String[] steps = batch.split("\\+", -1);
                for (String step : steps) {
                    send(client, step);
                }
                for (String step : steps) {
                    byte[] response = client.read().orElseThrow(SocketException::new);
                    results.add(
                            step.startsWith("raw")
                                    ? "token"
                                    : String.valueOf(ByteBuffer.wrap(response).getShort(Integer.BYTES)));
                }
            }
        } catch (SocketException e) {
            results.add("closed");
        }
        return String.join(" ", results);
    }

    private static void send(RawSaslClient client, String step) throws IOException {
        switch (step) {
            case "versions" -> client.sendRequest(0, new ApiVersionsRequestData());
            case "versionsV99" -> client.sendRequest(99, new ApiVersionsRequestData());
            case "list" -> client.sendRequest(0, new ListGroupsRequestData());
            case "listV99" -> client.sendRequest(99, new ListGroupsRequestData());
            case "plain" -> client.sendHandshake(1, "PLAIN");
            case "plainV0" -> client.sendHandshake(0, "PLAIN");
            case "plainV99" -> client.sendHandshake(99, "PLAIN");
            case "scram" -> client.sendHandshake(1, "SCRAM-SHA-256");
            case "unknown" -> client.sendHandshake(1, "CRAM-MD5");
            case "alice", "bob", "nobody" -> authenticate(client, 1, plain(step, PASSWORD));
            case "aliceV0" -> authenticate(client, 0, plain(USER, PASSWORD));
            case "aliceV99" -> authenticate(client, 99, plain(USER, PASSWORD));
            case "wrong" -> authenticate(client, 1, plain(USER, "wrong"));
            case "empty" -> authenticate(client, 1, new byte[0]);
            case "scramFirst" -> authenticate(client, 1, "n,,n=alice,r=nonce".getBytes(UTF_8));
            case "rawAlice" -> client.send(plain(USER, PASSWORD));
            case "rawBob" -> client.send(plain("bob", PASSWORD));
            case "rawWrong" -> client.send(plain(USER, "wrong"));
            default -> throw new IllegalArgumentException(step);
        }
    }

    private static void authenticate(RawSaslClient client, int version, byte[] token) throws IOException {
        client.sendRequest(version, new SaslAuthenticateRequestData().setAuthBytes(token));
    }

    static byte[] plain(String user, String password) {
        return ("\0" + user + "\0" + password).getBytes(UTF_8);
    }
}
