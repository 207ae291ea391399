package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.TestFrames.concat;
import static dev.wirecord.net.capture.TestFrames.heartbeat;
import static dev.wirecord.net.capture.TestFrames.heartbeatResponse;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Scripts a TCP connection from 192.0.2.1 to 192.0.2.2, with correct sequence and acknowledgment numbers. Times are milliseconds. */
final class TcpScript {

    static final int CLIENT = 0;
    static final int BROKER = 1;
    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int ACK = 16;
    static final Instant START = Instant.ofEpochSecond(1_700_000_000);

    /** An IPv4 packet, of whose TCP payload {@code captured} bytes are in the capture. {@code offset} counts payload bytes. */
    record Sent(int port, int side, long millis, long offset, int length, int captured, ByteBuffer ip) {

        Sent truncate(int bytes) {
            return new Sent(port, side, millis, offset, length, Math.min(bytes, captured), ip);
        }

        Sent at(long time) {
            return new Sent(port, side, time, offset, length, captured, ip);
        }
    }

    final List<Sent> packets = new ArrayList<>();
    final int[] sequence;
    final long[] offsets = new long[2];
    private final int[] ports;
    private byte[] options = {};

    TcpScript() {
        this(40000, 9092, 1000, 5000);
    }

    TcpScript(int clientPort, int brokerPort, int clientSequence, int brokerSequence) {
        ports = new int[] {clientPort, brokerPort};
        sequence = new int[] {clientSequence, brokerSequence};
    }

    /** Adds a TCP option to the following packets, as real stacks do. */
    TcpScript withOptions() {
        options = TestFrames.hex("020405b4");
        return this;
    }

    TcpScript connect(long millis) {
        return flags(CLIENT, millis, SYN).flags(BROKER, millis, SYN | ACK).flags(CLIENT, millis, ACK);
    }

    TcpScript flags(int side, long millis, int flags) {
        return add(side, millis, flags, new byte[0]);
    }

    TcpScript send(int side, long millis, byte[] payload) {
        return add(side, millis, ACK, payload);
    }

    TcpScript send(int side, long millis, byte[] payload, int segmentBytes) {
        for (int at = 0; at < payload.length; at += segmentBytes) {
            send(side, millis, Arrays.copyOfRange(payload, at, Math.min(at + segmentBytes, payload.length)));
        }
        return this;
    }

    /** Removes the last packet from the capture. */
    TcpScript lost() {
        packets.remove(packets.size() - 1);
        return this;
    }

    /** Sends heartbeat n at n times 3 seconds, and its response 2 ms later. */
    TcpScript heartbeats(int first, int last) {
        for (int n = first; n <= last; n++) {
            send(CLIENT, n * 3000L, heartbeat(n)).send(BROKER, n * 3000L + 2, heartbeatResponse(n));
        }
        return this;
    }

    private TcpScript add(int side, long millis, int flags, byte[] payload) {
        byte[] tcp = ByteBuffer.allocate(20 + options.length + payload.length)
                .putShort((short) ports[side])
                .putShort((short) ports[1 - side])
                .putInt(sequence[side])
                .putInt((flags & ACK) == 0 ? 0 : sequence[1 - side])
                .put((byte) (0x50 + 4 * options.length))
                .put((byte) flags)
                .putShort((short) 65535)
                .putInt(0)
                .put(options)
                .put(payload)
                .array();
        ByteBuffer ip = ByteBuffer.wrap(ipv4(6, 1 + side, 2 - side, tcp));
        packets.add(new Sent(ports[CLIENT], side, millis, offsets[side], payload.length, payload.length, ip));
        sequence[side] += payload.length + ((flags & (SYN | FIN)) == 0 ? 0 : 1);
        offsets[side] += payload.length;
        return this;
    }

    static byte[] ipv4(int protocol, int from, int to, byte[] payload) {
        return ByteBuffer.allocate(20 + payload.length)
                .putShort((short) 0x4500)
                .putShort((short) (20 + payload.length))
                .putInt(0x4000)
                .put((byte) 64)
                .put((byte) protocol)
                .putShort((short) 0)
                .putInt(0xc0000200 + from)
                .putInt(0xc0000200 + to)
                .put(payload)
                .array();
    }

    byte[] pcap() {
        return pcap(packets);
    }

    static byte[] pcap(List<Sent> packets) {
        return pcap(packets, 101, ip -> ip);
    }

    /** Writes a big-endian pcap file, with each IP packet wrapped in the headers of a link. */
    static byte[] pcap(List<Sent> packets, int linkType, UnaryOperator<byte[]> link) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(
                concat(TestFrames.hex("a1b2c3d4 00020004 00000000 00000000 00040000"), TestFrames.int32(linkType)));
        for (Sent packet : packets) {
            byte[] bytes = link.apply(packet.ip().array().clone());
            int captured = bytes.length - (packet.length() - packet.captured());
            Instant time = START.plusMillis(packet.millis());
            file.writeBytes(ByteBuffer.allocate(16)
                    .putInt((int) time.getEpochSecond())
                    .putInt(time.getNano() / 1000)
                    .putInt(captured)
                    .putInt(bytes.length)
                    .array());
            file.write(bytes, 0, captured);
        }
        return file.toByteArray();
    }
}
