package org.example.frontend;

import static java.util.concurrent.CompletableFuture.*;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.kafka.*;
import dev.wirecord.net.filter.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.util.List;
import java.util.concurrent.*;
import java.util.function.*;

/** A single broker without transactions or replication. All handlers run on one thread, so they need no locks. */
final class Broker {
    static final int NODE_ID = 0;

    private final ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1, daemon("broker"));
    private final List<Filter> handlers;

    /** Recovers the logs in a directory. {@code sync} makes a log durable up to a size. */
    Broker(Path directory, InetSocketAddress advertised, ObjLongConsumer<Log> sync) throws IOException {
        loop.setRemoveOnCancelPolicy(true);
        var committer = new Committer(loop, Executors.newSingleThreadExecutor(daemon("commit")), sync);
        var state = new StateStore(Files.createDirectories(directory).resolve("state.log"), committer);
        var topics = new Topics(directory, state);
        var metadata = new MetadataApis(topics, state, advertised);
        var produce = new ProduceApis(topics, state, committer);
        var fetch = new FetchApi(topics, committer, loop);
        var groups = new GroupApis(loop, advertised);
        var offsets = new OffsetApis(topics, state, groups);

        // Later versions have topic ids, other special timestamps or two-phase commits.
        handlers = List.of(
                serve(MetadataRequest.class, 0, 9, metadata::describe),
                serve(CreateTopicsRequest.class, 2, 6, metadata::createTopics),
                serve(InitProducerIdRequest.class, 0, 5, produce::initProducerId),
                serve(ProduceRequest.class, 3, 12, produce::produce),
                serve(FetchRequest.class, 4, 12, fetch::fetch),
                serve(ListOffsetsRequest.class, 1, 6, now(new ListOffsetsApi(topics)::listOffsets)),
                serve(FindCoordinatorRequest.class, 0, 6, groups::findCoordinator),
                serve(JoinGroupRequest.class, 0, 9, groups::join),
                serve(SyncGroupRequest.class, 0, 5, groups::sync),
                serve(HeartbeatRequest.class, 0, 4, now(groups::heartbeat)),
                serve(LeaveGroupRequest.class, 0, 5, now(groups::leave)),
                serve(OffsetCommitRequest.class, 2, 9, offsets::commit),
                serve(OffsetFetchRequest.class, 1, 9, offsets::fetch));
    }

    List<Filter> handlers() {
        return handlers;
    }

    private <Q extends KafkaRequest<R>, R> Filter serve(
            Class<Q> type, int lowest, int highest, BiFunction<Q, FilterContext, CompletionStage<R>> handler) {
        return Filter.serve(type, lowest, highest, (request, context) -> {
            var response = supplyAsync(() -> handler.apply(request, context), loop);
            // The loop's queue has fixed the order, so the next Produce request need not wait for this one's commit.
            context.allowNextRequest();
            return response.thenCompose(stage -> stage);
        });
    }

    private static <Q, R> BiFunction<Q, FilterContext, CompletionStage<R>> now(Function<Q, R> handler) {
        return (request, context) -> completedFuture(handler.apply(request));
    }

    private static ThreadFactory daemon(String name) {
        return task -> {
            var thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
