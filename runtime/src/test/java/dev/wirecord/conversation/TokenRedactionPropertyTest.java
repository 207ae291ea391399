package dev.wirecord.conversation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tokens follow RFC 4616 (PLAIN), 5802 (SCRAM), 7628 (OAUTHBEARER) and 4121 (Kerberos). Strings hold one byte per char. */
class TokenRedactionPropertyTest {

    private static final long SEED = Long.getLong("properties.seed", 4616);
    private static final int ROUNDS = 3000;
    private static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "OAUTHBEARER", "GSSAPI");

    private final Random random = new Random(SEED);
    private final Redactor redactor = new Redactor(CodecRegistry.of());

    @Test
    void tokensAreMaskedWhicheverFramesWereSeenAndInAnyOrder() {
        for (int round = 0; round < ROUNDS; round++) {
            String context = "seed " + SEED + ", round " + round;
            Conversation conversation = new Conversation();
            String mechanism = oneOf(MECHANISMS);
            List<Exchange> handshakes = new ArrayList<>();
            List<Runnable> events = new ArrayList<>();
            events.add(() -> handshakes.add(conversation.request(handshake(random.nextInt(2), mechanism))));
            String errorCode = oneOf(List.of("0000", "0021"));
            events.add(() -> handshakes.forEach(
                    handshake -> conversation.answer(handshake, frame(hex("00000001" + errorCode + "00000000")))));
            events.add(() -> conversation.request(unknownRequest()));
            events.removeIf(event -> random.nextInt(4) == 0);
            for (String token : tokens(mechanism)) {
                events.add(() -> assertMasked(conversation, token, context));
            }
            Collections.shuffle(events, random);

            events.forEach(Runnable::run);
        }
    }

    @Test
    void unknownApisStayBeforeAndAfterAuthentication() {
        for (int round = 0; round < ROUNDS; round++) {
            Conversation conversation = new Conversation();
            if (random.nextBoolean()) {
                String mechanism = oneOf(MECHANISMS);
                conversation.request(handshake(0, mechanism));
                tokens(mechanism).forEach(token -> conversation.request(frame(token)));
            }
            ByteBuffer request = unknownRequest();

            assertEquals(request, redactor.request(conversation.request(request)), "seed " + SEED + ", round " + round);
        }
    }

    private void assertMasked(Conversation conversation, String token, String context) {
        Exchange exchange = conversation.request(frame(token));
        String challenge = "v=" + text(44);
        conversation.answer(exchange, frame(challenge));

        assertEquals(frame("*".repeat(token.length())), redactor.request(exchange), context);
        assertEquals(Optional.of(frame("*".repeat(challenge.length()))), redactor.answer(exchange), context);
        assertEquals(new RequestId(-1, -1, -1), exchange.id(), context);
    }

    private List<String> tokens(String mechanism) {
        String user = text(1 + random.nextInt(9));
        String authzid = oneOf(List.of("", user));
        // In the longest, any two ASCII characters are a valid length of a client id.
        String secret = text(8).repeat(oneOf(List.of(1, 3, 20, 4100))) + oneOf(List.of("", "\n", "\0"));
        String gs2Header = authzid.isEmpty() ? "n,," : "n,a=" + authzid + ",";
        return switch (mechanism) {
            case "PLAIN" -> List.of(authzid + "\0" + user + "\0" + secret);
            case "OAUTHBEARER" -> List.of(gs2Header + "\1auth=Bearer " + secret + "\1\1");
            case "GSSAPI" ->
                List.of(hex("6082800006092a864886f712010202") + secret, hex("050400ff000c000000000000") + secret);
            default -> List.of(gs2Header + "n=" + user + ",r=" + secret, "c=biws,r=" + text(24) + ",p=" + secret);
        };
    }

    private ByteBuffer unknownRequest() {
        String id = String.format("%04x%04x%08x", random.nextInt(100, 32768), random.nextInt(32), random.nextInt());
        return frame(hex(id + oneOf(List.of("ffff", "0000", "0003617070"))) + text(random.nextInt(20)));
    }

    private static ByteBuffer handshake(int version, String mechanism) {
        return frame(hex(String.format("0011%04x00000001ffff%04x", version, mechanism.length())) + mechanism);
    }

    private String text(int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append((char) (random.nextInt(10) == 0 ? random.nextInt(0xa1, 0x3000) : random.nextInt(' ', 0x7f)));
        }
        return new String(text.toString().getBytes(UTF_8), ISO_8859_1);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits), ISO_8859_1);
    }

    private static ByteBuffer frame(String payload) {
        return ByteBuffer.wrap((hex(String.format("%08x", payload.length())) + payload).getBytes(ISO_8859_1));
    }
}
