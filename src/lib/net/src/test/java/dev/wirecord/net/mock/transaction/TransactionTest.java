package dev.wirecord.net.mock.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The rules of KIP-98, KIP-360 and KIP-890. */
class TransactionTest {

    private static final Transaction.Part PART = new Transaction.Part("orders", 3);

    private final AtomicLong ids = new AtomicLong(100);
    private final Transaction transaction = new Transaction(ids::getAndIncrement);

    private KafkaError init(long id, int epoch) {
        return transaction.init(id, (short) epoch, 1000);
    }

    private Transaction.Ending ending(int epoch, boolean isCommitted, boolean bumpsEpochs) {
        return transaction.ending(100, (short) epoch, isCommitted, bumpsEpochs);
    }

    @Test
    void everyProducerGetsANewEpoch() {
        assertEquals(KafkaError.NONE, init(-1, -1));
        assertEquals(0, transaction.epoch());
        assertEquals(KafkaError.NONE, init(-1, -1));

        assertEquals(1, transaction.epoch());
        assertEquals(KafkaError.PRODUCER_FENCED, transaction.check(100, (short) 0));
        assertEquals(KafkaError.INVALID_PRODUCER_ID_MAPPING, transaction.check(99, (short) 1));
    }

    @Test
    void aProducerThatRecoversMayRepeatItself() {
        init(-1, -1);
        assertEquals(KafkaError.NONE, init(100, 0));
        assertEquals(1, transaction.epoch());

        assertEquals(KafkaError.NONE, init(100, 0));

        assertEquals(1, transaction.epoch());
        init(-1, -1);
        assertEquals(KafkaError.PRODUCER_FENCED, init(100, 0));
        assertEquals(KafkaError.PRODUCER_FENCED, init(7, 2));
    }

    @Test
    void epochsRunOutAndBringANewId() {
        for (int epoch = 0; epoch < Short.MAX_VALUE; epoch++) {
            init(-1, -1);
        }
        assertEquals(100, transaction.producerId());

        init(-1, -1);

        assertEquals(101, transaction.producerId());
        assertEquals(0, transaction.epoch());
    }

    @Test
    void theEndNamesWhatWasWritten() {
        init(-1, -1);
        transaction.add(PART, 5);
        transaction.add("group", 6);
        assertTrue(transaction.has(PART));
        assertEquals(5, transaction.startTime());

        assertTrue(ending(0, true, false).isDue());

        assertEquals(
                new Transaction.Outcome(100, (short) 0, true, Set.of(PART), Set.of("group")),
                transaction.end(true, false));
        assertFalse(transaction.has(PART));
    }

    @Test
    void anEndMayBeRepeatedButNotChanged() {
        init(-1, -1);
        transaction.add(PART, 5);
        transaction.end(true, false);

        assertEquals(Transaction.Ending.DONE, ending(0, true, false));
        assertEquals(KafkaError.INVALID_TXN_STATE, ending(0, false, false).error());
    }

    @Test
    void laterVersionsTakeANewEpochWithEveryEnd() {
        init(-1, -1);
        transaction.add(PART, 5);
        assertEquals(1, transaction.end(true, true).epoch());

        assertEquals(1, transaction.epoch());
        assertEquals(Transaction.Ending.DONE, ending(0, true, true));
        assertEquals(KafkaError.INVALID_TXN_STATE, ending(0, false, true).error());
        assertEquals(KafkaError.INVALID_TXN_STATE, ending(1, true, true).error());
        assertEquals(Transaction.Ending.NOW, ending(1, false, true));
        assertEquals(KafkaError.PRODUCER_FENCED, ending(2, false, true).error());
    }
}
