package org.example;

import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A plaintext gateway in a JVM of its own, for load tests; every client is the tenant "load". The arguments are its port and
 * the port of broker 1. It prints a line of statistics for each line of input, and ends with its input.
 */
final class GatewayProcess {

    private GatewayProcess() {}

    public static void main(String[] ports) throws IOException {
        InetSocketAddress bootstrap = new InetSocketAddress("127.0.0.1", Integer.parseInt(ports[0]));
        InetSocketAddress broker = new InetSocketAddress("127.0.0.1", Integer.parseInt(ports[1]));
        List<Filter> filters = TenantFilter.of(client -> "load");
        try (Gateway gateway = new Gateway(bootstrap, List.of(new Gateway.Route(0, 1, broker)), null, filters)) {
            System.out.println(gateway.bootstrapServers());
            for (int read = System.in.read(); read >= 0; read = System.in.read()) {
                if (read == '\n') {
                    System.out.println(statistics());
                }
            }
        }
    }

    private static String statistics() throws IOException {
        String resident = residentMemory();
        System.gc();
        long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        return ManagementFactory.getThreadMXBean().getThreadCount() + " threads, " + (heap >> 20)
                + " MiB of live heap, resident memory " + resident;
    }

    private static String residentMemory() throws IOException {
        Path status = Path.of("/proc/self/status");
        return (Files.exists(status) ? Files.readAllLines(status) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith("VmRSS:"))
                        .map(line -> (Long.parseLong(line.replaceAll("\\D", "")) >> 10) + " MiB")
                        .findAny()
                        .orElse("unknown");
    }
}
