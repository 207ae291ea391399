package org.example.frontend;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.net.filter.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/**
 * The front end with fault injection, for tests and measurements. It has the arguments of {@link Main}, and these system
 * properties:
 *
 * <ul>
 *   <li>{@code commitMs} delays each fsync, like a slow store;
 *   <li>{@code failSyncAbove} makes the fsync of a log with more bytes throw;
 *   <li>{@code loseEvery} closes the connection in place of every n-th response to Produce, Fetch and OffsetCommit;
 *   <li>{@code serial} handles a connection's requests one at a time, as without {@code allowNextRequest}.
 * </ul>
 */
final class FaultyFrontEnd {
    static final String LOST = "Lost the response of API ";

    public static void main(String[] args) throws IOException {
        var address = new InetSocketAddress(args[1], Integer.parseInt(args[2]));
        int commitMs = Integer.getInteger("commitMs", 0);
        long failSyncAbove = Long.getLong("failSyncAbove", Long.MAX_VALUE);
        var broker = new Broker(Path.of(args[0]), address, (log, size) -> {
            new CompletableFuture<>()
                    .completeOnTimeout(null, commitMs, TimeUnit.MILLISECONDS)
                    .join();
            if (size > failSyncAbove) {
                throw new IllegalStateException("injected");
            }
            log.force(size);
        });
        List<Filter> filters = new ArrayList<>();
        Integer loseEvery = Integer.getInteger("loseEvery");
        if (loseEvery != null) {
            for (int apiKey : List.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.OFFSET_COMMIT)) {
                filters.add(loseResponses(apiKey, loseEvery));
            }
        }
        if (Boolean.getBoolean("serial")) {
            filters.add(Filter.perConnection(connection -> serial()));
        }
        filters.addAll(broker.handlers());
        Main.listen(address, filters);
    }

    private static Filter loseResponses(int apiKey, int every) {
        var responses = new AtomicInteger();
        return (request, context, next) -> next.send(request).thenApply(response -> {
            if (request.apiKey() != apiKey || responses.incrementAndGet() % every != 0) {
                return response;
            }
            System.out.println(LOST + apiKey + ".");
            return Response.disconnect();
        });
    }

    private static Filter serial() {
        var previous = new AtomicReference<CompletionStage<Response>>(CompletableFuture.completedFuture(null));
        return (request, context, next) -> {
            var response = previous.get().handle((result, error) -> request).thenCompose(next::send);
            previous.set(response);
            return response;
        };
    }
}
