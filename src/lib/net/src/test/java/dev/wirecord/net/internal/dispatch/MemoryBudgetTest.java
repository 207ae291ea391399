package dev.wirecord.net.internal.dispatch;

import static dev.wirecord.net.internal.dispatch.MemoryBudget.ALLOWANCE_BYTES;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {

    private MemoryBudget budget = new MemoryBudget(1000, /* isHardLimit= */ true, Duration.ofMillis(20));
    private final List<String> aborted = new CopyOnWriteArrayList<>();

    private MemoryBudget.Account open() {
        return budget.open(reason -> aborted.add(String.valueOf(reason.getMessage())));
    }

    private MemoryBudget.Account holding(long bytes) {
        MemoryBudget.Account account = open();
        account.setQueued(ALLOWANCE_BYTES + bytes, 0, 0);
        return account;
    }

    /** Starts a reservation, and returns once it waits or has ended. */
    private static Future<Boolean> reserve(MemoryBudget.Account account, long bytes) throws Exception {
        FutureTask<Boolean> task = new FutureTask<>(() -> account.reserve(bytes));
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        Await.until("the reservation", () -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return task;
    }

    @Test
    void aRequestAboveTheBudgetRunsAloneAndIsNotOvertaken() throws Exception {
        MemoryBudget.Account first = holding(1);
        MemoryBudget.Account second = open();
        Future<Boolean> huge = reserve(second, ALLOWANCE_BYTES + 5000);
        Future<Boolean> later = reserve(open(), ALLOWANCE_BYTES + 1);
        assertFalse(huge.isDone());

        first.setQueued(0, 0, 0);
        assertTrue(huge.get(30, SECONDS));
        assertFalse(later.isDone());
        second.endReservation();
        assertTrue(later.get(30, SECONDS));
    }

    @Test
    void aConnectionMayUseTheWholeBudgetButLeavesHalfToTheOthers() throws Exception {
        budget = new MemoryBudget(1000, /* isHardLimit= */ false, Duration.ofMillis(20));
        MemoryBudget.Account greedy = holding(900);
        assertTrue(reserve(greedy, 100).get(30, SECONDS));
        greedy.setQueued(ALLOWANCE_BYTES + 1000, 0, 0);
        greedy.endReservation();
        Future<Boolean> more = reserve(greedy, 100);

        MemoryBudget.Account other = open();
        assertTrue(reserve(other, ALLOWANCE_BYTES + 500).get(30, SECONDS));
        Future<Boolean> third = reserve(open(), ALLOWANCE_BYTES + 1);
        assertFalse(third.isDone());

        other.endReservation();
        assertTrue(third.get(30, SECONDS));
        assertFalse(more.isDone());
        greedy.setQueued(ALLOWANCE_BYTES + 800, 0, 0);
        assertTrue(more.get(30, SECONDS));
    }

    @Test
    void aHardLimitIsNotExceededButTheOthersGoFirst() throws Exception {
        MemoryBudget.Account greedy = holding(1000);
        Future<Boolean> more = reserve(greedy, 100);
        Future<Boolean> other = reserve(open(), ALLOWANCE_BYTES + 100);
        assertFalse(other.isDone());

        greedy.setQueued(ALLOWANCE_BYTES + 900, 0, 0);
        assertTrue(other.get(30, SECONDS));
        assertFalse(more.isDone());
    }

    @Test
    void waitingResponsesPauseOnlyTheConnectionsThatHoldThem() throws Exception {
        MemoryBudget.Account first = open();
        MemoryBudget.Account second = open();
        first.setQueued(0, 1_000_000, 0);
        second.setQueued(0, 1_000_000, 0);
        Future<Boolean> paused = reserve(first, 1);

        MemoryBudget.Account other = open();
        assertTrue(reserve(other, ALLOWANCE_BYTES + 1000).get(30, SECONDS));
        other.endReservation();
        assertFalse(paused.isDone());
        first.setQueued(ALLOWANCE_BYTES, 0, 0);
        assertTrue(paused.get(30, SECONDS));
    }

    @Test
    void responsesThatAreBeingWrittenPauseAllConnections() throws Exception {
        MemoryBudget.Account first = open();
        first.setQueued(0, 1_000_000, 1_000_000);
        open().setQueued(0, 1_000_000, 1_000_000);
        Future<Boolean> paused = reserve(open(), ALLOWANCE_BYTES + 1);
        assertFalse(paused.isDone());

        first.setQueued(0, 0, 0);
        assertTrue(paused.get(30, SECONDS));
    }

    @Test
    void aConnectionAlwaysGetsItsAllowance() throws Exception {
        holding(5000);
        MemoryBudget.Account account = holding(0);
        Future<Boolean> small = reserve(account, 100);
        assertFalse(small.isDone());

        account.setQueued(ALLOWANCE_BYTES - 100, 0, 0);
        assertTrue(small.get(30, SECONDS));
    }

    @Test
    void closingEndsAWaitAndReleasesTheMemory() throws Exception {
        MemoryBudget.Account holder = holding(1000);
        MemoryBudget.Account closed = open();
        Future<Boolean> first = reserve(closed, ALLOWANCE_BYTES + 1000);
        Future<Boolean> second = reserve(open(), ALLOWANCE_BYTES + 1000);

        closed.close();
        assertFalse(first.get(30, SECONDS));
        holder.close();
        holder.setQueued(ALLOWANCE_BYTES + 1000, 0, 0);
        assertTrue(second.get(30, SECONDS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAHolderWhoseClientStallsIsDisconnected(boolean isWriting) throws Exception {
        MemoryBudget.Account holder = holding(1000);
        holding(0).reading.begin();
        Future<Boolean> waiting = reserve(open(), ALLOWANCE_BYTES + 1);
        assertThrows(TimeoutException.class, () -> waiting.get(100, MILLISECONDS));
        assertEquals(List.of(), aborted);

        (isWriting ? holder.writing : holder.reading).begin();
        assertTrue(waiting.get(30, SECONDS));
        assertEquals(
                List.of("it took more than 0.02 s to send a request or read a response, while other clients waited for"
                        + " maxTotalInFlightBytes of 1000"),
                aborted);
    }
}
