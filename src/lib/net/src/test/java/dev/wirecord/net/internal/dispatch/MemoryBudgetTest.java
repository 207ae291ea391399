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

    private final MemoryBudget budget = new MemoryBudget(1000, Duration.ofMillis(20));
    private final List<String> aborted = new CopyOnWriteArrayList<>();

    private MemoryBudget.Account open() {
        return budget.open(reason -> aborted.add(String.valueOf(reason.getMessage())));
    }

    private MemoryBudget.Account holding(long bytes) {
        MemoryBudget.Account account = open();
        account.setQueued(ALLOWANCE_BYTES + bytes);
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

        first.setQueued(0);
        assertTrue(huge.get(30, SECONDS));
        assertFalse(later.isDone());
        second.endReservation();
        assertTrue(later.get(30, SECONDS));
    }

    @Test
    void aConnectionAlwaysGetsItsAllowance() throws Exception {
        holding(5000);
        MemoryBudget.Account account = holding(0);
        Future<Boolean> small = reserve(account, 100);
        assertFalse(small.isDone());

        account.setQueued(ALLOWANCE_BYTES - 100);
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
        holder.setQueued(ALLOWANCE_BYTES + 1000);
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
