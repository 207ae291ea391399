package dev.wirecord.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.net.filter.RecordRejectedException;
import dev.wirecord.record.Record;
import dev.wirecord.support.Page;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Validates and encrypts records on Netty's pooled buffers. */
class RecordFilterRecipeTest extends SocketFixture {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    public record Order(String customer, int cents) {}

    private static final int NONCE_BYTES = 12;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final MockBroker kafka = MockBroker.start();

    @AfterEach
    void stopKafka() {
        kafka.close();
    }

    @Test
    void validatesValuesWithACodec() throws Exception {
        MessageCodec<Order> orderCodec = RecordFilterRecipeTest_OrderCodec.INSTANCE;
        RecordMapper requireOrder = (topic, record, context) -> {
            try {
                if (record.value() != null) {
                    orderCodec.decodeWithVersion(record.value());
                }
                return record;
            } catch (KafkaCodecException e) {
                throw new RecordRejectedException(e.getMessage());
            }
        };
        Filter validation = Filter.records("orders"::equals, requireOrder, RecordMapper.unchanged());
        kafka.topic("orders").create(1);

        try (KafkaProducer<byte[], byte[]> producer = producer(relay(FilterChain.of(validation), kafka.address()))) {
            // The stored format: version 0, "ann", 3, no tagged fields.
            send(producer, "orders", HexFormat.of().parseHex("000004616e6e0000000300"));
            producer.send(new ProducerRecord<>("orders", new byte[1], null)).get(TIMEOUT_SECONDS, SECONDS);
            for (String invalid : List.of("000004616e6e00", "000704616e6e0000000300", "")) {
                byte[] value = HexFormat.of().parseHex(invalid);
                Throwable error = assertThrows(ExecutionException.class, () -> send(producer, "orders", value))
                        .getCause();
                String message =
                        assertInstanceOf(InvalidRecordException.class, error).getMessage();
                assertTrue(String.valueOf(message).contains("Order"), message);
            }
        }
        assertEquals(2, kafka.topic("orders").records().size());
        Page.read("reference/record-filter.md").assertShowsExamplesOf(RecordFilterRecipeTest.class);
    }

    @Test
    void encryptsWithAKeyThatArrivesLater() throws Exception {
        Function<String, CompletionStage<SecretKey>> keys = cached(
                user -> supplyAsync(() -> new SecretKeySpec(new byte[16], "AES"), pool), TIMEOUT_SECONDS * 1000L);
        // tag::encrypt[]
        Filter encryption = (request, context, next) -> context.lookup(
                        keys.apply(context.principal().orElse("anonymous")))
                .thenCompose(key -> Filter.records(
                                "payments"::equals,
                                (topic, record, client) -> encrypt(key, record),
                                (topic, record, client) -> decrypt(key, record))
                        .filter(request, context, next));
        // end::encrypt[]
        kafka.topic("payments").create(1);
        String gateway = relay(FilterChain.of(encryption), kafka.address());

        List<String> seen = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = producer(gateway);
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", gateway, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            send(producer, "payments", "card 1234".getBytes(UTF_8));
            consumer.assign(List.of(new TopicPartition("payments", 0)));
            await("a record", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> seen.add(record.value()));
                return !seen.isEmpty();
            });
        }
        assertEquals(List.of("card 1234"), seen);
        assertFalse(
                String.valueOf(kafka.topic("payments").records().get(0).value()).contains("card"));
    }

    @Test
    void theKeyCacheFailsAHangingLookupAndLoadsTheKeyAgain() throws Exception {
        SecretKey key = new SecretKeySpec(new byte[16], "AES");
        Queue<CompletableFuture<SecretKey>> loads =
                new ArrayDeque<>(List.of(new CompletableFuture<>(), CompletableFuture.completedFuture(key)));
        Function<String, CompletionStage<SecretKey>> keys = cached(user -> loads.remove(), 10);

        CompletableFuture<SecretKey> hanging = keys.apply("alice").toCompletableFuture();

        ExecutionException failure =
                assertThrows(ExecutionException.class, () -> hanging.get(TIMEOUT_SECONDS, SECONDS));
        assertInstanceOf(TimeoutException.class, failure.getCause());
        assertEquals(key, keys.apply("alice").toCompletableFuture().get(TIMEOUT_SECONDS, SECONDS));
        // No load is left, so this key comes from the cache.
        assertEquals(key, keys.apply("alice").toCompletableFuture().get(TIMEOUT_SECONDS, SECONDS));
    }

    private static Function<String, CompletionStage<SecretKey>> cached(
            Function<String, CompletableFuture<SecretKey>> keyStore, long timeoutMs) {
        // tag::cache[]
        Map<String, CompletableFuture<SecretKey>> cache = new ConcurrentHashMap<>();
        Function<String, CompletionStage<SecretKey>> keys = user -> cache.compute(
                user,
                (name, cached) -> cached == null || cached.isCompletedExceptionally()
                        ? keyStore.apply(name).orTimeout(timeoutMs, MILLISECONDS)
                        : cached);
        // end::cache[]
        return keys;
    }

    private static Record encrypt(SecretKey key, Record record) throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, nonce);
        ByteBuffer sealed = ByteBuffer.allocate(NONCE_BYTES + cipher.getOutputSize(record.valueLength()));
        cipher.doFinal(record.value(), sealed.put(nonce));
        return record.withValue(sealed.flip());
    }

    private static Record decrypt(SecretKey key, Record record) throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE_BYTES];
        ByteBuffer sealed = record.value().get(nonce);
        ByteBuffer plain = ByteBuffer.allocate(sealed.remaining());
        cipher(Cipher.DECRYPT_MODE, key, nonce).doFinal(sealed, plain);
        return record.withValue(plain.flip());
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(128, nonce));
        return cipher;
    }

    private static KafkaProducer<byte[], byte[]> producer(String address) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", address, "compression.type", "gzip", "retry.backoff.ms", 10),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, String topic, byte[] value) throws Exception {
        producer.send(new ProducerRecord<>(topic, value)).get(TIMEOUT_SECONDS, SECONDS);
    }
}
