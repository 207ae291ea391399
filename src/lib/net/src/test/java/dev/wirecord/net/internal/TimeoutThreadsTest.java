package dev.wirecord.net.internal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TimeoutThreadsTest {

    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

    private static void failAtThreadLimit() {
        throw new OutOfMemoryError("injected thread limit");
    }

    @AfterEach
    void unblock() {
        unblocked.complete(true);
    }

    @Test
    void aBurstOfSlowTasksSharesThreads() throws InterruptedException {
        int tasks = 2_000;
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CountDownLatch completed = new CountDownLatch(tasks);
        for (int i = 0; i < tasks; i++) {
            TimeoutThreads.execute(() -> {
                threads.add(Thread.currentThread());
                synchronized (threads) {
                    LockSupport.parkNanos(MILLISECONDS.toNanos(1));
                }
                completed.countDown();
            });
        }

        assertTrue(completed.await(120, SECONDS));
        // Far above the normal size, because each pause of the JVM can double the pool.
        assertTrue(threads.size() < tasks / 2, threads.size() + " threads");
    }

    @Test
    void blockedTasksDoNotBlockLaterOnes() throws Exception {
        Set<Thread> threads = block(300);
        // The pool has its normal size again, but more threads than that are blocked.
        Thread.sleep(500);
        CountDownLatch completed = new CountDownLatch(1);

        TimeoutThreads.execute(completed::countDown);

        assertTrue(completed.await(60, SECONDS));
        unblock();
        Await.until("the end of the idle threads", () -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void occasionalTasksDoNotKeepTheThreadsOfABurstAlive() throws Exception {
        Set<Thread> threads = block(200);

        unblock();

        Await.until("the end of the additional threads", () -> {
            // Enough tasks that no thread is idle for long.
            for (int i = 0; i < 50; i++) {
                TimeoutThreads.execute(() -> {});
            }
            return threads.stream().filter(Thread::isAlive).count() <= 64;
        });
    }

    @Test
    void theTimerThreadRunsQueuedTasksIfThePoolCannotGrow() throws Exception {
        block(64);
        Executor timer = CompletableFuture.delayedExecutor(0, MILLISECONDS, Runnable::run);
        CompletableFuture.runAsync(() -> Daemons.BEFORE_CREATION.set(TimeoutThreadsTest::failAtThreadLimit), timer)
                .get(60, SECONDS);
        try {
            Thread timerThread =
                    CompletableFuture.supplyAsync(Thread::currentThread, timer).get(60, SECONDS);

            // Repeated, because the pool can still have idle threads of an earlier test.
            Await.until(
                    "a task on the timer thread",
                    () -> CompletableFuture.supplyAsync(Thread::currentThread, TimeoutThreads::execute)
                            .get(60, SECONDS)
                            .equals(timerThread));
        } finally {
            CompletableFuture.runAsync(Daemons.BEFORE_CREATION::remove, timer).get(60, SECONDS);
        }
    }

    /** Starts tasks that block until {@link #unblock}, and returns their threads. */
    private Set<Thread> block(int tasks) throws InterruptedException {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CountDownLatch started = new CountDownLatch(tasks);
        for (int i = 0; i < tasks; i++) {
            TimeoutThreads.execute(() -> {
                threads.add(Thread.currentThread());
                started.countDown();
                unblocked.join();
            });
        }
        assertTrue(started.await(60, SECONDS));
        return threads;
    }
}
