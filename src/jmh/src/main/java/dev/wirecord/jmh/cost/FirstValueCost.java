package dev.wirecord.jmh.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.serde.WirecordSerde;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;

/** Measures the CPU time that a new JVM takes to serialize and deserialize its first value. */
public final class FirstValueCost {

    private static final int RUNS = 41;

    private static final Program EMPTY = new Program(StartEmpty.class, List.of());
    static final Program SERDE =
            new Program(StartSerde.class, List.of(WirecordSerde.class, CodecRegistry.class, Serde.class));
    static final Program PROTOBUF = new Program(StartProtobuf.class, List.of(MessageLite.class));

    private FirstValueCost() {}

    /** Prints the mean CPU time of the serde and of Protobuf, without that of starting the JVM. */
    public static void main(String[] args) throws IOException, InterruptedException {
        // Means, because Linux reports CPU time in steps of 10 ms. The programs alternate, so other load affects all.
        double empty = 0;
        double serde = 0;
        double protobuf = 0;
        for (int run = 0; run < RUNS; run++) {
            empty += share(EMPTY.cpuTime());
            serde += share(SERDE.cpuTime());
            protobuf += share(PROTOBUF.cpuTime());
        }
        System.out.printf(
                Locale.ROOT,
                "CPU time of the first value: serde %.0f ms, Protobuf %.0f ms, ratio %.2f, after %.0f ms for the JVM%n",
                serde - empty,
                protobuf - empty,
                (serde - empty) / (protobuf - empty),
                empty);
    }

    private static double share(Duration cpuTime) {
        return cpuTime.toNanos() / 1e6 / RUNS;
    }

    /**
     * A main class that ends with {@link StartEmpty#awaitMeasurement}.
     *
     * @param libraries one class of each jar that the program needs
     */
    record Program(Class<?> mainClass, List<Class<?>> libraries) {

        /** Runs the program in a new JVM, and returns the CPU time of all its threads. */
        Duration cpuTime() throws IOException, InterruptedException {
            String classPath = Stream.concat(Stream.of(mainClass), libraries.stream())
                    .map(type -> ClassBytes.location(type).toString())
                    .collect(Collectors.joining(File.pathSeparator));
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            Process process = new ProcessBuilder(java, "-cp", classPath, mainClass.getName())
                    .redirectErrorStream(true)
                    .start();
            // The parent measures, because the JDK's APIs for that would load classes that the program may need too.
            try {
                awaitDone(process.getInputStream());
                return process.info().totalCpuDuration().orElseThrow();
            } finally {
                process.destroyForcibly().waitFor();
            }
        }

        private void awaitDone(InputStream output) throws IOException {
            ByteArrayOutputStream printed = new ByteArrayOutputStream();
            for (int next = output.read(); next != StartEmpty.DONE; next = output.read()) {
                if (next < 0) {
                    throw new IllegalStateException(
                            mainClass.getName() + " exited before its measurement: " + printed.toString(UTF_8));
                }
                printed.write(next);
            }
        }
    }
}
