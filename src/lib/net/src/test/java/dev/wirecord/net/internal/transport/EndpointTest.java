package dev.wirecord.net.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetSocketAddress;
import java.util.List;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares address parsing with kafka-clients. Nothing connects. */
class EndpointTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PLAINTEXT://localhost:9092",
                "SASL_SSL://127.0.0.1:1,my-listener.2://[::1]:65535",
                "://localhost:09092",
                " localhost:1 ,\n\tlocalhost:2 ",
                ",localhost:1,, ,localhost:2,",
                "::1:9092",
                "[::1:9092",
                "::ffff:127.0.0.1:9092",
                "PLAINTEXT://:9092",
                "localhost:0"
            })
    void acceptsWhatKafkaAccepts(String text) {
        assertEquals(
                kafka(text),
                Endpoint.parseAll(text).stream()
                        .map(each -> new InetSocketAddress(each.host(), each.port()))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSL://[fe80::1%eth0]:9093", "fe80::1%2:9093", "SSL://my_broker-1.example:9093"})
    void splitsHostAndPortLikeKafka(String text) {
        Endpoint expected = new Endpoint(Utils.getHost(text), Utils.getPort(text));
        assertEquals(expected, Endpoint.parse(" " + text + ","));
        assertEquals(expected, Endpoint.parse(expected.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " , ",
                "9092",
                "localhost",
                "localhost:",
                "localhost:-1",
                "localhost:65536",
                "localhost:99999999999",
                "SSL://localhost",
                "SSL://localhost:1/",
                "a://b://localhost:1",
                "localhost:1 localhost:2",
                "[::1]",
                "::1"
            })
    void rejectsWhatKafkaRejects(String text) {
        assertThrows(ConfigException.class, () -> kafka(text));
        assertEquals(
                "address must be host:port, such as \"localhost:9092\", but was \"" + text + "\"",
                assertThrows(IllegalArgumentException.class, () -> Endpoint.parseAll(text))
                        .getMessage());
    }

    @Test
    void acceptsInternationalNamesAndZoneIds() {
        assertEquals(new Endpoint("bücher", 9092), Endpoint.parse("bücher:+9092"));
        assertEquals(new Endpoint("fe80::1%br+0", 1), Endpoint.parse("[fe80::1%br+0]:1"));
    }

    private static List<InetSocketAddress> kafka(String text) {
        List<?> entries = (List<?>) ConfigDef.parseType("bootstrap.servers", text, ConfigDef.Type.LIST);
        return ClientUtils.parseAndValidateAddresses(
                entries.stream().map(String::valueOf).toList(), ClientDnsLookup.USE_ALL_DNS_IPS);
    }
}
