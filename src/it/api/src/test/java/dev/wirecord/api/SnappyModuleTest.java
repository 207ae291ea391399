package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

/** Runs the runtime as a named module, with snappy-java under each of its module names. */
class SnappyModuleTest {

    private static final String RUNTIME = "dev.wirecord.runtime";
    private static final ModuleLayer BOOT = ModuleLayer.boot();
    private static final ClassLoader PARENT = ClassLoader.getPlatformClassLoader();

    @Test
    void readsWithTheNewName() throws Exception {
        assertReads(BOOT.defineModulesWithOneLoader(
                resolve(Compilation.location(Snappy.class), "org.xerial.snappy"), PARENT));
    }

    @Test
    void readsWithTheOldName() throws Exception {
        assertReads(BOOT.defineModulesWithOneLoader(resolve(oldestJar(), "snappy.java"), PARENT));
    }

    /** Needs {@code requires static snappy.java}, because {@code addReads} does not link class loaders. */
    @Test
    void readsWithTheOldNameAndOneClassLoaderForEachModule() throws Exception {
        assertReads(BOOT.defineModulesWithManyLoaders(resolve(oldestJar(), "snappy.java"), PARENT));
    }

    private static void assertReads(ModuleLayer layer) throws ReflectiveOperationException {
        ClassLoader loader = layer.findLoader(RUNTIME);
        Iterable<?> batches = (Iterable<?>) loader.loadClass(Records.class.getName())
                .getMethod("of", byte[].class)
                .invoke(null, Utils.toArray(batch("snappy")));

        assertEquals(
                batch("none").position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD),
                loader.loadClass(RecordBatch.class.getName())
                        .getMethod("decompressed")
                        .invoke(batches.iterator().next()));
    }

    private static ByteBuffer batch(String compression) {
        return MemoryRecords.withRecords(Compression.of(compression).build(), new SimpleRecord(1, new byte[100]))
                .buffer();
    }

    private static Configuration resolve(Path snappy, String module) {
        return BOOT.configuration()
                .resolve(
                        ModuleFinder.of(Compilation.location(Records.class), snappy),
                        ModuleFinder.of(),
                        Set.of(RUNTIME, module));
    }

    private static Path oldestJar() throws IOException {
        return OldestLibraries.jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("snappy-java-"))
                .findFirst()
                .orElseThrow();
    }
}
