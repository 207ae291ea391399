package dev.wirecord.net.sasl;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.ServerFinalMessage;
import com.ongres.scram.common.ServerFirstMessage;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * The SCRAM server (RFC 5802), without channel binding. The library provides the formulas and the server's messages.
 * Client messages are parsed here, because it escapes user names a second time and cannot parse the
 * client-final-message.
 */
final class ScramServer extends ServerMechanism {

    /** User names are ASCII without NUL, as in Kafka. */
    private static final String NAME = "[\\p{ASCII}&&[^,\\x00]]+";

    private static final Pattern FIRST = Pattern.compile(
            "(?<header>n,(a=(?<id>" + NAME + "))?,)(?<bare>n=(?<user>" + NAME + "),r=(?<nonce>[!-~&&[^,]]+)(,.*)?)");

    private static final Pattern WRONG_ESCAPE = Pattern.compile("=(?!2C|3D)");
    private static final String PROOF = ",p=";
    private static final int NONCE_LENGTH = 24;

    private final ScramMechanism mechanism;
    private final ScramStore store;
    private String user = "";
    private ScramStore.@Nullable Entry entry;
    /** The first message of each side, with which the signed AuthMessage begins. */
    private String firstMessages = "";
    /** The prefix of the client-final-message, up to the nonce. */
    private String binding = "";

    private String nonce = "";

    ScramServer(ScramMechanism mechanism, ScramStore store) {
        super(mechanism.getName());
        this.mechanism = mechanism;
        this.store = store;
    }

    @Override
    byte[] answer(byte[] response) throws SaslException {
        String message = new String(response, StandardCharsets.UTF_8);
        String challenge = entry == null ? serverFirst(message) : serverFinal(message, entry);
        return challenge.getBytes(StandardCharsets.UTF_8);
    }

    private String serverFirst(String message) throws SaslException {
        Matcher first = FIRST.matcher(message);
        if (!first.matches()) {
            throw malformed();
        }
        user = unescape(first.group("user"));
        String id = first.group("id");
        requireOwnIdentity(id == null ? "" : unescape(id), user);
        entry = store.find(mechanism, user);
        ScramCredential credential = entry.credential();
        ServerFirstMessage challenge = new ServerFirstMessage(
                first.group("nonce"),
                ScramFunctions.nonce(NONCE_LENGTH, new SecureRandom()),
                base64(credential.salt()),
                credential.iterations());
        String header = base64(first.group("header").getBytes(StandardCharsets.UTF_8));
        binding = "c=" + header + ",r=";
        nonce = challenge.getNonce();
        firstMessages = first.group("bare") + "," + challenge;
        return challenge.toString();
    }

    private String serverFinal(String message, ScramStore.Entry found) throws SaslException {
        int end = message.lastIndexOf(PROOF);
        if (end < 0 || !message.startsWith(binding)) {
            throw malformed();
        }
        String repeated = message.substring(binding.length()).split(",", 2)[0];
        if (!repeated.equals(nonce)) {
            throw repeated.endsWith(nonce) ? nonceTwice() : malformed();
        }
        String signed = firstMessages + "," + message.substring(0, end);
        byte[] storedKey = found.credential().storedKey();
        if (!isProof(message.substring(end + PROOF.length()), storedKey, signed) || found.isDecoy()) {
            throw invalidCredentials();
        }
        completeAs(user);
        byte[] serverKey = found.credential().serverKey();
        return new ServerFinalMessage(ScramFunctions.serverSignature(mechanism, serverKey, signed)).toString();
    }

    private boolean isProof(String proof, byte[] storedKey, String signed) throws SaslException {
        try {
            return ScramFunctions.verifyClientProof(
                    mechanism, Base64.getDecoder().decode(proof), storedKey, signed);
        } catch (IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static String unescape(String name) throws SaslException {
        if (WRONG_ESCAPE.matcher(name).find()) {
            throw malformed();
        }
        return name.replace("=2C", ",").replace("=3D", "=");
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Names the cause, because the password may well be correct. */
    private static SaslException nonceTwice() {
        return new SaslException("The client repeats its nonce in the final message, which Kafka 4 rejects."
                + " librdkafka does so before 2.6.1: upgrade it, or use PLAIN.");
    }

    private static SaslException malformed() {
        return new SaslException("Malformed or unexpected SCRAM message.");
    }
}
