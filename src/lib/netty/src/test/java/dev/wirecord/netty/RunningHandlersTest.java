package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import dev.wirecord.support.Page;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A graceful stop waits for the handlers that have outlived their calls. */
class RunningHandlersTest extends ServiceFixture {

    enum Owner {
        SERVER,
        PROXY,
        NETTY
    }

    private interface Stop {
        boolean within(Duration timeout) throws Exception;
    }

    private record Running(String address, Stop stop) {}

    private static final Duration LONG = Duration.ofSeconds(TIMEOUT_SECONDS);

    private final CountDownLatch debited = new CountDownLatch(1);
    private final CompletableFuture<JobResponse> credit = new CompletableFuture<>();

    @AfterEach
    void finishHandler() {
        credit.complete(new JobResponse(1));
    }

    private Filter transfer(boolean isBlocking) {
        if (isBlocking) {
            return Filter.serveBlocking(JobRequest.class, (_, _) -> {
                debited.countDown();
                return credit.get();
            });
        }
        return Filter.serve(JobRequest.class, (_, _) -> {
            debited.countDown();
            return credit;
        });
    }

    /** Starts a host whose calls time out at once, and whose handlers therefore outlive them. */
    private Running start(Owner owner, Filter handler) {
        Duration timeout = Duration.ofSeconds(1);
        return switch (owner) {
            case SERVER -> {
                KafkaServer server = KafkaServer.service()
                        .filterTimeout(timeout)
                        .filter(handler)
                        .start();
                yield new Running(server.address(), server::closeGracefully);
            }
            case PROXY -> {
                KafkaProxy proxy = KafkaProxy.builder(address(start(KafkaServer.service())))
                        .filterTimeout(timeout)
                        .filter(handler)
                        .start();
                yield new Running(proxy.address(), proxy::closeGracefully);
            }
            case NETTY ->
                startOnNetty(
                        FilterChain.of(handler).withConcurrentHandlers(true).withTimeout(timeout));
        };
    }

    private Running startOnNetty(FilterChain chain) {
        ChannelGroup channels = new DefaultChannelGroup(threads.next(), true);
        Channel port = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .childHandler(initializer(client -> {
                    channels.add(client);
                    client.pipeline()
                            .addLast(
                                    new KafkaFrameDecoder(),
                                    KafkaFilterHandler.builder(chain).build());
                }))
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        channels.add(port);
        return new Running(address((InetSocketAddress) port.localAddress()), timeout -> stop(channels, chain, timeout));
    }

    // tag::stop[]
    boolean stop(ChannelGroup channels, FilterChain chain, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        boolean hasResponded = channels.close().await(timeout.toMillis());
        return chain.awaitHandlers(timeout.minusNanos(System.nanoTime() - start)) && hasResponded;
    }
    // end::stop[]

    private void callUntilTimeout(Running running) throws InterruptedException {
        try (KafkaConnection client = KafkaConnection.to(running.address())
                .versions(List.of(new ApiVersionRange(Jobs.API_KEY, 0, 0)))
                .open()) {
            var call = client.send(new JobRequest(1));
            assertTrue(debited.await(TIMEOUT_SECONDS, SECONDS));
            assertEquals(KafkaError.REQUEST_TIMED_OUT, Calls.errorOf(call::join));
        }
    }

    @ParameterizedTest
    @CsvSource({"SERVER, true", "SERVER, false", "PROXY, true", "NETTY, true"})
    @Tag("slow")
    void aStopWaitsForAHandlerWhoseCallHasTimedOut(Owner owner, boolean isBlocking) throws Exception {
        Running running = start(owner, transfer(isBlocking));
        callUntilTimeout(running);

        var stopped = pool.submit(() -> running.stop().within(LONG));

        assertThrows(TimeoutException.class, () -> stopped.get(300, TimeUnit.MILLISECONDS));
        finishHandler();
        assertTrue(stopped.get());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void onlyTheOwnerOfAStuckHandlerFailsToStop(Owner owner) throws Exception {
        Filter shared = transfer(true);
        Running idle = start(owner, shared);
        Running busy = start(owner, shared);
        callUntilTimeout(busy);

        assertTrue(idle.stop().within(LONG));
        assertFalse(busy.stop().within(Duration.ofMillis(300)));
    }

    @Test
    void aStopWaitsForAHandlerWhoseClientHasCancelledAndLeft() throws Exception {
        KafkaServer server = KafkaServer.service().filter(transfer(true)).start();
        try (KafkaConnection client = KafkaConnection.open(server.address())) {
            var call = client.send(new JobRequest(1));
            assertTrue(debited.await(TIMEOUT_SECONDS, SECONDS));
            call.cancel(false);
        }

        assertFalse(server.closeGracefully(Duration.ofMillis(500)));
    }

    @Test
    void theManualShowsTheRecipe() {
        Page.read("reference/netty.md").assertShowsExamplesOf(RunningHandlersTest.class);
    }
}
