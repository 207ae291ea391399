package dev.wirecord.jmh;

import dev.wirecord.type.Float64List;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.Int64List;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Compares and hashes the lists of {@code int}s, {@code long}s and {@code double}s that codecs decode. The baseline is {@code
 * ArrayList}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class NumberLists {

    private static final int LISTS_PER_TYPE = 4;

    @Param({"3", "20", "1000"})
    public int size;

    private List<?>[] lists = {};
    private List<?>[] twins = {};

    @Setup
    public void setUp(BenchmarkParams params) {
        boolean isOurs = params.getBenchmark().endsWith("Ours");
        lists = create(isOurs);
        twins = create(isOurs);
    }

    private List<?>[] create(boolean isOurs) {
        Random random = new Random(1);
        List<List<?>> created = new ArrayList<>();
        for (int i = 0; i < LISTS_PER_TYPE; i++) {
            created.add(Int32List.of(random.ints(size).toArray()));
            created.add(Int64List.of(random.longs(size).toArray()));
            created.add(Float64List.of(random.doubles(size).toArray()));
        }
        if (!isOurs) {
            created.replaceAll(ArrayList::new);
        }
        return created.toArray(List<?>[]::new);
    }

    @Benchmark
    public int equalsOurs() {
        return countEqual();
    }

    @Benchmark
    public int equalsBaseline() {
        return countEqual();
    }

    @Benchmark
    public int hashCodeOurs() {
        return sumHashCodes();
    }

    @Benchmark
    public int hashCodeBaseline() {
        return sumHashCodes();
    }

    private int countEqual() {
        int count = 0;
        for (int i = 0; i < lists.length; i++) {
            count += lists[i].equals(twins[i]) ? 1 : 0;
        }
        return count;
    }

    private int sumHashCodes() {
        int sum = 0;
        for (List<?> list : lists) {
            sum += list.hashCode();
        }
        return sum;
    }
}
