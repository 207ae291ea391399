package org.example.rental;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.json.WirecordJackson2Module;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.json.JsonMapper;

/** Stores events with a topic mapping, and keeps a sealed event in a JSON outbox. */
public final class Rental {

    private Rental() {}

    public static void main(String[] args) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        // The topic mapping names classes, which kafka-clients loads with this loader.
        thread.setContextClassLoader(Rental.class.getClassLoader());
        try {
            topics();
            outbox();
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private static void topics() {
        Map<String, String> configs = Map.of(
                WirecordSerde.VALUE_TOPICS_CONFIG,
                "bookings:org.example.rental.Booking, archive:org.example.rental.Booking:2+, damages:org.example.rental.Damage");
        try (WirecordSerializer<Object> serializer = new WirecordSerializer<>();
                WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>()) {
            serializer.configure(configs, false);
            deserializer.configure(configs, false);
            for (String topic :
                    List.of("bookings", "bookings-dlt", "archive", "damages", "damages.RETRY-1000", "other")) {
                Object event = topic.startsWith("damages")
                        ? Examples.REPORTED
                        : new BookingBuilder().mileage(7L).build();
                try {
                    byte[] bytes = serializer.serialize(topic, event);
                    System.out.println(topic + ": " + HexFormat.of().formatHex(bytes) + " "
                            + event.equals(deserializer.deserialize(topic, bytes)));
                } catch (SerializationException e) {
                    System.out.println(topic + ": rejected");
                }
            }
        }
    }

    private static void outbox() throws IOException {
        Damage tagged = Damage_ReportedBuilder.from(Examples.REPORTED)
                .status(OpenEnum.of(Booking.Status.ACTIVE))
                .levels(Map.of(OpenEnum.unknown(9), 1))
                .unknown(TaggedFields.of(TaggedField.of(4, (byte) 1)))
                .build();
        JsonMapper jackson3 = JsonMapper.builder().findAndAddModules().build();
        for (Damage damage : List.of(Examples.REPORTED, tagged, new Damage.Dismissed())) {
            for (ObjectMapper jackson2 : List.of(
                    new ObjectMapper().findAndRegisterModules(),
                    new ObjectMapper().registerModule(new WirecordJackson2Module()))) {
                String json = jackson2.writeValueAsString(damage);
                System.out.println("Jackson 2: " + json + " " + jackson2.readValue(json, Damage.class));
            }
            String json = jackson3.writeValueAsString(damage);
            System.out.println("Jackson 3: " + json + " " + jackson3.readValue(json, Damage.class));
        }
    }
}
