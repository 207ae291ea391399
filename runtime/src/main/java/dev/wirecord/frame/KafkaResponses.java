package dev.wirecord.frame;

import dev.wirecord.schema.MessageSchema;

/**
 * Recognizes those of Kafka's responses whose truncated frames could be taken for a {@link FailureFrame}. The list is
 * complete, because Kafka's later APIs are flexible or have a top-level error code.
 */
final class KafkaResponses {

    /** The names of the APIs, by API key. */
    private static final String[] NAMES = ("Produce Fetch ListOffsets Metadata LeaderAndIsr StopReplica UpdateMetadata"
                    + " ControlledShutdown OffsetCommit OffsetFetch FindCoordinator JoinGroup Heartbeat LeaveGroup"
                    + " SyncGroup DescribeGroups ListGroups SaslHandshake ApiVersions CreateTopics DeleteTopics"
                    + " DeleteRecords InitProducerId OffsetForLeaderEpoch AddPartitionsToTxn AddOffsetsToTxn EndTxn"
                    + " WriteTxnMarkers TxnOffsetCommit DescribeAcls CreateAcls DeleteAcls DescribeConfigs AlterConfigs"
                    + " AlterReplicaLogDirs DescribeLogDirs SaslAuthenticate CreatePartitions CreateDelegationToken"
                    + " RenewDelegationToken ExpireDelegationToken DescribeDelegationToken DeleteGroups ElectLeaders"
                    + " IncrementalAlterConfigs AlterPartitionReassignments ListPartitionReassignments OffsetDelete"
                    + " DescribeClientQuotas AlterClientQuotas")
            .split(" ");

    private KafkaResponses() {}

    /** Returns whether a response has the API key and the name of one in the list. */
    static boolean contains(MessageSchema response) {
        int apiKey = response.apiKey();
        return apiKey >= 0 && apiKey < NAMES.length && response.name().equals(NAMES[apiKey] + "Response");
    }
}
