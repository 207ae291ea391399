package dev.wirecord.net.mock.transaction;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AddOffsetsToTxnRequest;
import dev.wirecord.kafka.AddOffsetsToTxnResponse;
import dev.wirecord.kafka.AddOffsetsToTxnResponseBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnRequest;
import dev.wirecord.kafka.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import dev.wirecord.kafka.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import dev.wirecord.kafka.AddPartitionsToTxnRequest_AddPartitionsToTxnTransactionBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnResponse;
import dev.wirecord.kafka.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import dev.wirecord.kafka.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import dev.wirecord.kafka.AddPartitionsToTxnResponseBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnResponse_AddPartitionsToTxnPartitionResultBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnResponse_AddPartitionsToTxnResultBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnResponse_AddPartitionsToTxnTopicResultBuilder;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.EndTxnResponse;
import dev.wirecord.kafka.EndTxnResponseBuilder;
import dev.wirecord.kafka.InitProducerIdRequest;
import dev.wirecord.kafka.InitProducerIdResponse;
import dev.wirecord.kafka.InitProducerIdResponseBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.VersionedErrors;
import dev.wirecord.net.mock.config.StaticConfig;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;

/** Assigns ids to idempotent producers, and begins and ends transactions. */
public final class TransactionCoordinator implements ApiHandler {

    private static final int FIRST_THAT_BUMPS_EPOCHS = 5;
    private static final int FIRST_WITH_MANY = 4;
    private static final int FIRST_WITH_PRODUCER_FENCED = 2;
    private static final int FIRST_INIT_WITH_PRODUCER_FENCED = 4;

    private final Cluster cluster;
    private final Topics topics;
    private final Transactions transactions;
    private final int maxTimeoutMs;

    /** Creates the coordinator for a cluster. */
    public TransactionCoordinator(Cluster cluster, Topics topics, Transactions transactions, StaticConfig config) {
        this.maxTimeoutMs = config.intValue("transaction.max.timeout.ms");
        this.cluster = cluster;
        this.topics = topics;
        this.transactions = transactions;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(InitProducerIdRequest.class, this::init)
                .register(AddPartitionsToTxnRequest.class, this::addPartitions)
                .register(AddOffsetsToTxnRequest.class, this::addOffsets)
                .register(EndTxnRequest.class, this::end);
    }

    @Override
    public void reset() {
        transactions.clear();
    }

    private KafkaError check(MockRequestContext context, String transactionalId) {
        if (transactionalId.isEmpty()) {
            return KafkaError.INVALID_REQUEST;
        }
        return cluster.isCoordinator(context.broker(), Coordination.TRANSACTION, transactionalId)
                ? KafkaError.NONE
                : KafkaError.NOT_COORDINATOR;
    }

    private InitProducerIdResponse init(InitProducerIdRequest request, MockRequestContext context) {
        String id = request.transactionalId();
        if ((request.producerId() == -1) != (request.producerEpoch() == -1)) {
            return initFailure(KafkaError.INVALID_REQUEST, context);
        }
        if (id == null) {
            return new InitProducerIdResponseBuilder()
                    .producerId(transactions.newProducerId())
                    .build();
        }
        KafkaError error = check(context, id);
        if (error == KafkaError.NONE) {
            error = checkConfigs(request);
        }
        if (error == KafkaError.NONE) {
            error = transactions.canWrite(id)
                    ? initTransactional(transactions.findOrCreate(id), request)
                    : KafkaError.COORDINATOR_NOT_AVAILABLE;
        }
        if (error != KafkaError.NONE) {
            return initFailure(error, context);
        }
        Transaction transaction = transactions.findOrCreate(id);
        return new InitProducerIdResponseBuilder()
                .producerId(transaction.producerId())
                .producerEpoch(transaction.epoch())
                .build();
    }

    private static InitProducerIdResponse initFailure(KafkaError error, MockRequestContext context) {
        return new InitProducerIdResponseBuilder()
                .errorCode(VersionedErrors.ofCoordinator(error, context.version() >= FIRST_INIT_WITH_PRODUCER_FENCED)
                        .code())
                .producerEpoch((short) -1)
                .build();
    }

    private static short code(KafkaError error, MockRequestContext context) {
        return VersionedErrors.ofCoordinator(error, context.version() >= FIRST_WITH_PRODUCER_FENCED)
                .code();
    }

    private KafkaError checkConfigs(InitProducerIdRequest request) {
        if (request.transactionTimeoutMs() <= 0 || request.transactionTimeoutMs() > maxTimeoutMs) {
            return KafkaError.INVALID_TRANSACTION_TIMEOUT;
        }
        if (request.enable2Pc()) {
            return KafkaError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return request.keepPreparedTxn() ? KafkaError.UNSUPPORTED_VERSION : KafkaError.NONE;
    }

    private KafkaError initTransactional(Transaction transaction, InitProducerIdRequest request) {
        if (transaction.isPreparing()) {
            return KafkaError.CONCURRENT_TRANSACTIONS;
        }
        if (transaction.state() != Transaction.State.ONGOING) {
            return transaction.init(request.producerId(), request.producerEpoch(), request.transactionTimeoutMs());
        }
        if (request.producerId() != -1 && request.producerId() != transaction.producerId()) {
            return KafkaError.PRODUCER_FENCED;
        }
        transactions.end(transaction, false, true);
        return KafkaError.CONCURRENT_TRANSACTIONS;
    }

    private AddPartitionsToTxnResponse addPartitions(AddPartitionsToTxnRequest request, MockRequestContext context) {
        if (context.version() >= FIRST_WITH_MANY) {
            return new AddPartitionsToTxnResponseBuilder()
                    .resultsByTransaction(request.transactions().stream()
                            .map(transaction -> new AddPartitionsToTxnResponse_AddPartitionsToTxnResultBuilder()
                                    .transactionalId(transaction.transactionalId())
                                    .topicResults(add(transaction, context))
                                    .build())
                            .toList())
                    .build();
        }
        AddPartitionsToTxnTransaction only = new AddPartitionsToTxnRequest_AddPartitionsToTxnTransactionBuilder()
                .transactionalId(request.v3AndBelowTransactionalId())
                .producerId(request.v3AndBelowProducerId())
                .producerEpoch(request.v3AndBelowProducerEpoch())
                .topics(request.v3AndBelowTopics())
                .build();
        return new AddPartitionsToTxnResponseBuilder()
                .resultsByTopicV3AndBelow(add(only, context))
                .build();
    }

    private List<AddPartitionsToTxnTopicResult> add(
            AddPartitionsToTxnTransaction requested, MockRequestContext context) {
        boolean allExist = requested.topics().stream()
                .allMatch(topic -> topic.partitions().stream().allMatch(partition -> exists(topic.name(), partition)));
        KafkaError error = check(context, requested.transactionalId());
        return requested.topics().stream()
                .map(topic -> new AddPartitionsToTxnResponse_AddPartitionsToTxnTopicResultBuilder()
                        .name(topic.name())
                        .resultsByPartition(topic.partitions().stream()
                                .map(partition -> add(requested, topic, partition, error, allExist, context))
                                .toList())
                        .build())
                .toList();
    }

    private boolean exists(String topic, int partition) {
        return topics.find(topic).flatMap(found -> found.partition(partition)).isPresent();
    }

    private AddPartitionsToTxnPartitionResult add(
            AddPartitionsToTxnTransaction requested,
            AddPartitionsToTxnTopic topic,
            int partition,
            KafkaError general,
            boolean allExist,
            MockRequestContext context) {
        KafkaError error = general;
        if (error == KafkaError.NONE && !allExist) {
            error = exists(topic.name(), partition)
                    ? KafkaError.OPERATION_NOT_ATTEMPTED
                    : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (error == KafkaError.NONE) {
            error = transactions.admit(
                    requested.transactionalId(),
                    requested.producerId(),
                    requested.producerEpoch(),
                    topic.name(),
                    partition,
                    !requested.verifyOnly());
        }
        return new AddPartitionsToTxnResponse_AddPartitionsToTxnPartitionResultBuilder()
                .partitionIndex(partition)
                .partitionErrorCode(code(error, context))
                .build();
    }

    private AddOffsetsToTxnResponse addOffsets(AddOffsetsToTxnRequest request, MockRequestContext context) {
        KafkaError error = check(context, request.transactionalId());
        if (error == KafkaError.NONE) {
            error = transactions.admit(
                    request.transactionalId(), request.producerId(), request.producerEpoch(), request.groupId(), true);
        }
        return new AddOffsetsToTxnResponseBuilder()
                .errorCode(code(error, context))
                .build();
    }

    private EndTxnResponse end(EndTxnRequest request, MockRequestContext context) {
        KafkaError error = check(context, request.transactionalId());
        if (error != KafkaError.NONE) {
            return new EndTxnResponseBuilder().errorCode(error.code()).build();
        }

        return transactions
                .find(request.transactionalId())
                .map(transaction -> end(transaction, request, context))
                .orElseGet(() -> new EndTxnResponseBuilder()
                        .errorCode(KafkaError.INVALID_PRODUCER_ID_MAPPING.code())
                        .build());
    }

    private EndTxnResponse end(Transaction transaction, EndTxnRequest request, MockRequestContext context) {
        boolean bumpsEpochs = context.version() >= FIRST_THAT_BUMPS_EPOCHS;
        Transaction.Ending ending =
                transaction.ending(request.producerId(), request.producerEpoch(), request.committed(), bumpsEpochs);
        if (ending.error() == KafkaError.NONE && transaction.isPreparing()) {
            ending = new Transaction.Ending(KafkaError.CONCURRENT_TRANSACTIONS);
        }
        if (ending.isDue() && !transactions.canWrite(request.transactionalId())) {
            ending = new Transaction.Ending(KafkaError.COORDINATOR_NOT_AVAILABLE);
        }
        if (ending.isDue()) {
            transactions.end(transaction, request.committed(), bumpsEpochs);
        }
        EndTxnResponseBuilder response = new EndTxnResponseBuilder().errorCode(code(ending.error(), context));
        if (ending.error() == KafkaError.NONE) {
            response.producerId(transaction.producerId()).producerEpoch(transaction.epoch());
        }
        return response.build();
    }
}
