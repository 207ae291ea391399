package dev.wirecord.flink;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.flink.api.common.typeutils.TypeSerializer;

/**
 * Finds out from the stack why Flink calls a serializer, because its API does not tell. The names are Flink's internals, so a
 * task checks that they exist: otherwise a release of Flink that renames one would silently disable a check of the state.
 */
final class FlinkFrames {

    private static final String LOAD_KEYS = "getStateKeySerializer";
    private static final String RESTORE_KEYS = "setPreviousSerializerSnapshotForRestoredState";
    private static final List<String> HEAP_RESTORES = List.of(
            "org.apache.flink.runtime.state.heap.HeapRestoreOperation",
            "org.apache.flink.runtime.state.heap.HeapSavepointRestoreOperation");
    private static final String ROCKSDB = "org.apache.flink.state.rocksdb.RocksDBKeyedStateBackend";

    private static final List<String> MISSING = findMissing();

    private FlinkFrames() {}

    /**
     * Returns whether a task is deserializing the serializer of its keys. Flink checks only keys of its own types, and calls no
     * method of other type information that would identify a key.
     */
    static boolean isLoadingKeys() {
        return hasFrame(frame -> frame.getMethodName().equals(LOAD_KEYS));
    }

    /**
     * Returns whether a state backend is checking the serializer of its keys. Rejecting a snapshot in every role would also
     * reject the keys of a {@code MapState}, whose hash codes do not matter.
     */
    static boolean isRestoringKeys() {
        return hasFrame(frame -> frame.getMethodName().equals(RESTORE_KEYS));
    }

    /** Returns whether the heap backend is restoring state, for which it reads every key. The others copy bytes. */
    static boolean isRestoringHeap() {
        return hasFrame(frame -> HEAP_RESTORES.contains(frame.getClassName()));
    }

    /** Returns whether the RocksDB backend is checking the serializer of a state. */
    static boolean isRestoringRocksDb() {
        return hasFrame(frame -> frame.getClassName().equals(ROCKSDB));
    }

    private static boolean hasFrame(Predicate<StackFrame> test) {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(test));
    }

    /** Fails if Flink lacks a class or method that this class looks for. Without them, it cannot even tell which value is a key. */
    static void requireKnown() {
        if (!MISSING.isEmpty()) {
            throw new IllegalStateException("This release of Flink lacks " + String.join(" and ", MISSING)
                    + ", so wirecord-flink cannot check that a restored job finds its state. Run the job on Flink 2.2, or"
                    + " upgrade wirecord-flink to a release that supports this one");
        }
    }

    private static List<String> findMissing() {
        List<String> missing = new ArrayList<>();
        // A public class shows that its module is installed. A program with only flink-core runs no tasks.
        if (find("org.apache.flink.runtime.state.StateBackend").isPresent()) {
            addIfMissing(missing, "org.apache.flink.streaming.api.graph.StreamConfig", LOAD_KEYS);
            addIfMissing(missing, "org.apache.flink.runtime.state.StateSerializerProvider", RESTORE_KEYS);
            HEAP_RESTORES.stream().filter(name -> find(name).isEmpty()).forEach(missing::add);
        }
        if (find("org.apache.flink.state.rocksdb.EmbeddedRocksDBStateBackend").isPresent()
                && find(ROCKSDB).isEmpty()) {
            missing.add(ROCKSDB);
        }
        return List.copyOf(missing);
    }

    private static void addIfMissing(List<String> missing, String className, String methodName) {
        if (find(className).stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .noneMatch(method -> method.getName().equals(methodName))) {
            missing.add(className + "." + methodName);
        }
    }

    private static Optional<Class<?>> find(String className) {
        try {
            return Optional.of(
                    Class.forName(className, /* initialize= */ false, TypeSerializer.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
