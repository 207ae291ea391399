package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.ScalarType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class SecretsTest {

    private static final String FILE = Sources.RUNTIME + "conversation/Secrets.java";

    /** Field names are no guide to what is secret, so every field that can hold one needs a decision. */
    @Test
    void everyStringAndBytesFieldIsMaskedOrReviewed() {
        ReviewedList.named("not-secret")
                .assertEqualTo(
                        unmasked(ScalarType.STRING, ScalarType.BYTES),
                        FILE,
                        "mask these fields if they can carry a credential or a config value");
    }

    @Test
    void everyRecordsFieldIsMasked() {
        ManualWork.assertNone(
                Sources.RUNTIME + "conversation/Redactor.java",
                "add the APIs of these records fields to WITH_RECORDS",
                unmasked(ScalarType.RECORDS));
    }

    private static Set<String> unmasked(ScalarType... types) {
        Set<String> unmasked = new TreeSet<>();
        Catalog catalog = Catalog.INSTANCE;
        Set<String> visible = new HashSet<>();
        Redactor redactor = new Redactor(catalog.registry());
        for (MessageCodec<?> request : catalog.requests()) {
            for (int version : Catalog.each(request.versions())) {
                MarkedExchange marked = new MarkedExchange(catalog.registry(), request.apiKey(), version, "password");
                visible.addAll(marked.fieldsIn(
                        redactor.request(marked.exchange()),
                        redactor.answer(marked.exchange()).orElseThrow()));
            }
        }
        catalog.apiFields().stream()
                .filter(field -> field.holds(types) && field.schema().entityType() == EntityType.UNKNOWN)
                // An error message can only quote the request, and is masked with the request's config values.
                .filter(field -> !field.name().equals("ErrorMessage"))
                .map(CatalogField::key)
                .filter(visible::contains)
                .forEach(unmasked::add);
        return unmasked;
    }

    @Test
    void everyPasswordConfigIsMasked() {
        List<String> passwords = Stream.of(
                        NewestKafka.configs("server.config.AbstractKafkaConfig", "CONFIG_DEF"),
                        ProducerConfig.configDef().configKeys(),
                        ConsumerConfig.configDef().configKeys(),
                        AdminClientConfig.configDef().configKeys())
                .flatMap(configs -> configs.values().stream())
                .filter(config -> config.type == ConfigDef.Type.PASSWORD)
                .map(config -> config.name)
                .distinct()
                .toList();
        Pattern secret =
                (Pattern) Internals.field(Internals.load("dev.wirecord.conversation.Secrets"), "SECRET_CONFIG");

        assertFalse(passwords.isEmpty());
        ManualWork.assertNone(
                FILE,
                "make SECRET_CONFIG match these configs of type PASSWORD",
                passwords.stream().filter(secret.asPredicate().negate()).toList());
    }
}
