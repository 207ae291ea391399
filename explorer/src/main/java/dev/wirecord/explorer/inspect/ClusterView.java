package dev.wirecord.explorer.inspect;

import dev.wirecord.type.Uuids;
import java.util.List;
import java.util.UUID;

/** The topic ids and broker addresses that the traffic has revealed so far. */
final class ClusterView {

    private static final int MAX_TOPICS = 50_000;
    private static final int MAX_ADDRESSES = 10_000;
    private static final int MAX_NAME_LENGTH = 255;

    private final LruMap<String, String> topicNames = new LruMap<>(MAX_TOPICS);
    private final LruMap<String, Integer> nodeIds = new LruMap<>(MAX_ADDRESSES);

    void addTopic(String name, UUID id) {
        if (name.length() <= MAX_NAME_LENGTH && (id.getMostSignificantBits() | id.getLeastSignificantBits()) != 0) {
            topicNames.put(Uuids.toBase64(id), name);
        }
    }

    /** Returns the name for a topic id in base64, or else the argument. */
    String resolve(String topic) {
        String name = topicNames.get(topic);
        return name == null ? topic : name;
    }

    /** Notes an advertised address. Host names are not resolved: the capture may come from another network. */
    void addBroker(int nodeId, String host, int port) {
        if (nodeId < 0 || host.length() > MAX_NAME_LENGTH) {
            return;
        }
        String address = BrokerName.advertised(nodeId, host, port).address();
        nodeIds.put(address, nodeId);
        nodeIds.put(BrokerName.expandIpv6(address), nodeId);
        if (host.equals("localhost")) {
            for (String loopback : List.of("127.0.0.1", "[::1]", "[0:0:0:0:0:0:0:1]")) {
                nodeIds.put(loopback + ":" + port, nodeId);
            }
        }
    }

    BrokerName broker(String address) {
        Integer nodeId = nodeIds.get(address);
        return new BrokerName(address, nodeId == null ? -1 : nodeId);
    }
}
