package dev.wirecord.jmh;

import dev.wirecord.jmh.value.Events;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.InvoiceIssued;
import dev.wirecord.jmh.value.InvoiceIssuedCodec;
import dev.wirecord.jmh.value.WirecordFormats;
import dev.wirecord.serde.WirecordSerializer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serializer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Serializes one large invoice after so many small ones that its buffer has been released. The baseline serializes as
 * many charges in invoices of 300. The small invoices are not timed, but count as allocation.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LargeAmongSmall {

    private static final int BASELINE_CHARGES = 300;
    private static final int SMALL_INVOICES = 1500;
    private static final String TOPIC = "invoices";

    @Param({"3000", "30000"})
    public int charges;

    /** How often the values of {@link TopicValues} are serialized and deserialized first. */
    @Param("2000")
    public int profile;

    private final Serializer<InvoiceIssued> serializer = WirecordSerializer.of(InvoiceIssuedCodec.INSTANCE, 1);
    private List<InvoiceIssued> small = List.of();
    private List<InvoiceIssued> baseline = List.of();
    private List<InvoiceIssued> large = List.of();

    @Setup(Level.Trial)
    public void setUp() {
        Format.warmUp(WirecordFormats.SERDE::of, profile);
        small = invoices(20, 3);
        baseline = invoices(charges / BASELINE_CHARGES, BASELINE_CHARGES);
        large = invoices(1, charges);
    }

    private static List<InvoiceIssued> invoices(int count, int charges) {
        Events events = new Events();
        return Stream.generate(() -> events.invoiceWith(charges)).limit(count).toList();
    }

    @Setup(Level.Invocation)
    public void serializeSmallInvoices(Blackhole blackhole) {
        for (int i = 0; i < SMALL_INVOICES / small.size(); i++) {
            serialize(small, blackhole);
        }
    }

    @Benchmark
    public void serializeOurs(Blackhole blackhole) {
        serialize(large, blackhole);
    }

    @Benchmark
    public void serializeBaseline(Blackhole blackhole) {
        serialize(baseline, blackhole);
    }

    private void serialize(List<InvoiceIssued> invoices, Blackhole blackhole) {
        for (InvoiceIssued invoice : invoices) {
            blackhole.consume(serializer.serialize(TOPIC, invoice));
        }
    }
}
