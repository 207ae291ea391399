package dev.wirecord.conversation;

/**
 * The API keys of Kafka 4.4, named after their messages: {@code LIST_OFFSETS} is the key of {@code ListOffsetsRequest}
 * and {@code ListOffsetsResponse}.
 */
public final class ApiKeys {

    public static final int PRODUCE = 0;
    public static final int FETCH = 1;
    public static final int LIST_OFFSETS = 2;
    public static final int METADATA = 3;
    public static final int OFFSET_COMMIT = 8;
    public static final int OFFSET_FETCH = 9;
    public static final int FIND_COORDINATOR = 10;
    public static final int JOIN_GROUP = 11;
    public static final int HEARTBEAT = 12;
    public static final int LEAVE_GROUP = 13;
    public static final int SYNC_GROUP = 14;
    public static final int DESCRIBE_GROUPS = 15;
    public static final int LIST_GROUPS = 16;
    public static final int SASL_HANDSHAKE = 17;
    public static final int API_VERSIONS = 18;
    public static final int CREATE_TOPICS = 19;
    public static final int DELETE_TOPICS = 20;
    public static final int DELETE_RECORDS = 21;
    public static final int INIT_PRODUCER_ID = 22;
    public static final int OFFSET_FOR_LEADER_EPOCH = 23;
    public static final int ADD_PARTITIONS_TO_TXN = 24;
    public static final int ADD_OFFSETS_TO_TXN = 25;
    public static final int END_TXN = 26;
    public static final int WRITE_TXN_MARKERS = 27;
    public static final int TXN_OFFSET_COMMIT = 28;
    public static final int DESCRIBE_ACLS = 29;
    public static final int CREATE_ACLS = 30;
    public static final int DELETE_ACLS = 31;
    public static final int DESCRIBE_CONFIGS = 32;
    public static final int ALTER_CONFIGS = 33;
    public static final int ALTER_REPLICA_LOG_DIRS = 34;
    public static final int DESCRIBE_LOG_DIRS = 35;
    public static final int SASL_AUTHENTICATE = 36;
    public static final int CREATE_PARTITIONS = 37;
    public static final int CREATE_DELEGATION_TOKEN = 38;
    public static final int RENEW_DELEGATION_TOKEN = 39;
    public static final int EXPIRE_DELEGATION_TOKEN = 40;
    public static final int DESCRIBE_DELEGATION_TOKEN = 41;
    public static final int DELETE_GROUPS = 42;
    public static final int ELECT_LEADERS = 43;
    public static final int INCREMENTAL_ALTER_CONFIGS = 44;
    public static final int ALTER_PARTITION_REASSIGNMENTS = 45;
    public static final int LIST_PARTITION_REASSIGNMENTS = 46;
    public static final int OFFSET_DELETE = 47;
    public static final int DESCRIBE_CLIENT_QUOTAS = 48;
    public static final int ALTER_CLIENT_QUOTAS = 49;
    public static final int DESCRIBE_USER_SCRAM_CREDENTIALS = 50;
    public static final int ALTER_USER_SCRAM_CREDENTIALS = 51;
    public static final int VOTE = 52;
    public static final int BEGIN_QUORUM_EPOCH = 53;
    public static final int END_QUORUM_EPOCH = 54;
    public static final int DESCRIBE_QUORUM = 55;
    public static final int ALTER_PARTITION = 56;
    public static final int UPDATE_FEATURES = 57;
    public static final int ENVELOPE = 58;
    public static final int FETCH_SNAPSHOT = 59;
    public static final int DESCRIBE_CLUSTER = 60;
    public static final int DESCRIBE_PRODUCERS = 61;
    public static final int BROKER_REGISTRATION = 62;
    public static final int BROKER_HEARTBEAT = 63;
    public static final int UNREGISTER_BROKER = 64;
    public static final int DESCRIBE_TRANSACTIONS = 65;
    public static final int LIST_TRANSACTIONS = 66;
    public static final int ALLOCATE_PRODUCER_IDS = 67;
    public static final int CONSUMER_GROUP_HEARTBEAT = 68;
    public static final int CONSUMER_GROUP_DESCRIBE = 69;
    public static final int CONTROLLER_REGISTRATION = 70;
    public static final int GET_TELEMETRY_SUBSCRIPTIONS = 71;
    public static final int PUSH_TELEMETRY = 72;
    public static final int ASSIGN_REPLICAS_TO_DIRS = 73;
    public static final int LIST_CONFIG_RESOURCES = 74;
    public static final int DESCRIBE_TOPIC_PARTITIONS = 75;
    public static final int SHARE_GROUP_HEARTBEAT = 76;
    public static final int SHARE_GROUP_DESCRIBE = 77;
    public static final int SHARE_FETCH = 78;
    public static final int SHARE_ACKNOWLEDGE = 79;
    public static final int ADD_RAFT_VOTER = 80;
    public static final int REMOVE_RAFT_VOTER = 81;
    public static final int UPDATE_RAFT_VOTER = 82;
    public static final int INITIALIZE_SHARE_GROUP_STATE = 83;
    public static final int READ_SHARE_GROUP_STATE = 84;
    public static final int WRITE_SHARE_GROUP_STATE = 85;
    public static final int DELETE_SHARE_GROUP_STATE = 86;
    public static final int READ_SHARE_GROUP_STATE_SUMMARY = 87;
    public static final int STREAMS_GROUP_HEARTBEAT = 88;
    public static final int STREAMS_GROUP_DESCRIBE = 89;
    public static final int DESCRIBE_SHARE_GROUP_OFFSETS = 90;
    public static final int ALTER_SHARE_GROUP_OFFSETS = 91;
    public static final int DELETE_SHARE_GROUP_OFFSETS = 92;
    public static final int STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE = 93;
    public static final int UNREGISTER_CONTROLLER = 94;

    private ApiKeys() {}
}
