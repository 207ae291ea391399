package dev.wirecord.net.load;

import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaProxyBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.rule.RequestContext;
import dev.wirecord.record.Record;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;

/** A proxy in a process of its own. */
final class ProxyAlone {

    private ProxyAlone() {}

    /** Runs on the first port, in front of the broker at the second. A third argument adds a record filter. */
    public static void main(String[] ports) throws InterruptedException {
        KafkaProxyBuilder builder = KafkaProxy.builder("127.0.0.1:" + ports[1])
                .address(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(ports[0])));
        if (ports.length > 2) {
            builder.filter(Filter.records(topic -> true, ProxyAlone::change, ProxyAlone::change));
        }
        try (KafkaProxy proxy = builder.start()) {
            System.out.println(proxy.address());
            new CountDownLatch(1).await();
        }
    }

    /** Changes one bit of a copy, so that the filter rebuilds every batch and the mapper itself costs almost nothing. */
    private static Record change(String topic, Record record, RequestContext context) {
        ByteBuffer value =
                ByteBuffer.allocate(record.valueLength()).put(record.value()).flip();
        return record.withValue(value.put(0, (byte) (value.get(0) ^ 1)));
    }
}
