package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.FetchRequest.FetchPartition;
import dev.wirecord.kafka.FetchResponse.*;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.record.Records;
import io.netty.buffer.*;
import java.util.*;
import java.util.concurrent.*;

/** Handles Fetch. Consumers see only committed records. */
final class FetchApi {
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    private final Topics topics;
    private final ScheduledExecutorService loop;
    private final Map<CompletableFuture<Void>, FetchRequest> waiting = new HashMap<>();

    FetchApi(Topics topics, Committer committer, ScheduledExecutorService loop) {
        this.topics = topics;
        this.loop = loop;
        committer.afterEachCommit(() -> Map.copyOf(waiting).forEach(this::completeIfReady));
    }

    /** Waits for minBytes, an error or maxWaitMs. The response's session id of 0 declines a fetch session. */
    CompletionStage<FetchResponse> fetch(FetchRequest request, FilterContext context) {
        var ready = new CompletableFuture<Void>();
        var timer = loop.schedule(() -> ready.complete(null), request.maxWaitMs(), TimeUnit.MILLISECONDS);
        waiting.put(ready, request);
        completeIfReady(ready, request);
        return ready.thenApply(done -> {
            waiting.remove(ready);
            timer.cancel(false);
            return new Reader(request.maxBytes(), context).read(request);
        });
    }

    private void completeIfReady(CompletableFuture<Void> ready, FetchRequest request) {
        long bytes = 0;
        try {
            for (var topic : request.topics()) {
                for (FetchPartition query : topic.partitions()) {
                    var entries = log(topic.topic(), query)
                            .entriesFrom(query.fetchOffset())
                            .iterator();
                    while (bytes < request.minBytes() && entries.hasNext()) {
                        bytes += entries.next().size();
                    }
                }
            }
        } catch (ApiException e) {
            bytes = Long.MAX_VALUE;
        }
        if (bytes >= request.minBytes()) {
            ready.complete(null);
        }
    }

    private Log log(String topic, FetchPartition query) throws ApiException {
        Log log = topics.partition(topic, query.partition()).log();
        if (query.fetchOffset() < 0 || query.fetchOffset() > log.highWatermark()) {
            throw new ApiException(KafkaError.OFFSET_OUT_OF_RANGE, "the offset is not in the log");
        }
        return log;
    }

    /** Reads the partitions of one response within its size limit. */
    private final class Reader {
        private final int maxBytes;
        private final FilterContext context;
        private int bytes;

        Reader(int maxBytes, FilterContext context) {
            this.maxBytes = Math.min(maxBytes, MAX_RESPONSE_BYTES);
            this.context = context;
        }

        FetchResponse read(FetchRequest request) {
            var responses = map(request.topics(), topic -> {
                var partitions = map(topic.partitions(), query -> read(topic.topic(), query));
                return FetchableTopicResponse.builder()
                        .topic(topic.topic())
                        .partitions(partitions)
                        .build();
            });
            return FetchResponse.builder().responses(responses).build();
        }

        private PartitionData read(String topic, FetchPartition query) {
            var result = PartitionData.builder().partitionIndex(query.partition());
            try {
                Log log = log(topic, query);
                result.highWatermark(log.highWatermark()).lastStableOffset(log.highWatermark());
                result.logStartOffset(0).records(read(log, query));
            } catch (ApiException e) {
                result.errorCode(e.code).highWatermark(-1).records(Records.EMPTY);
            }
            return result.build();
        }

        private Records read(Log log, FetchPartition query) {
            var entries = log.entriesFrom(query.fetchOffset());
            int size = 0;
            for (Log.Entry entry : entries) {
                // The response's first batch may exceed both limits, or its consumer would be stuck.
                long added = entry.size();
                if (bytes > 0 && (bytes + added > maxBytes || size + added > query.partitionMaxBytes())) {
                    break;
                }
                size += entry.size();
                bytes += entry.size();
            }
            if (size == 0) {
                return Records.EMPTY;
            }
            // Netty sends direct memory without a copy, so the buffer is in use until the response is written.
            ByteBuf buffer = PooledByteBufAllocator.DEFAULT.directBuffer(size);
            context.afterResponse(buffer::release);
            return Records.viewOf(log.read(entries.iterator().next().position(), buffer.nioBuffer(0, size)));
        }
    }
}
