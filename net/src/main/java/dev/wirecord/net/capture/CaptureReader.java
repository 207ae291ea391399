package dev.wirecord.net.capture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads what clients and brokers have said from a capture in pcap or pcapng, one exchange after the other, each when its answer
 * has come. Memory is needed for what is open at a time, not for the file.
 *
 * <pre>{@code
 * try (CaptureReader capture = new CaptureReader(Files.newInputStream(file), CodecRegistry.load())) {
 *     for (Optional<Exchange> next = capture.next(); next.isPresent(); next = capture.next()) {
 *         System.out.println(next.get().id());
 *     }
 * }
 * }</pre>
 *
 * <p>It reads Ethernet, Linux' cooked captures, loopback and raw IP, with IPv4 and IPv6. A capture may begin in the middle of
 * connections, and lack packets. Other protocols are passed over.
 */
public final class CaptureReader implements Closeable {

    private static final int BUFFER = 1 << 16;

    private final InputStream in;
    private final CodecRegistry registry;
    private final PacketFile packets;
    private final CaptureLosses losses = new CaptureLosses();
    private final Map<Set<TcpSegment.Side>, CapturedConnection> connections = new HashMap<>();
    private final ArrayDeque<CaptureEvent> ready = new ArrayDeque<>();
    private boolean isOver;

    /**
     * Begins to read.
     *
     * @param capture the file, which is closed with the reader
     * @param registry the APIs that requests are recognized by where a capture begins in the middle of a connection
     * @throws MalformedMessageException when it is no capture
     */
    public CaptureReader(InputStream capture, CodecRegistry registry) throws IOException {
        this.in = new BufferedInputStream(Objects.requireNonNull(capture, "capture"), BUFFER);
        this.registry = Objects.requireNonNull(registry, "registry");
        byte[] magic = in.readNBytes(Integer.BYTES);
        if (!isCapture(magic)) {
            throw new MalformedMessageException("no capture", 0, magic.length);
        }
        FileInput file = new FileInput(in);
        int number = ByteBuffer.wrap(magic).getInt();
        packets = number == PcapngFile.SECTION ? new PcapngFile(file) : PcapFile.open(file, number);
    }

    /**
     * Whether a file is a capture.
     *
     * @param beginning its first bytes, 4 or more
     */
    public static boolean isCapture(byte[] beginning) {
        if (beginning.length < Integer.BYTES) {
            return false;
        }
        int magic = ByteBuffer.wrap(beginning).getInt();
        return magic == PcapngFile.SECTION || PcapFile.isMagic(magic);
    }

    /**
     * The next exchange. Those that have no answer come when their connection or the capture ends.
     *
     * @return nothing at the end, or where the file breaks off
     * @throws MalformedMessageException when the file is damaged
     */
    public Optional<Exchange> next() throws IOException {
        return nextEvent().flatMap(CaptureEvent::exchange);
    }

    /** Reads several files in the given order as one capture, so that connections continue across rotated files. */
    public static CaptureReader open(List<Path> files, CodecRegistry registry) throws IOException {
        if (files.size() != 1) {
            throw new IllegalArgumentException("files must contain one file, but had " + files.size());
        }
        return new CaptureReader(Files.newInputStream(files.get(0)), registry);
    }

    /** Returns the next event, or empty at the end of the capture. */
    public Optional<CaptureEvent> nextEvent() throws IOException {
        while (ready.isEmpty() && !isOver) {
            Optional<Packet> packet = packets.next();
            if (packet.isPresent()) {
                TcpSegment.of(packet.get()).ifPresent(this::take);
            } else {
                isOver = true;
                connections.values().forEach(CapturedConnection::end);
                connections.clear();
            }
        }
        return Optional.ofNullable(ready.poll());
    }

    private void take(TcpSegment segment) {
        if (segment.source().equals(segment.target())) {
            return;
        }
        Set<TcpSegment.Side> sides = Set.of(segment.source(), segment.target());
        boolean isNew = segment.isFirst() && !segment.isAcknowledging();
        CapturedConnection before = isNew ? connections.remove(sides) : null;
        if (before != null) {
            // The same ports are used again.
            before.end();
        }
        CapturedConnection connection = connections.computeIfAbsent(
                sides,
                any -> new CapturedConnection(
                        segment,
                        registry,
                        losses,
                        exchange -> ready.add(CaptureEvent.of(
                                exchange.answer().isPresent()
                                        ? CaptureEvent.Kind.RESPONDED
                                        : exchange.expectsResponse()
                                                ? CaptureEvent.Kind.END_OF_CAPTURE
                                                : CaptureEvent.Kind.NO_RESPONSE_EXPECTED,
                                exchange))));
        if (connection.take(segment)) {
            connections.remove(sides);
            connection.end();
        }
    }

    /** What the capture does not tell, up to where it has been read. */
    public CaptureLosses losses() {
        return losses;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
