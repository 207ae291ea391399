package dev.wirecord.net.mock.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupOffsetsTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final GroupOffsets offsets = new GroupOffsets();

    private static CommittedOffset offset(long offset) {
        return new CommittedOffset(offset, -1, "");
    }

    @Test
    void offsetsOfTransactionsCountWhenTheseAreCommitted() {
        offsets.commitLater(1, PARTITION, offset(5));
        assertTrue(offsets.isUnstable(PARTITION));
        assertEquals(Optional.empty(), offsets.find(PARTITION));

        offsets.end(1, true);

        assertFalse(offsets.isUnstable(PARTITION));
        assertEquals(Optional.of(offset(5)), offsets.find(PARTITION));
    }

    @Test
    void offsetsOfAbortedTransactionsAreDropped() {
        offsets.commit(PARTITION, offset(3));
        offsets.commitLater(1, PARTITION, offset(5));

        offsets.end(1, false);

        assertEquals(Optional.of(offset(3)), offsets.find(PARTITION));
    }

    @Test
    void laterCommitsOutliveTheEndOfATransaction() {
        offsets.commitLater(1, PARTITION, offset(5));
        offsets.commit(PARTITION, offset(7));

        offsets.end(1, true);

        assertEquals(Optional.of(offset(7)), offsets.find(PARTITION));
    }
}
