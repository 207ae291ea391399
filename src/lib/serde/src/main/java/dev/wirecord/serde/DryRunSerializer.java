package dev.wirecord.serde;

import dev.wirecord.error.UnknownApiException;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes values with the previous JSON serializer, and reports what {@link WirecordSerializer} would change. It encodes and
 * decodes each value in memory, and has the previous serializer write the copy too. Thread-safe, as far as that one is.
 *
 * <p>It logs one warning for each class and field that cannot be written or read, that is lost or changed, or that would
 * be stored although the JSON omits it. The order of sets and maps is ignored. It also logs the number and the classes of the
 * checked values: for each new class, at each power of ten, and when it is closed.
 *
 * <p>The check never fails or changes a send, and never logs a value. It runs in the sending thread, and calls the previous
 * serializer again, with other headers. To find omitted fields, it also decodes copies with one altered field, once for
 * each field.
 *
 * <p>A test can serialize its values, and assert that there are no {@link #findings}.
 *
 * <p>A finding omits the exception's message, which may quote the value. A value that cannot be written or read hides
 * its other findings. A serializer reports at most 1,000 findings.
 *
 * <p>It forwards neither {@code Monitorable} nor {@code ClusterResourceListener}, so the previous serializer and
 * deserializer get no plugin metrics and no cluster id.
 *
 * @param <T> the event
 */
@SuppressWarnings("exports") // JSpecify is not needed at run time.
public final class DryRunSerializer<T> implements Serializer<T> {

    /** The config for the previous serializer: a {@code Class} or its name. It is configured with the client's configs. */
    public static final String SERIALIZER_CONFIG = "wirecord.value.dry.run.serializer";

    /** The config for {@link #withDeserializer}: a {@code Class} or its name. It is configured with the client's configs. */
    public static final String DESERIALIZER_CONFIG = "wirecord.value.dry.run.deserializer";

    /** The config for {@link #withSampleInterval}. The default is 1, which checks every value. */
    public static final String SAMPLE_INTERVAL_CONFIG = "wirecord.value.dry.run.sample.interval";

    private static final System.Logger LOG = System.getLogger(DryRunSerializer.class.getName());

    // A client that creates topic names without end must not fill the heap or the log.
    private static final int MAX_FINDINGS = 1_000;

    private record Settings<T>(
            ByTopic<ValueEncoder<T>> encoders,
            Serializer<? super T> previous,
            @Nullable Deserializer<?> reader,
            int interval) {}

    private final boolean configurable;
    private final Set<String> findings = new LinkedHashSet<>();
    private final ValueCheck check = new ValueCheck(this::report);
    private final AtomicLong checked = new AtomicLong();
    private final Set<String> checkedClasses = new ConcurrentSkipListSet<>();
    private final ClassValue<AtomicLong> sent = new Counters();
    private volatile @Nullable Settings<T> settings;

    /** Creates a serializer that gets the previous serializer and the event classes from {@link #configure}. */
    public DryRunSerializer() {
        this(null);
    }

    private DryRunSerializer(@Nullable Settings<T> settings) {
        this.configurable = settings == null;
        this.settings = settings;
    }

    /**
     * Returns a dry run that checks every value of a {@code @KafkaEvent}. It configures and closes the previous serializer.
     *
     * @throws UnknownApiException if the class has no generated codec
     * @throws IllegalArgumentException if the class is not a {@code @KafkaEvent}
     */
    public static <T> DryRunSerializer<T> of(Class<T> eventType, Serializer<? super T> previous) {
        Objects.requireNonNull(previous, "previous must not be null");
        ValueEncoder<T> encoder =
                ValueEncoder.ofEvent(SerdeConfigs.codecOf(eventType), WirecordSerde.VALUE_VERSION_CONFIG);
        return new DryRunSerializer<>(new Settings<>(ByTopic.forAll(encoder), previous, null, 1));
    }

    /**
     * Returns a new dry run that checks the first value of each class, and then one in every {@code interval}.
     *
     * @throws IllegalArgumentException if the interval is not positive
     * @throws IllegalStateException if this serializer is neither from {@link #of} nor configured
     */
    public DryRunSerializer<T> withSampleInterval(int interval) {
        if (interval < 1) {
            throw new IllegalArgumentException("interval must be positive, but was " + interval);
        }
        return new DryRunSerializer<>(
                new Settings<>(settings().encoders, settings().previous, settings().reader, interval));
    }

    /**
     * Returns a new dry run that also compares what consumers read: the object that the previous deserializer returns, and the
     * one that {@link WirecordDeserializer} would return. That finds an initializer that JSON keeps, and Wirecord sets to null.
     * It compares the fields that are not transient, by reflection. The dry run configures and closes the deserializer.
     *
     * @throws IllegalStateException if this serializer is neither from {@link #of} nor configured
     */
    public DryRunSerializer<T> withDeserializer(Deserializer<? extends T> previous) {
        Objects.requireNonNull(previous, "previous must not be null");
        return new DryRunSerializer<>(
                new Settings<>(settings().encoders, settings().previous, previous, settings().interval));
    }

    /**
     * Reads the configs of this class and those of {@link WirecordSerializer}, and configures the previous serializer and deserializer. A
     * serializer from {@link #of} only does the latter.
     *
     * @throws ConfigException if one is missing or invalid
     */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        if (configurable) {
            if (isKey) {
                throw new ConfigException("DryRunSerializer is only for values, because keys must keep their bytes");
            }
            ByTopic<ValueEncoder<T>> encoders = new SerdeConfigs(configs, isKey).encoders();
            settings = new Settings<>(
                    encoders.withTypeHeader(TypeHeader.isEnabled(configs, isKey)),
                    previous(configs),
                    reader(configs),
                    interval(configs));
        }
        Settings<T> current = settings();
        ConfiguredClasses.configure(
                current.previous, configs.get(SERIALIZER_CONFIG), each -> each.configure(configs, isKey));
        if (current.reader != null) {
            ConfiguredClasses.configure(
                    current.reader, configs.get(DESERIALIZER_CONFIG), each -> each.configure(configs, isKey));
        }
    }

    private static @Nullable Deserializer<?> reader(Map<String, ?> configs) {
        Object type = configs.get(DESERIALIZER_CONFIG);
        return type == null ? null : ConfiguredClasses.instantiate(DESERIALIZER_CONFIG, type, Deserializer.class);
    }

    @SuppressWarnings("unchecked") // Only the user can make a client's type arguments match its configs.
    private Serializer<T> previous(Map<String, ?> configs) {
        Object type = configs.get(SERIALIZER_CONFIG);
        if (type == null) {
            throw new ConfigException("Missing required config " + SERIALIZER_CONFIG
                    + ": set it to the class name of the previous serializer");
        }
        Serializer<T> previous = ConfiguredClasses.instantiate(SERIALIZER_CONFIG, type, Serializer.class);
        if (previous instanceof DryRunSerializer) {
            throw new ConfigException(SERIALIZER_CONFIG, type, "it must be the class that writes the previous format");
        }
        return previous;
    }

    private static int interval(Map<String, ?> configs) {
        Object value =
                ConfigDef.parseType(SAMPLE_INTERVAL_CONFIG, configs.get(SAMPLE_INTERVAL_CONFIG), ConfigDef.Type.INT);
        int interval = value == null ? 1 : (Integer) value;
        ConfigDef.Range.atLeast(1).ensureValid(SAMPLE_INTERVAL_CONFIG, interval);
        return interval;
    }

    private Settings<T> settings() {
        Settings<T> current = settings;
        if (current == null) {
            throw new IllegalStateException("create a DryRunSerializer with of(..), or call configure(..) first");
        }
        return current;
    }

    @Override
    public byte @Nullable [] serialize(@Nullable String topic, @Nullable T data) {
        return serialize(topic, null, data);
    }

    /** Returns the bytes of the previous serializer, and passes on its exceptions. */
    @Override
    public byte @Nullable [] serialize(@Nullable String topic, @Nullable Headers headers, @Nullable T data) {
        Settings<T> current = settings();
        byte[] bytes = write(current.previous, topic, headers, data);
        // A byte[] is an unreadable record on its way to a dead letter topic.
        if (data != null
                && !(data instanceof byte[])
                && sent.get(data.getClass()).getAndIncrement() % current.interval == 0) {
            try {
                check(current, topic, headers, data, bytes);
            } catch (Throwable e) {
                // Not even an Error from a setter may fail the send.
                report(data.getClass().getSimpleName() + " could not be checked: "
                        + e.getClass().getName());
            }
            long count = checked.incrementAndGet();
            if (checkedClasses.add(data.getClass().getSimpleName())
                    || Long.toString(count).matches("10*")) {
                logSummary();
            }
        }
        return bytes;
    }

    private static <T> byte @Nullable [] write(
            Serializer<T> serializer, @Nullable String topic, @Nullable Headers headers, @Nullable T data) {
        return headers == null ? serializer.serialize(topic, data) : serializer.serialize(topic, headers, data);
    }

    private void check(
            Settings<T> current, @Nullable String topic, @Nullable Headers headers, T data, byte @Nullable [] bytes) {
        ValueEncoder<T> listed = current.encoders.find(topic, headers);
        ValueEncoder<T> encoder = listed == null ? null : listed.forClassOf(data);
        if (encoder == null) {
            encoder = TypeHeader.encoder(current.encoders, topic, headers, data);
        }
        if (encoder == null) {
            encoder = DeadLetters.encoder(current.encoders, topic, headers, data);
        }
        if (encoder == null) {
            report(data.getClass().getSimpleName() + " cannot be written: it is not the configured class of topic "
                    + topic);
        } else {
            check.run(encoder, data, bytes, value -> write(current.previous, topic, copy(headers), value));
            Deserializer<?> reader = current.reader;
            if (reader != null) {
                // A deserializer may remove headers, as Spring's does with __TypeId__.
                ReadCheck.run(
                                encoder,
                                data,
                                () -> Fallback.deserialize(
                                        reader, topic, copy(headers), bytes == null ? null : bytes.clone()))
                        .forEach(this::report);
            }
        }
    }

    // A ProducerRecord is Kafka's only public way to create headers.
    private static @Nullable Headers copy(@Nullable Headers headers) {
        return headers == null
                ? null
                : new ProducerRecord<>("", null, null, null, null, List.of(headers.toArray())).headers();
    }

    private void report(String finding) {
        boolean isNew;
        synchronized (findings) {
            isNew = findings.size() < MAX_FINDINGS && findings.add(finding);
        }
        if (isNew) {
            LOG.log(Level.WARNING, "Dry run: " + finding.replaceAll("\\p{Cntrl}", "?"));
        }
    }

    private void logSummary() {
        LOG.log(
                Level.INFO,
                "Dry run: values checked: " + checkedValues() + ", findings: "
                        + findings().size() + ", classes: " + checkedClasses);
    }

    /** Returns the findings so far, each of which starts with a class and usually a field. Their wording may change. */
    public List<String> findings() {
        synchronized (findings) {
            return List.copyOf(findings);
        }
    }

    /** Returns the number of values that have been checked. */
    public long checkedValues() {
        return checked.get();
    }

    /** Logs the number of checked values, and closes the previous serializer and deserializer. */
    @Override
    public void close() {
        Settings<T> current = settings;
        if (current != null) {
            logSummary();
            current.previous.close();
            if (current.reader != null) {
                current.reader.close();
            }
        }
    }

    private static final class Counters extends ClassValue<AtomicLong> {
        @Override
        protected AtomicLong computeValue(Class<?> type) {
            return new AtomicLong();
        }
    }
}
