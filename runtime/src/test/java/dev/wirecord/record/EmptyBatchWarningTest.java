package dev.wirecord.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.io.ByteWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyBatchWarningTest {

    /** Runs in a new class loader, in which no other test has caused the warning. */
    public static final class Program {

        private Program() {}

        public static int sizeOfBatch(String scenario) {
            RecordBatchBuilder builder = new RecordBatchBuilder().baseOffset(5);
            return switch (scenario) {
                case "build" -> builder.build().sizeInBytes();
                case "buildView" -> builder.buildView().sizeInBytes();
                case "writeTo" -> {
                    ByteWriter out = new ByteWriter();
                    builder.writeTo(out);
                    yield out.toByteArray().length;
                }
                case "afterGap" -> {
                    builder.lastOffset(5).build();
                    yield builder.build().sizeInBytes();
                }
                case "lastOffset" -> builder.baseOffset(0).lastOffset(0).build().sizeInBytes();
                case "producer" -> builder.producer(0, (short) 0, 0).build().sizeInBytes();
                case "filter" ->
                    builder.append(1, null, new byte[1])
                            .build()
                            .filter(record -> false)
                            .sizeInBytes();
                default -> throw new IllegalArgumentException(scenario);
            };
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"build", "buildView", "writeTo", "afterGap"})
    void warnsOnceAboutAnAccidentallyEmptyBatch(String scenario) throws Exception {
        assertEquals(
                List.of("WARNING RecordBatchBuilder built a batch without records. It still takes an offset, so a"
                        + " consumer that fetches it skips a record. Use Records.EMPTY if recordCount() is 0, or set"
                        + " lastOffset for a deliberate gap. This is logged once"),
                logOfTwoRuns(scenario));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lastOffset", "producer", "filter"})
    void doesNotWarnAboutADeliberatelyEmptyBatch(String scenario) throws Exception {
        assertEquals(List.of(), logOfTwoRuns(scenario));
    }

    private static List<String> logOfTwoRuns(String scenario) throws Exception {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(RecordBatchBuilder.class.getName());
        log.setFilter(record -> !lines.add(record.getLevel() + " " + record.getMessage()));
        URL[] path = {location(Records.class), location(Program.class)};
        try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            var sizeOfBatch = loader.loadClass(Program.class.getName()).getMethod("sizeOfBatch", String.class);
            assertEquals(61, sizeOfBatch.invoke(null, scenario));
            assertEquals(61, sizeOfBatch.invoke(null, scenario));
        } finally {
            log.setFilter(null);
        }
        return lines;
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
