package dev.wirecord.net.internal.transport;

import dev.wirecord.net.internal.limits.SafeLogger;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of how many written bytes of each TCP connection the peer has not acknowledged. Java has no API for that, so it
 * comes from Linux's socket tables. On other systems all queues count as empty.
 */
public final class SendQueues {
    private static final Logger LOG = SafeLogger.of(SendQueues.class);
    private static final List<String> TABLES = List.of("/proc/net/tcp", "/proc/net/tcp6");

    private record Connection(SocketAddress local, SocketAddress remote) {}

    private final Map<Connection, Long> sizes = new HashMap<>();

    private SendQueues() {}

    /** Reads the queues of all connections, which takes milliseconds. */
    public static SendQueues read() {
        SendQueues queues = new SendQueues();
        for (String table : TABLES) {
            try (BufferedReader rows = Files.newBufferedReader(Path.of(table))) {
                rows.readLine(); // the header
                for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                    queues.add(row);
                }
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.TRACE, "Cannot read " + table, e);
            }
        }
        return queues;
    }

    /** Parses a row that starts with {@code sl: local:port remote:port st tx_queue:rx_queue}, in hexadecimal. */
    private void add(String row) throws IOException {
        String[] fields = row.strip().split("[ :]+", 8);
        long size = Long.parseLong(fields[6], 16);
        if (size > 0) {
            sizes.put(new Connection(address(fields[1], fields[2]), address(fields[3], fields[4])), size);
        }
    }

    private static InetSocketAddress address(String ip, String port) throws IOException {
        // Each group of four bytes is printed as an integer in the machine's byte order.
        ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(ip));
        ByteBuffer bytes = ByteBuffer.allocate(printed.remaining()).order(ByteOrder.nativeOrder());
        while (printed.hasRemaining()) {
            bytes.putInt(printed.getInt());
        }
        return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), Integer.parseInt(port, 16));
    }

    long size(Socket socket) {
        return sizes.getOrDefault(new Connection(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress()), 0L);
    }
}
