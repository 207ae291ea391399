package org.example.tickets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.serde.WirecordSerde;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Passes events between an original and its copy with the type header, and serves overlapping Produce requests. */
public final class Tickets {

    private static final String HEADER = "wirecord.value.type";

    private Tickets() {}

    public static void main(String[] args) throws Exception {
        copyEvents();
        overlapRequests();
    }

    private static void copyEvents() {
        WirecordSerde<Object> original = serde(TicketSold.class);
        WirecordSerde<Object> copy = serde(Ticket.class);
        Examples.byFileName().forEach((name, event) -> {
            Headers headers = new RecordHeaders();
            byte[] bytes =
                    (event instanceof Ticket ? copy : original).serializer().serialize("tickets", headers, event);
            Ticket ticket = (Ticket) copy.deserializer().deserialize("tickets", headers, bytes);
            byte[] rewritten = copy.serializer().serialize("tickets-dlt", headers, ticket);
            TicketSold sold = (TicketSold) original.deserializer().deserialize("tickets-dlt", headers, rewritten);

            System.out.println(name + ": " + HexFormat.of().formatHex(bytes));
            System.out.println("  header: " + name(headers));
            System.out.println("  copy: " + ticket.id() + ", " + ticket.seat() + ", " + ticket.discount());
            System.out.println("  rewritten: " + HexFormat.of().formatHex(rewritten));
            System.out.println("  original: " + sold.id() + ", " + sold.cents() + ", " + sold.extras());
        });

        Headers other = new RecordHeaders().add(HEADER, "Refund".getBytes(UTF_8));
        WirecordSerde<Ticket> fromCode = WirecordSerde.of(Ticket.class);
        byte[] bytes = fromCode.serializer()
                .serialize("tickets", other, (Ticket) Examples.byFileName().get("copy-v1"));
        System.out.println("without the config, the header stays: " + name(other));
        System.out.println("without the config, it is ignored: "
                + fromCode.deserializer().deserialize("tickets", other, bytes).id());
        fromCode.configure(Map.of("wirecord.value.type.header", "true"), false);
        try {
            fromCode.deserializer().deserialize("tickets", other, bytes);
        } catch (SerializationException e) {
            System.out.println("with the config, it is rejected");
        }
    }

    private static WirecordSerde<Object> serde(Class<?> type) {
        WirecordSerde<Object> serde = new WirecordSerde<>();
        serde.configure(Map.of("wirecord.value.class", type, "wirecord.value.type.header", "true"), false);
        return serde;
    }

    private static String name(Headers headers) {
        return new String(headers.lastHeader(HEADER).value(), UTF_8);
    }

    /** The first response waits for the second request, so it needs allowNextRequest. */
    private static void overlapRequests() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        CompletableFuture<Void> commit = new CompletableFuture<>();
        Filter produce = Filter.serve(ProduceRequest.class, 3, 12, (request, context) -> {
            int number = requests.incrementAndGet();
            context.allowNextRequest();
            if (number == 2) {
                commit.complete(null);
            }
            return commit.thenApply(
                    done -> new ProduceResponseBuilder().throttleTimeMs(number).build());
        });
        try (KafkaServer server = KafkaServer.service().filter(produce).start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            ProduceRequest request = new ProduceRequestBuilder().acks((short) 1).build();
            CompletableFuture<ProduceResponse> first = client.send(request);
            CompletableFuture<ProduceResponse> second = client.send(request);
            System.out.println("one commit for requests "
                    + first.get(60, TimeUnit.SECONDS).throttleTimeMs() + " and "
                    + second.get(60, TimeUnit.SECONDS).throttleTimeMs());
        }
    }
}
