package dev.wirecord.net.mock.transaction;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeTransactionsRequest;
import dev.wirecord.kafka.DescribeTransactionsResponse;
import dev.wirecord.kafka.DescribeTransactionsResponse.TopicData;
import dev.wirecord.kafka.DescribeTransactionsResponse.TransactionState;
import dev.wirecord.kafka.DescribeTransactionsResponseBuilder;
import dev.wirecord.kafka.DescribeTransactionsResponse_TopicDataBuilder;
import dev.wirecord.kafka.DescribeTransactionsResponse_TransactionStateBuilder;
import dev.wirecord.kafka.ListTransactionsRequest;
import dev.wirecord.kafka.ListTransactionsResponse;
import dev.wirecord.kafka.ListTransactionsResponseBuilder;
import dev.wirecord.kafka.ListTransactionsResponse_TransactionStateBuilder;
import dev.wirecord.net.internal.re2j.Pattern;
import dev.wirecord.net.internal.re2j.PatternSyntaxException;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists and describes transactions (KIP-664). */
public final class TransactionListing implements ApiHandler {

    private static final Set<String> STATES = Set.of(
            "Empty",
            "Ongoing",
            "PrepareCommit",
            "PrepareAbort",
            "CompleteCommit",
            "CompleteAbort",
            "Dead",
            "PrepareEpochFence");

    private final Cluster cluster;
    private final Clock clock;
    private final Transactions transactions;

    /** Creates the handler for a cluster. */
    public TransactionListing(Cluster cluster, Clock clock, Transactions transactions) {
        this.cluster = cluster;
        this.clock = clock;
        this.transactions = transactions;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeTransactionsRequest.class, this::describe)
                .register(ListTransactionsRequest.class, this::list);
    }

    @Override
    public void reset() {}

    private DescribeTransactionsResponse describe(DescribeTransactionsRequest request, MockRequestContext context) {
        return new DescribeTransactionsResponseBuilder()
                .transactionStates(request.transactionalIds().stream()
                        .map(id -> describe(id, context))
                        .toList())
                .build();
    }

    private TransactionState describe(String id, MockRequestContext context) {
        DescribeTransactionsResponse_TransactionStateBuilder state =
                new DescribeTransactionsResponse_TransactionStateBuilder().transactionalId(id);
        if (id.isEmpty()) {
            return state.errorCode(KafkaError.INVALID_REQUEST.code()).build();
        }
        if (!cluster.isCoordinator(context.broker(), Coordination.TRANSACTION, id)) {
            return state.errorCode(KafkaError.NOT_COORDINATOR.code()).build();
        }
        return transactions
                .find(id)
                .map(transaction -> state.transactionState(transaction.state().kafkaName())
                        .transactionTimeoutMs(transaction.timeoutMs())
                        .transactionStartTimeMs(transaction.startTime())
                        .producerId(transaction.producerId())
                        .producerEpoch(transaction.epoch())
                        .topics(topics(transaction)))
                .orElseGet(() -> state.errorCode(KafkaError.TRANSACTIONAL_ID_NOT_FOUND.code()))
                .build();
    }

    private static List<TopicData> topics(Transaction transaction) {
        Map<String, List<Integer>> partitions = transaction.parts().stream()
                .collect(Collectors.groupingBy(
                        Transaction.Part::topic,
                        TreeMap::new,
                        Collectors.mapping(Transaction.Part::partition, Collectors.toList())));
        return partitions.entrySet().stream()
                .map(topic -> new DescribeTransactionsResponse_TopicDataBuilder()
                        .topic(topic.getKey())
                        .partitions(topic.getValue())
                        .build())
                .toList();
    }

    private ListTransactionsResponse list(ListTransactionsRequest request, MockRequestContext context) {
        Optional<Pattern> ids = Optional.ofNullable(request.transactionalIdPattern())
                .filter(pattern -> !pattern.isEmpty())
                .map(TransactionListing::compile);
        return new ListTransactionsResponseBuilder()
                .unknownStateFilters(request.stateFilters().stream()
                        .filter(state -> !STATES.contains(state))
                        .distinct()
                        .toList())
                .transactionStates(transactions.ids().stream()
                        .filter(id -> ids.map(pattern -> pattern.matcher(id).matches())
                                .orElse(true))
                        .filter(id -> cluster.isCoordinator(context.broker(), Coordination.TRANSACTION, id))
                        .flatMap(id -> transactions
                                .find(id)
                                .filter(transaction -> isWanted(transaction, request))
                                .map(transaction -> new ListTransactionsResponse_TransactionStateBuilder()
                                        .transactionalId(id)
                                        .producerId(transaction.producerId())
                                        .transactionState(transaction.state().kafkaName())
                                        .build())
                                .stream())
                        .toList())
                .build();
    }

    private static Pattern compile(String regex) {
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new ApiErrorException(KafkaError.INVALID_REGULAR_EXPRESSION, e.getDescription());
        }
    }

    private boolean isWanted(Transaction transaction, ListTransactionsRequest request) {
        boolean isLongEnough = request.durationFilter() < 0
                || (transaction.state() == Transaction.State.ONGOING
                        && clock.millis() - transaction.startTime() > request.durationFilter());
        return isLongEnough
                && (request.stateFilters().isEmpty()
                        || request.stateFilters().contains(transaction.state().kafkaName()))
                && (request.producerIdFilters().isEmpty()
                        || request.producerIdFilters().contains(transaction.producerId()));
    }
}
