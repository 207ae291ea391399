package dev.wirecord.net.sasl;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.ClientFirstMessage;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.ServerFirstMessage;
import com.ongres.scram.common.exception.ScramException;
import com.ongres.scram.common.exception.ScramInvalidServerSignatureException;
import com.ongres.scram.common.exception.ScramParseException;
import com.ongres.scram.common.exception.ScramServerErrorException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** A SCRAM client that follows Kafka: passwords are not normalized, and the iteration count is bounded. */
final class KafkaScramClient extends ClientMechanism {

    private static final int CHALLENGE_PARTS = 3;

    private final ScramMechanism mechanism;
    private final String user;
    private final String password;
    private final String nonce;
    private boolean hasGreeted;
    private @Nullable ScramClient scram;

    KafkaScramClient(ScramMechanism mechanism, String user, String password, String nonce) {
        super(mechanism.getName());
        this.mechanism = mechanism;
        this.user = user;
        this.password = password;
        this.nonce = nonce;
    }

    @Override
    byte @Nullable [] answer(byte[] challenge) throws SaslException {
        if (!hasGreeted) {
            hasGreeted = true;
            return bytes(new ClientFirstMessage(user, nonce));
        }
        String message = new String(challenge, StandardCharsets.UTF_8);
        try {
            if (scram == null) {
                scram = start(message);
                return bytes(scram.clientFinalMessage());
            }
            scram.serverFinalMessage(message);
            complete();
            return null;
        } catch (ScramInvalidServerSignatureException e) {
            throw new AuthenticationException("The broker's SCRAM server signature is invalid.", e);
        } catch (ScramServerErrorException e) {
            throw new AuthenticationException("The broker rejected the authentication: " + e.getServerError(), e);
        } catch (ScramException | IllegalArgumentException e) {
            throw new SaslException(
                    "The broker's response is not a valid " + mechanism.getName() + " message: " + e.getMessage(), e);
        }
    }

    /** Creates the library's client only after the challenge, because it takes the salted password at construction. */
    private ScramClient start(String challenge) throws ScramException, SaslException {
        // With assertions enabled, the library would throw an AssertionError.
        if (challenge.split(",", -1).length < CHALLENGE_PARTS) {
            throw new ScramParseException("expected a nonce, a salt and an iteration count");
        }
        ServerFirstMessage first = ServerFirstMessage.parseFrom(challenge, nonce);
        int iterations = first.getIterationCount();
        if (iterations < SaltedPassword.MIN_ITERATIONS || iterations > SaltedPassword.MAX_ITERATIONS) {
            throw new SaslException("The broker's " + mechanism.getName() + " iteration count must be from "
                    + SaltedPassword.MIN_ITERATIONS + " to " + SaltedPassword.MAX_ITERATIONS + ", but was "
                    + iterations + ".");
        }
        byte[] salt = Base64.getDecoder().decode(first.getSalt());
        ScramClient client = ScramClient.builder()
                .advertisedMechanisms(List.of(mechanism.getName()))
                .username(user)
                .saltedPassword(SaltedPassword.of(mechanism, password, salt, iterations))
                .nonceSupplier(() -> nonce)
                .build();
        client.clientFirstMessage();
        client.serverFirstMessage(challenge);
        return client;
    }

    private static byte[] bytes(Object message) {
        return message.toString().getBytes(StandardCharsets.UTF_8);
    }
}
