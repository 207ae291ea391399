package dev.wirecord.jmh;

import dev.wirecord.jmh.service.Handler;
import dev.wirecord.jmh.service.QuoteService;
import dev.wirecord.jmh.service.Route;
import dev.wirecord.jmh.service.WirecordQuotes;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Calls to a service with a handler of 5 ms through a gateway with one filter, against a direct connection. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class GatewayCalls {

    private static final int HANDLER_MS = 5;
    private static final int IN_FLIGHT = 64;
    private static final int CALLS = 512;

    @Param({"PROXY", "RELAY"})
    public Route route;

    private QuoteService gateway;
    private QuoteService direct;

    @Setup
    public void setUp() {
        gateway = new WirecordQuotes(Handler.asynchronous(HANDLER_MS), route);
        direct = new WirecordQuotes(Handler.asynchronous(HANDLER_MS), Route.DIRECT);
    }

    @TearDown
    public void tearDown() {
        gateway.close();
        direct.close();
    }

    @Benchmark
    @OperationsPerInvocation(CALLS)
    public long callOurs() throws InterruptedException {
        return gateway.callMany(CALLS, IN_FLIGHT);
    }

    @Benchmark
    @OperationsPerInvocation(CALLS)
    public long callBaseline() throws InterruptedException {
        return direct.callMany(CALLS, IN_FLIGHT);
    }
}
