package dev.wirecord.testing;

import static dev.wirecord.annotation.MessageType.DATA;
import static dev.wirecord.testing.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.error.UnknownApiException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rejected values are skipped, but a check never passes without checking anything. */
class ValidatingRecordsTest {

    record Account(String iban) {
        Account {
            if (!iban.startsWith("DE89")) {
                throw new IllegalArgumentException("invalid IBAN");
            }
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1")
    record Transfer(
            Account to,
            @KafkaField(versions = "0") int oldFee,
            @KafkaField(versions = "1+") int newFee) {}

    @KafkaMessage(type = DATA, versions = "0")
    record Payees(List<Account> accounts) {}

    private static final Account ACCOUNT = new Account("DE89 3704");

    private final RoundTrip<Transfer> transfers = RoundTrip.of(Transfer.class);

    @Test
    void everyVersionNeedsAnAcceptedValue() {
        assertFails(transfers, "Transfer v0", "nothing was checked", "Pass an example", "invalid IBAN");

        RoundTrip<Transfer> oldOnly = transfers.examples(new Transfer(ACCOUNT, 1, 0));
        oldOnly.examples(new Transfer(ACCOUNT, 0, 1)).check();
        assertFails(oldOnly, "Transfer v1", "nothing was checked");
    }

    @Test
    void emptyListsAreNotEnough() {
        assertFails(RoundTrip.of(Payees.class), "sets accounts was rejected", "Pass an example", "invalid IBAN");
        RoundTrip.check(Payees.class, new Payees(List.of(ACCOUNT)));
    }

    @Test
    void zeroIterationsNeedExamples() {
        assertFails(transfers.iterations(0), "iterations is 0");
        transfers.iterations(0).examples(new Transfer(ACCOUNT, 0, 0)).check();
    }

    @Test
    void anExampleMustFitAVersion() {
        assertFails(transfers.examples(new Transfer(ACCOUNT, 1, 1)), "no version can encode example 1", "oldFee");
        assertFails(transfers.examples(new Transfer(null, 0, 0)), "no version can encode example 1", "to is null");
    }

    @Test
    void invalidArgumentsAreRejected() {
        assertEquals(
                "iterations must not be negative, but was -1",
                assertThrows(IllegalArgumentException.class, () -> transfers.iterations(-1))
                        .getMessage());
        assertEquals(
                "examples must not contain null",
                assertThrows(NullPointerException.class, () -> transfers.examples((Transfer) null))
                        .getMessage());
        assertThrows(UnknownApiException.class, () -> RoundTrip.check(Account.class));
        assertThrows(UnknownApiException.class, () -> RoundTrip.check(String.class));
    }
}
