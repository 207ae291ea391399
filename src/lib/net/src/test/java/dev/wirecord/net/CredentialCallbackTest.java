package dev.wirecord.net;

import static dev.wirecord.net.SecureListeners.PASSWORD;
import static dev.wirecord.net.SecureListeners.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.net.sasl.ScramCredential;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CredentialCallbackTest {
    @Test
    void isCalledOncePerAuthentication() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        SaslUsers users = SaslUsers.fromPasswords(
                user -> calls.incrementAndGet() <= 2 ? Optional.of(PASSWORD) : Optional.empty());
        try (KafkaServer server = KafkaServer.builder()
                .sasl(users)
                .sessionLifetime(Duration.ofHours(1))
                .start()) {
            KafkaConnection.to(server.address())
                    .sasl(SaslLogin.scramSha512(USER, PASSWORD))
                    .open()
                    .close();
            assertEquals("0 0 0 58 closed", SaslScript.run(server.address(), "plain alice plain alice versions"));
            assertEquals(3, calls.get());
        }
    }

    @Test
    void blocksOnlyItsOwnConnection() throws Exception {
        CompletableFuture<Optional<String>> slow = new CompletableFuture<>();
        SaslUsers users = SaslUsers.fromPasswords(user -> user.equals("bob") ? slow.join() : Optional.of(PASSWORD));
        try (MockBroker mock = MockBroker.builder().sasl(users).start();
                RawSaslClient bob = new RawSaslClient(mock.address())) {
            bob.sendHandshake(0, "PLAIN");
            bob.send(SaslScript.plain("bob", PASSWORD));
            assertEquals(0, bob.readErrorCode());
            Await.until("the callback to block", () -> slow.getNumberOfDependents() > 0);
            assertEquals("0 0 0", SaslScript.run(mock.address(), "plain alice list"));
            slow.complete(Optional.of(PASSWORD));
            assertTrue(bob.read().isPresent());
        }
    }

    @Test
    @SuppressWarnings("NullAway") // callbacks that break their contract
    void aFailureIsLoggedAndLooksLikeAWrongPassword() throws Exception {
        SaslLogin scram = SaslLogin.scramSha256(USER, PASSWORD);
        for (SaslLogin client : List.of(SaslLogin.plain(USER, PASSWORD), scram)) {
            assertFails(client, "returned null", SaslUsers.fromPasswords(user -> null));
            assertFails(client, "empty", SaslUsers.fromPasswords(user -> Optional.of("")));
            assertFails(client, "database down", SaslUsers.fromPasswords(user -> {
                throw new IllegalStateException("database down");
            }));
        }
        assertFails(scram, "returned null", SaslUsers.fromScramCredentials((user, mechanism) -> null));
        assertFails(scram, "unexpected user", SaslUsers.fromScramCredentials((user, mechanism) -> {
            throw new AssertionError("unexpected user");
        }));
        ScramCredential sha512 = ScramCredential.of(new byte[8], new byte[64], new byte[64], 4096);
        assertFails(
                scram,
                "keys for SCRAM-SHA-256 must have 32 bytes, but had 64",
                SaslUsers.fromScramCredentials((user, mechanism) -> Optional.of(sha512)));
    }

    private static void assertFails(SaslLogin client, String logged, SaslUsers users) throws Exception {
        try (CapturedLog log = new CapturedLog();
                KafkaServer server = KafkaServer.builder().sasl(users).start()) {
            String error = assertThrows(
                            UncheckedIOException.class,
                            KafkaConnection.to(server.address()).sasl(client)::open)
                    .toString();
            assertTrue(error.contains("Invalid user name or password."), error);
            assertTrue(log.await("credential callback failed").get(0).contains(logged));
            assertEquals(List.of(), log.containing(PASSWORD));
        }
    }
}
