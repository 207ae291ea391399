package dev.wirecord.jmh;

import dev.wirecord.jmh.service.GrpcQuotes;
import dev.wirecord.jmh.service.Handler;
import dev.wirecord.jmh.service.QuoteService;
import dev.wirecord.jmh.service.Route;
import dev.wirecord.jmh.service.WirecordQuotes;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Calls to a service over one loopback connection, against grpc-java with Protobuf. Every response is checked. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ServiceCalls {

    private static final int IN_FLIGHT = 100;
    private static final int IMMEDIATE_CALLS = 2000;
    private static final int SLOW_CALLS = 200;
    private static final int BACKGROUND_CALLS = 10;

    /** The JIT shares the cores with client and server, and needs several seconds for either side. */
    private static final int WARMUP_TURNS = 250;

    /** These turns are longer, because each waits for its handlers twice. */
    private static final int SLOW_WARMUP_TURNS = 100;

    /** Both services, with a handler that responds at once. */
    @State(Scope.Thread)
    public static class Immediate {
        QuoteService ours;
        QuoteService grpc;

        Handler handler() {
            return Handler.asynchronous(0);
        }

        void startBackgroundCalls(QuoteService service) {}

        @Setup
        public void setUp() throws IOException {
            ours = new WirecordQuotes(handler(), Route.DIRECT);
            grpc = new GrpcQuotes(handler());
            startBackgroundCalls(ours);
            startBackgroundCalls(grpc);
        }

        @TearDown
        public void tearDown() {
            ours.close();
            grpc.close();
        }
    }

    /** Both services, with an asynchronous handler of 50 ms. */
    @State(Scope.Thread)
    public static class Slow extends Immediate {
        @Override
        Handler handler() {
            return Handler.asynchronous(50);
        }
    }

    /** Both services, with a handler that rejects every second call. */
    @State(Scope.Thread)
    public static class Rejecting extends Immediate {
        @Override
        Handler handler() {
            return Handler.rejectingHalf();
        }
    }

    /** Both services, with a handler that blocks for 1 ms on a virtual thread. */
    @State(Scope.Thread)
    public static class Blocking extends Immediate {
        @Override
        Handler handler() {
            return Handler.blocking(1);
        }
    }

    /** Both services, with a handler on virtual threads, and ten calls of 500 ms always in flight on the measured connection. */
    @State(Scope.Thread)
    public static class AmongSlow extends Immediate {
        @Override
        Handler handler() {
            return Handler.blocking(0);
        }

        @Override
        void startBackgroundCalls(QuoteService service) {
            for (int i = 0; i < BACKGROUND_CALLS; i++) {
                service.keepSlowCallInFlight();
            }
        }
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long immediateOurs(Immediate state) throws InterruptedException {
        return state.ours.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long immediateBaseline(Immediate state) throws InterruptedException {
        return state.grpc.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long rejectingOurs(Rejecting state) throws InterruptedException {
        return state.ours.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long rejectingBaseline(Rejecting state) throws InterruptedException {
        return state.grpc.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(SLOW_CALLS)
    @Warmup(iterations = SLOW_WARMUP_TURNS)
    public long slowOurs(Slow state) throws InterruptedException {
        return state.ours.callMany(SLOW_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(SLOW_CALLS)
    @Warmup(iterations = SLOW_WARMUP_TURNS)
    public long slowBaseline(Slow state) throws InterruptedException {
        return state.grpc.callMany(SLOW_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long blockingOurs(Blocking state) throws InterruptedException {
        return state.ours.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(IMMEDIATE_CALLS)
    @Warmup(iterations = WARMUP_TURNS)
    public long blockingBaseline(Blocking state) throws InterruptedException {
        return state.grpc.callMany(IMMEDIATE_CALLS, IN_FLIGHT);
    }

    @Benchmark
    @Warmup(iterations = WARMUP_TURNS)
    public long amongSlowOurs(AmongSlow state) {
        return state.ours.callOnce();
    }

    @Benchmark
    @Warmup(iterations = WARMUP_TURNS)
    public long amongSlowBaseline(AmongSlow state) {
        return state.grpc.callOnce();
    }

    @Benchmark
    @Warmup(iterations = WARMUP_TURNS)
    public long singleOurs(Immediate state) {
        return state.ours.callOnce();
    }

    @Benchmark
    @Warmup(iterations = WARMUP_TURNS)
    public long singleBaseline(Immediate state) {
        return state.grpc.callOnce();
    }
}
