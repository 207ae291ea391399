package dev.wirecord.net.clients;

import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;

/** Blocks every thread of the common pool, as a parallel stream does whose elements wait for a semaphore. */
public final class BlockedCommonPool {

    private BlockedCommonPool() {}

    /** Runs an action while the pool can run no task, and returns its result. */
    public static <T> T during(Callable<T> action) throws Exception {
        int threads = ForkJoinPool.getCommonPoolParallelism();
        Semaphore permits = new Semaphore(0);
        try {
            for (int i = 0; i < threads; i++) {
                ForkJoinPool.commonPool().execute(permits::acquireUninterruptibly);
            }
            Await.until("a blocked common pool", () -> permits.getQueueLength() == threads);
            return action.call();
        } finally {
            permits.release(threads);
        }
    }
}
