package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.flink.WirecordTypeInfo;
import dev.wirecord.json.WirecordJson;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.state.StateSerializerProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks times with {@code type = UINT16} or {@code UINT32} in a nullable struct. One release wrote them as an int32 or
 * int64 (wide) and an earlier one with the unsigned type (narrow), but both locked the unsigned type. {@code
 * released/README.md} describes their files.
 */
class ReleasedUnsignedTimesTest {

    private static final Path WIDE = Compilation.RELEASED.resolve("unsigned");
    private static final Path NARROW = Compilation.RELEASED.resolve("unsigned-narrow");
    private static final Path RETIRED = Compilation.RELEASED.resolve("unsigned-retired");
    private static final String PACKAGE = "org.example.delivery.";
    private static final String KEEPING = "LocalDate moved, dev.wirecord.type.TaggedFields unknown";
    private static final String CONFIRMED = "@SuppressWarnings(\"wirecord\") ";
    private static final String DUE = "@KafkaField(type = WireType.UINT16) LocalDate due";

    /** The Kafka type of each {@code Value} in the corrected lock, by block. */
    private static final String CORRECTED_TYPES = String.join(
            " ",
            "Delivery: int32",
            "Invoice: uint16 uint16 uint16 uint32",
            "Lease: int64 int64 int32 int32",
            "Lease: int64 int64 int32 int32 int32",
            "Visit: int64 uint16 int32 int32",
            "VisitView: int64 uint16 int32");

    @TempDir
    private Path directory;

    @Test
    void recompiledCodecsKeepTheStoredValuesAndFlinkState() throws Exception {
        Project project = new Project(WIDE);

        try (URLClassLoader loader = project.load("-Awirecord.lock.mode=check")) {
            Map<?, ?> examples = examples(loader);
            assertEquals(5, examples.size());
            for (Map.Entry<?, ?> example : examples.entrySet()) {
                String name = example.getKey().toString();
                assertKeepsValue(stored(WIDE, name), example.getValue().getClass(), example.getValue());
                // Flink does not write the draft version.
                if (name.endsWith("-v1")) {
                    assertEquals(
                            example.getValue(),
                            restore(WIDE, name, example.getValue().getClass()));
                }
            }
        }
    }

    @Test
    void updateModeCorrectsOnlyTheTypesThatWereNotWritten() throws Exception {
        Project project = new Project(WIDE);
        String released = Files.readString(project.lock);

        String notes = project.check() + project.checkInCi();

        String corrected = Files.readString(project.lock);
        assertEquals(CORRECTED_TYPES, valueTypes(corrected));
        assertEquals(withoutValueTypes(released), withoutValueTypes(corrected));
        assertFalse(notes.contains("[Lock"), notes);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"check", "compare"})
    void readOnlyModesAndCiAcceptTheReleasedAndTheCorrectedLock(String mode) throws Exception {
        Project project = new Project(WIDE);
        String option = "-Awirecord.lock.mode=" + mode;

        String released = Files.readString(project.lock);
        String notes = project.check(option) + project.checkInCi();
        assertEquals(released, Files.readString(project.lock));
        project.check();
        notes += project.check(option) + project.checkInCi();

        assertFalse(notes.contains("[Lock"), notes);
    }

    @Test
    @Tag("slow")
    void typeCanBeRemovedOnceTheCorrectedLockIsMerged() throws Exception {
        Project project = new Project(WIDE);
        project.check();
        project.edit("Delivery", DUE, "LocalDate due");

        assertError("[LockBaseChanged]", project.inCi(project::errors));

        Files.writeString(project.base, Files.readString(project.lock));
        try (URLClassLoader loader = project.inCi(project::load)) {
            Object delivery = Objects.requireNonNull(examples(loader).get("delivery-v1"));
            assertKeepsValue(stored(WIDE, "delivery-v1"), delivery.getClass(), delivery);
            assertEquals(delivery, restore(WIDE, "delivery-v1", delivery.getClass()));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Integer count                       | LocalDate count
            Day billed                          | LocalDate billed
            , adapter = Week.class) Week period | ) LocalDate period
            """)
    void aNumberWrapperOrAdapterCannotBecomeATimeThatIgnoresItsType(String released, String edited) throws Exception {
        Project project = new Project(WIDE);
        Files.delete(project.sources.resolve("Examples.java"));
        project.edit("Invoice", released, edited);

        assertError("[LockFieldChanged]", project.errors());

        project.emptyLock();
        try (URLClassLoader loader = project.load()) {
            Class<?> invoice = loader.loadClass(PACKAGE + "Invoice");
            String message = assertThrows(IllegalStateException.class, () -> restore(WIDE, "invoice-v1", invoice))
                    .getMessage();
            assertTrue(message.contains("{uint16} in the state, but flexible {int32} in the record"), message);
        }
    }

    @Test
    @Tag("slow")
    void theReleasedCopyKeepsAStoredValueOnceItHasTaggedFields() throws Exception {
        Project project = new Project(WIDE);
        project.schemas = WIDE.resolve("schemas").toAbsolutePath();
        project.edit("VisitView", KEEPING, "LocalDate moved");
        assertError("[CopyDropsFields]", project.errors());
        project.edit("VisitView", "LocalDate moved", KEEPING);

        try (URLClassLoader loader = project.loadAndCheckInCi()) {
            byte[] visit = stored(WIDE, "visit-v1");

            assertArrayEquals(visit, rewrite(CodecRegistry.codecOf(loader.loadClass(PACKAGE + "VisitView")), visit));
        }
    }

    @Test
    @Tag("slow")
    void aCopyAcceptsTheCorrectedExportWithAndWithoutItsType() throws IOException {
        Project project = new Project(WIDE);
        Path export = directory.resolve("export");
        project.check("-Awirecord.export=" + export);
        project.schemas = export;

        String visit = Files.readString(export.resolve("Visit.json"));
        assertEquals(List.of("int64", "int32", "uint16"), matches("\"Value\", \"type\": \"(\\w+)\"", visit));
        assertTrue(visit.contains(" removed=Moved.Value;int32;"), visit);
        project.check();

        project.edit("VisitView", "@KafkaField(type = WireType.UINT32) ", "");
        project.edit("VisitView", "@KafkaField(type = WireType.UINT16) LocalDate", "LocalDate");
        project.check();
    }

    @Test
    @Tag("slow")
    void aCopyWithARetiredTimeAcceptsTheCorrectedExport() throws IOException {
        Project project = new Project(WIDE);
        project.emptyLock();
        Path export = directory.resolve("export");
        project.check("-Awirecord.export=" + export);
        project.schemas = export;
        project.emptyLock();

        Files.writeString(project.sources.resolve("VisitView.java"), """
                package org.example.delivery;

                import dev.wirecord.annotation.*;

                @KafkaEvent(byName = true, copyOf = "Visit.json")
                record VisitView(dev.wirecord.type.TaggedFields unknown) {
                    @KafkaRetired record Retired(@KafkaField(type = WireType.UINT32) java.time.LocalTime at) {}
                }
                """);

        project.check();
    }

    @Test
    @Tag("slow")
    void aCopyWithAnotherKindOfTimeIsRejected() throws IOException {
        Project project = new Project(WIDE);
        project.edit("VisitView", "UINT16) LocalDate moved", "UINT32) LocalTime moved");

        assertError("[CopyType]", project.errors());
    }

    /** An old export is the same for a wrapper around the time, which is narrow, and one around its optional. */
    @Test
    @Tag("slow")
    void aCopyWithoutTheWrapperOfTheOriginalGetsANote() throws IOException {
        Project project = new Project(WIDE);
        assertFalse(project.check().contains("[CopyUnsignedTime]"));
        project.emptyLock();
        project.edit("VisitView", "Day booked", "LocalDate booked");

        assertEquals(List.of("booked"), matches("\\[CopyUnsignedTime] (\\w+)", project.check()));
    }

    @Test
    void aSharedStructIsNarrowInItsRetiredFieldsAndWideInItsLiveOne() throws Exception {
        Project project = new Project(RETIRED);

        try (URLClassLoader loader = project.loadAndCheckInCi()) {
            assertReadsRoutes(loader, loader.loadClass(PACKAGE + "Route"));
        }

        assertEquals("Route: uint16 uint16 int32", valueTypes(Files.readString(project.lock)));
    }

    @Test
    @Tag("slow")
    void aRetiredFieldWithItsOwnRecordsAndAWrapperKeepsItsBytesAndGetsNoNote() throws Exception {
        Project project = new Project(RETIRED);
        assertEquals(
                List.of("Retired.first", "Retired.planned"),
                matches("\\[RetiredUnsignedTime] .+ `due` in (\\S+),", project.check()));
        Files.copy(WIDE.resolve("src/org/example/delivery/Day.java"), project.sources.resolve("Day.java"));
        project.edit("Route", "Stop first", "OldStop first");
        project.edit("Route", "<Leg> planned) {}", """
                <OldLeg> planned) {}
                record OldStop(@KafkaField(type = WireType.UINT16) Day due, Place place) {}
                record OldLeg(OldStop to) {}
                """);

        assertFalse(project.check().contains("[RetiredUnsignedTime]"));
        try (URLClassLoader loader = project.load()) {
            assertReadsRoutes(loader, loader.loadClass(PACKAGE + "Route"));
        }
    }

    @Test
    @Tag("slow")
    void theRetiredStructsGetUnusedNamesInAnExportThatCanBeImported() throws IOException {
        Project project = new Project(RETIRED);
        project.edit(
                "Route", "public record Place", "@KafkaStruct(name = \"StopRetiredCollection\") public record Place");
        Path export = directory.resolve("export");
        project.check("-Awirecord.export=" + export);

        assertEquals(
                List.of(
                        "DueValue",
                        "DueValueRetired",
                        "Leg",
                        "LegRetired",
                        "Stop",
                        "StopRetired2",
                        "StopRetiredCollection"),
                matches("\"type\": \"(?:\\[])?([A-Z]\\w+)", Files.readString(export.resolve("Route.json"))).stream()
                        .distinct()
                        .sorted()
                        .toList());
        project.schemas = export;
        Files.writeString(
                project.sources.resolve("package-info.java"),
                "@dev.wirecord.annotation.KafkaSchemas package imported;");
        project.check();
        assertEquals(
                List.of("uint16", "uint16", "int32", "uint16", "uint16", "int32"),
                matches(" Value (\\S+)", Files.readString(project.lock)));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Retired a           | uint16
            Retired a, Shared b | uint16 int32
            Shared b, Retired a | int32 uint16
            """)
    void aStructKeepsItsTypeInRetiredFieldsInAnyOrder(String components, String expected) throws IOException {
        Project project = new Project(NARROW);
        project.emptyLock();
        Files.delete(project.sources.resolve("Examples.java"));
        Files.writeString(project.sources.resolve("Delivery.java"), """
                package org.example.delivery;
                import dev.wirecord.annotation.*;
                import java.time.LocalDate;
                @KafkaEvent(byName = false) record Delivery(%s) {
                    record Shared(%s) {}
                    record Retired() { @KafkaRetired record Old(@KafkaField(after = "") Shared old) {} }
                }
                """.formatted(components, DUE));
        project.check();

        assertEquals("Delivery: " + expected, valueTypes(Files.readString(project.lock)));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"after = \"\"", "tag = 0"})
    void theCorrectedLockRejectsATimeThatIsRetiredWithItsType(String place) throws IOException {
        Project project = new Project(NARROW);
        project.emptyLock();
        Files.delete(project.sources.resolve("Examples.java"));
        String live = place.startsWith("tag") ? DUE.replace(")", ", " + place + ")") : DUE;
        project.edit("Delivery", DUE, live);
        project.check();
        project.edit(
                "Delivery",
                live + ", String id) {",
                "String id) { @KafkaRetired record Old(" + DUE.replace(")", ", " + place + ")") + ") {}");

        String errors = project.errors();

        assertError("[LockFieldChanged]", errors);
        assertTrue(errors.contains("[RetiredUnsignedTime]"), errors);
        project.edit("Delivery", "@KafkaField(type = WireType.UINT16, ", CONFIRMED + "@KafkaField(");
        project.check();
    }

    @Test
    @Tag("slow")
    void aRetiredStructKeepsItsTypeAndSkipsNarrowValues() throws Exception {
        Project project = new Project(NARROW);
        project.emptyLock();
        Files.delete(project.sources.resolve("Examples.java"));
        Files.writeString(project.sources.resolve("Delivery.java"), """
                package org.example.delivery;
                import dev.wirecord.annotation.*;
                import java.time.LocalDate;
                @KafkaEvent(byName = false) record Delivery() {
                    record Released(%s, String id) {}
                    @KafkaRetired record Old(@KafkaField(after = "", nullable = "none") Released old) {}
                }
                """.formatted(DUE));
        byte[] released = stored(NARROW, "delivery-v1");

        try (URLClassLoader loader = project.load()) {
            // The released body is now a struct, which the empty tag section of the event follows.
            assertEquals(
                    "Delivery[]",
                    CodecRegistry.codecOf(loader.loadClass(PACKAGE + "Delivery"))
                            .decodeWithVersion(Arrays.copyOf(released, released.length + 1))
                            .toString());
        }
    }

    @Test
    @Tag("slow")
    void aWrapperReadsTheNarrowValuesAndFlinkState() throws Exception {
        Project project = new Project(NARROW);
        Files.copy(WIDE.resolve("src/org/example/delivery/Day.java"), project.sources.resolve("Day.java"));
        project.edit("Delivery", "LocalDate due", "Day due");
        project.edit("Examples", "LocalDate.of(2024, 10, 4)", "new Day(LocalDate.of(2024, 10, 4))");

        try (URLClassLoader loader = project.loadAndCheckInCi()) {
            for (String name : List.of("delivery-v1", "undated-v1")) {
                Object delivery = Objects.requireNonNull(examples(loader).get(name));
                assertKeepsValue(stored(NARROW, name), delivery.getClass(), delivery);
                assertEquals(delivery, restore(NARROW, name, delivery.getClass()));
            }
        }
        assertEquals("Delivery: uint16", valueTypes(Files.readString(project.lock)));
    }

    @Test
    @Tag("slow")
    void narrowFlinkStateWithoutATimeIsRestoredByTheUnchangedRecord() throws Exception {
        try (URLClassLoader loader = new Project(NARROW).load("-Awirecord.lock.mode=check")) {
            Object undated = Objects.requireNonNull(examples(loader).get("undated-v1"));

            assertEquals(undated, restore(NARROW, "undated-v1", undated.getClass()));
        }
    }

    @Test
    @Tag("slow")
    void aRetiredFieldKeepsItsTypeAndSkipsNarrowValues() throws Exception {
        Project project = new Project(NARROW);

        assertSkipsRetired(project, NARROW, DUE.replace(")", ", after = \"\")"));
    }

    @Test
    @Tag("slow")
    void aRetiredFieldWithoutItsTypeSkipsWideValues() throws Exception {
        Project project = new Project(NARROW);
        project.check();

        assertSkipsRetired(project, WIDE, "@KafkaField(after = \"\") LocalDate due");
    }

    private static <T> void assertReadsRoutes(ClassLoader loader, Class<T> route) throws Exception {
        MessageCodec<T> codec = CodecRegistry.codecOf(route);
        byte[] narrow = stored(RETIRED, "narrow-v1");
        FieldValues fields = ValueReader.read(codec.schema(), 1, ByteBuffer.wrap(narrow, 2, narrow.length - 2));
        Object wide = Objects.requireNonNull(examples(loader).get("wide-v1"));

        assertEquals(examples(loader).get("narrow-v1"), codec.decodeWithVersion(narrow));
        assertEquals("r-17", fields.get("Id"));
        assertKeepsValue(stored(RETIRED, "wide-v1"), route, wide);
        assertEquals(wide, restore(RETIRED, "wide-v1", route));
    }

    private static void assertSkipsRetired(Project project, Path release, String component) throws Exception {
        Files.delete(project.sources.resolve("Examples.java"));
        project.edit(
                "Delivery",
                DUE + ", String id) {",
                "String id) { @KafkaRetired record Old(" + CONFIRMED + component + ") {}");

        try (URLClassLoader loader = project.load()) {
            MessageCodec<?> codec = CodecRegistry.codecOf(loader.loadClass(PACKAGE + "Delivery"));
            assertEquals(
                    "Delivery[id=d-17]",
                    codec.decodeWithVersion(stored(release, "delivery-v1")).toString());
        }
    }

    private static <T> void assertKeepsValue(byte[] stored, Class<T> type, Object expected) {
        MessageCodec<T> codec = CodecRegistry.codecOf(type);
        int version = stored[1];
        WirecordJson<T> json = WirecordJson.of(codec);

        assertEquals(expected, codec.decodeWithVersion(stored));
        assertArrayEquals(stored, codec.encodeWithVersion(type.cast(expected), version));
        assertEquals(expected, json.fromJson(json.toJson(type.cast(expected), version), version));
    }

    /** Reads a value from Flink state as the heap backend does, and asserts that the state needs no migration. */
    private static <T> T restore(Path release, String name, Class<T> type) throws IOException {
        DataInputDeserializer in =
                new DataInputDeserializer(Files.readAllBytes(release.resolve("state/" + name + ".bin")));
        StateSerializerProvider<T> provider = StateSerializerProvider.fromPreviousSerializerSnapshot(
                TypeSerializerSnapshot.<T>readVersionedSnapshot(in, type.getClassLoader()));
        T value = provider.previousSchemaSerializer().deserialize(in);
        assertTrue(provider.registerNewSerializerForRestoredState(
                        WirecordTypeInfo.of(type).createSerializer(new SerializerConfigImpl()))
                .isCompatibleAsIs());
        return value;
    }

    private static <T> byte[] rewrite(MessageCodec<T> codec, byte[] stored) {
        return codec.encodeWithVersion(codec.decodeWithVersion(stored), 1);
    }

    private static byte[] stored(Path release, String name) throws IOException {
        return Files.readAllBytes(release.resolve("values/" + name + ".bin"));
    }

    private static Map<?, ?> examples(ClassLoader loader) throws ReflectiveOperationException {
        return (Map<?, ?>)
                loader.loadClass(PACKAGE + "Examples").getField("VALUES").get(null);
    }

    private static String valueTypes(String lock) {
        return String.join(" ", matches("(?m)(?:^org.example.delivery.| Value )(\\S+)", lock));
    }

    private static String withoutValueTypes(String lock) {
        return ReleasedValuesContract.withoutFormat5(lock).replaceAll(" (Value|hash) \\S+", "");
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void assertError(String id, String errors) {
        assertTrue(errors.contains("error: " + id), errors);
    }

    /** A copy of the sources of a release, with its lock as both the lock and the base. */
    private final class Project {

        private final Path sources = directory.resolve("sources");
        private final Path lock = directory.resolve("wire.lock");
        private final Path base = directory.resolve("base.lock");
        private Path schemas = directory.resolve("schemas");

        Project(Path release) throws IOException {
            for (Path file : Compilation.sources(release.resolve("src/org/example/delivery"), sources)) {
                Files.writeString(file, ReleasedValuesContract.withoutTypeId(Files.readString(file)));
            }
            // The copy omits Day. With an export from before that field, it compiles under the released lock.
            String visit = Files.readString(WIDE.resolve("schemas/Visit.json"));
            Files.writeString(
                    Files.createDirectories(schemas).resolve("Visit.json"),
                    visit.replaceFirst("(?s)\\{ \"name\": \"Day\".*?] },", ""));
            Files.copy(release.resolve("wire.lock"), base);
            // The changelog's step for a copy, and its effect on the lock.
            Files.writeString(lock, Files.readString(base).replaceFirst("(?m)^\\S+VisitView: .*", "$0, keeps-tags"));
            if (Files.exists(sources.resolve("VisitView.java"))) {
                edit("VisitView", "LocalDate moved", KEEPING);
            }
        }

        /** Makes every message new. One of them must then state the precision that it was released with. */
        void emptyLock() throws IOException {
            Files.delete(lock);
            Path lease = sources.resolve("Lease.java");
            if (Files.exists(lease) && !Files.readString(lease).contains("MillisInstant")) {
                edit(
                        "Lease",
                        "@KafkaMessage(",
                        "@KafkaMessage(adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class}, ");
            }
        }

        void edit(String type, String from, String to) throws IOException {
            Path file = sources.resolve(type + ".java");
            // One line, so that the formatter's line breaks do not matter.
            String source = Files.readString(file).replaceAll("\\s+", " ");
            assertTrue(source.contains(from), source);
            Files.writeString(file, source.replace(from, to));
        }

        URLClassLoader load(String... options) throws IOException {
            return Compilation.loader(Compilation.compile(sources, build(), with(options)));
        }

        /** Runs only the processor, which must succeed, and returns its notes. */
        String check(String... options) throws IOException {
            return Compilation.notes(sources, build(), with(options, "-proc:only"));
        }

        String errors(String... options) throws IOException {
            return Compilation.errors(sources, build(), with(options, "-proc:only"));
        }

        /** Updates the lock, and checks it against the base. */
        URLClassLoader loadAndCheckInCi() throws Exception {
            URLClassLoader loader = load();
            checkInCi();
            return loader;
        }

        /** Checks the lock against the base, and returns the notes other than the one that every such build has. */
        String checkInCi() throws Exception {
            return inCi(this::check).replace("[LockBaseFound]", "");
        }

        /** Runs a build with the base beside the lock, as the CI script does. */
        <T> T inCi(Callable<T> build) throws Exception {
            Path copy = Files.copy(base, Path.of(lock + ".base"));
            try {
                return build.call();
            } finally {
                Files.delete(copy);
            }
        }

        private Path build() throws IOException {
            return Files.createTempDirectory(directory, "build");
        }

        private String[] with(String[] options, String... more) {
            List<String> all = new ArrayList<>(List.of("-Awirecord.lock=" + lock, "-Awirecord.schemas=" + schemas));
            all.addAll(List.of(options));
            all.addAll(List.of(more));
            return all.toArray(String[]::new);
        }
    }
}
