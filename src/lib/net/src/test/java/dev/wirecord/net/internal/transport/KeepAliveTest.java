package dev.wirecord.net.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class KeepAliveTest {

    @Test
    void lowersTheDefaultIdleTime() throws IOException {
        assertEquals(List.of(110, 75, 60), settings(new Socket(), 7200));
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 300, 10_000})
    void keepsAConfiguredIdleTime(int seconds) throws IOException {
        assertEquals(List.of(9, 1, seconds), settings(new Socket(), seconds));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TCP_KEEPCOUNT", "TCP_KEEPINTERVAL", "TCP_KEEPIDLE"})
    void changesNothingIfAnOptionIsMissing(String missing) throws IOException {
        Socket socket = new Socket() {
            @Override
            public Set<SocketOption<?>> supportedOptions() {
                return super.supportedOptions().stream()
                        .filter(option -> !option.name().equals(missing))
                        .collect(Collectors.toSet());
            }
        };
        assertEquals(List.of(9, 1, 7200), settings(socket, 7200));
    }

    @ParameterizedTest
    @CsvSource({"TCP_KEEPCOUNT, 9, 1", "TCP_KEEPINTERVAL, 110, 1", "TCP_KEEPIDLE, 110, 75"})
    void stopsAtTheFirstRejectedOption(String rejected, int probes, int interval) throws IOException {
        Socket socket = new Socket() {
            @Override
            public <T> Socket setOption(SocketOption<T> option, T value) throws IOException {
                if (isConnected() && option.name().equals(rejected)) {
                    throw new SocketException("injected by the test");
                }
                return super.setOption(option, value);
            }
        };
        assertEquals(List.of(probes, interval, 7200), settings(socket, 7200));
    }

    /** Returns a transport's probe count, interval and idle time, if the system's are 9, 1 and the given one. */
    private static List<Integer> settings(Socket socket, int idleSeconds) throws IOException {
        try (socket;
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 9);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, idleSeconds);
            socket.connect(server.getLocalSocketAddress());
            ListenerConfig.LOCAL.wrap(socket);

            assertTrue(socket.getKeepAlive());
            return List.of(
                    socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT),
                    socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                    socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
        }
    }
}
