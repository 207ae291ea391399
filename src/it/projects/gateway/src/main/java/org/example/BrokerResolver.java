package org.example;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves one broker's host name with the JDK and its DNS cache, on a separate thread. Netty's default resolver would block the
 * event loop, and with it the clients of all other brokers.
 */
final class BrokerResolver extends AddressResolverGroup<InetSocketAddress> {

    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("broker-resolver", /* daemon= */ true));

    /** An address and not an index, because DNS servers rotate their records. */
    private InetAddress current;

    private boolean currentHasFailed;
    private boolean hasSeveralAddresses;

    /** Returns whether the last lookup found more than one address. */
    synchronized boolean hasSeveralAddresses() {
        return hasSeveralAddresses;
    }

    /** Makes later connections use the host's next address, because Netty connects to only one. */
    synchronized void useNextAddress() {
        currentHasFailed = true;
    }

    private synchronized InetAddress pick(InetAddress[] addresses) {
        hasSeveralAddresses = addresses.length > 1;
        int index = Arrays.asList(addresses).indexOf(current);
        if (index < 0 || currentHasFailed) {
            current = addresses[(index + 1) % addresses.length];
            currentHasFailed = false;
        }
        return current;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor eventLoop) {
        return new InetNameResolver(eventLoop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> result) {
                lookUp(() -> pick(InetAddress.getAllByName(host)), result);
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> result) {
                lookUp(() -> List.of(InetAddress.getAllByName(host)), result);
            }
        }.asAddressResolver();
    }

    private <T> void lookUp(Callable<T> lookup, Promise<T> result) {
        thread.execute(() -> {
            try {
                result.trySuccess(lookup.call());
            } catch (Exception e) {
                result.tryFailure(e);
            }
        });
    }
}
