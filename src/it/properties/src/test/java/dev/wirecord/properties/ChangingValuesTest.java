package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.properties.ChangingSources.Kind;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A value that changes while it is encoded gives readable bytes or an exception, and a thread-safe one gives bytes. */
@Tag("slow")
class ChangingValuesTest {

    private static final String KINDS = "dev.wirecord.properties.ChangingSources#KINDS";
    private static final int CASES = 2000;

    // More than a codec reserves, so that it starts again.
    private static final byte[] OVERFLOW = new byte[17_000];

    private static URLClassLoader loader;
    private static CodecRegistry registry;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        Project project = new Project(new TreeMap<>()).with("app/changing/Samples.java", ChangingSources.SAMPLES);
        for (Kind kind : ChangingSources.KINDS) {
            project = project.with("app/changing/" + kind.name() + ".java", new ChangingSources(kind).text());
        }
        Checkout checkout = new Checkout(directory, List.of());
        checkout.write(project);
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            Checkout.Build build = checkout.compile(javac, files, project.paths(Project.APP));
            assertTrue(build.isSuccessful(), build.log());
        }
        loader = checkout.load(List.of());
        registry = CodecRegistry.load(loader);
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @ParameterizedTest
    @FieldSource(KINDS)
    void aGetterOfSnapshotsWritesOneOfThem(Kind kind) {
        Cases.check(CASES, each -> {
            Trial trial = new Trial(kind, each, Object.class);
            trial.assertWritesOneState(trial.value.snapshots());
        });
    }

    @ParameterizedTest
    @FieldSource(KINDS)
    void aCopyOnWriteListWritesOneOfItsStates(Kind kind) {
        Cases.check(CASES / 2, each -> {
            Trial trial = new Trial(kind, each, List.class);
            Object list = trial.value.copyOnWrite();
            trial.assertWritesOneState(() -> list);
        });
    }

    @ParameterizedTest
    @FieldSource(KINDS)
    void aWrappedCollectionIsReadableOrRejected(Kind kind) {
        Cases.check(CASES, each -> {
            Trial trial = new Trial(kind, each, each.oneIn(10) ? Map.class : Collection.class);
            boolean isRandomAccess = !each.oneIn(4);
            Object collection = trial.value.wrapped(isRandomAccess);
            byte[] bytes;
            try {
                bytes = trial.write(() -> collection);
            } catch (IndexOutOfBoundsException | KafkaCodecException e) {
                boolean shrinks = trial.before instanceof List<?> list && list.size() > ((List<?>) trial.after).size();
                assertTrue(shrinks && isRandomAccess && !trial.type.equals("List<Integer>"), e::toString);
                return;
            }
            trial.codec.decode(bytes);
        });
    }

    @Test
    void aRecordHasAsManyHeadersAsItsCountSays() {
        List<RecordHeader> one = List.of(RecordHeader.of("a", "1"));
        List<RecordHeader> two = List.of(RecordHeader.of("b", "2"), RecordHeader.of("c", "3"));
        Cases.check(50, each -> {
            int calls = 1 + each.random().nextInt(6);
            ChangingValue value =
                    each.oneIn(2) ? new ChangingValue(one, two, calls) : new ChangingValue(two, one, calls);
            @SuppressWarnings("unchecked")
            List<RecordHeader> headers = (List<RecordHeader>) (List<?>) value.copyOnWrite();

            Records records = new RecordBatchBuilder()
                    .append(0, new byte[0], new byte[0], headers)
                    .build();

            List<RecordHeader> read = Stream.of(MemoryRecords.readableRecords(records.buffer())
                            .records()
                            .iterator()
                            .next()
                            .headers())
                    .map(header -> RecordHeader.of(header.key(), header.value()))
                    .toList();
            assertTrue(read.equals(one) || read.equals(two), read::toString);
        });
    }

    @Test
    void aFieldOfATaggedStructMayBecomeNullWhileItIsComparedWithItsDefault() throws ReflectiveOperationException {
        MessageCodec<?> codec = registry.codec(loader.loadClass("changing.Samples$Outer"));
        for (int calls = 1; calls <= 4; calls++) {
            assertTrue(rewrite(codec.at(0), new ChangingValue(List.of("a"), null, calls).snapshots())
                    .matches(".*names=(null|\\[a]).*"));
        }
    }

    private static <T> String rewrite(VersionedCodec<T> codec, Supplier<Object> getter)
            throws ReflectiveOperationException {
        T withDefaults = codec.decode(new byte[] {0});
        Trial.setReads(field -> getter.get());
        try {
            return codec.copy(withDefaults).toString();
        } finally {
            Trial.setReads(null);
        }
    }

    /** One field of a message, and two of its values. */
    private static final class Trial {

        private final VersionedCodec<Object> codec;
        private final Object message;
        private final List<Object> others = new ArrayList<>();
        private final int field;
        private final String type;
        private final Object before;
        private final Object after;
        private final ChangingValue value;

        /** Draws a field whose values are instances of {@code bound}. Only {@code Object} includes null. */
        @SuppressWarnings("unchecked") // The classes are known only to their loader.
        Trial(Kind kind, Case each, Class<?> bound) throws ReflectiveOperationException {
            Class<Object> owner = (Class<Object>) loader.loadClass("changing." + kind.name());
            MessageCodec<Object> all = registry.codec(owner);
            codec = all.at(
                    each.of(List.of(all.versions().lowest(), all.versions().highest())));
            message = owner.getField("INSTANCE").get(null);
            List<List<Object>> samples =
                    (List<List<Object>>) owner.getField("SAMPLES").get(null);
            samples.forEach(values -> others.add(values.get(1)));
            boolean overflows = each.oneIn(4);
            if (overflows) {
                others.set(others.size() - 2, OVERFLOW);
            }
            field = each.random()
                    .ints(0, others.size())
                    .filter(i -> bound.isInstance(others.get(i)))
                    .findFirst()
                    .orElseThrow();
            type = new ChangingSources(kind).type(field);
            List<Object> values = new ArrayList<>(samples.get(field));
            if (bound == Object.class && !type.equals("long")) {
                values.add(null);
            }
            before = values.remove(each.random().nextInt(values.size()));
            after = each.of(values);
            int calls = 1 + each.random().nextInt(each.oneIn(2) ? 3 : 16);
            value = new ChangingValue(before, after, calls);
            each.input(
                    codec + (overflows ? " with an overflow" : ""),
                    type + " changes from " + before + " to " + after + " after call " + calls);
        }

        void assertWritesOneState(Supplier<Object> getter) throws ReflectiveOperationException {
            List<ByteBuffer> valid = new ArrayList<>();
            for (Object state : Arrays.asList(before, after)) {
                try {
                    valid.add(ByteBuffer.wrap(write(() -> state)));
                } catch (KafkaCodecException e) {
                    assertTrue(state == null || type.equals("TaggedFields"), e::toString);
                }
            }
            byte[] bytes;
            try {
                bytes = write(getter);
            } catch (KafkaCodecException e) {
                assertFalse(valid.size() == 2, () -> "both states are valid, but: " + e);
                return;
            }
            // Encoded again, because a tagged list that has just become empty is written instead of being omitted.
            assertTrue(
                    valid.contains(ByteBuffer.wrap(codec.encode(codec.decode(bytes)))), "the value is neither state");
        }

        byte[] write(Supplier<Object> getter) throws ReflectiveOperationException {
            setReads(i -> i == field ? getter.get() : others.get(i));
            try {
                ByteWriter out = new ByteWriter(16);
                codec.write(out, message);
                return out.toByteArray();
            } finally {
                setReads(null);
            }
        }

        private static void setReads(IntFunction<Object> reads) throws ReflectiveOperationException {
            loader.loadClass("changing.Samples").getField("reads").set(null, reads);
        }
    }
}
