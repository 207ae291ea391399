package dev.wirecord.net.load;

import dev.wirecord.net.KafkaProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;

/** A proxy in a process of its own. */
final class ProxyAlone {

    private ProxyAlone() {}

    /** Runs on the first port, in front of the broker at the second. */
    public static void main(String[] ports) throws InterruptedException {
        try (KafkaProxy proxy = KafkaProxy.builder("127.0.0.1:" + ports[1])
                .address(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(ports[0])))
                .start()) {
            System.out.println(proxy.address());
            new CountDownLatch(1).await();
        }
    }
}
