package dev.wirecord.jmh.value;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SizesTest {

    @ParameterizedTest
    @EnumSource
    void theManualHasTheMeasuredSizes(Shape shape) throws IOException {
        String cells = String.format(
                Locale.ROOT,
                "| %,d | %,d | %,d | %,d | %,d |",
                WirecordFormats.SERDE.of(shape).meanSize(),
                ProtobufFormats.of(shape).meanSize(),
                AvroFormats.of(shape).meanSize(),
                ForyFormats.SCHEMA_CONSISTENT.of(shape).meanSize(),
                SbeFormats.of(shape).meanSize());

        assertTrue(Page.read("reference/speed.md").text().contains(cells), shape + " " + cells);
    }

    @ParameterizedTest
    @EnumSource
    void theManualHasTheMeasuredSizesOfTheInvoice(InvoiceSizes encoding) throws IOException {
        String cells = "| " + encoding.raw() + " | " + encoding.inZstdBatch() + " |";
        assertTrue(Page.read("reference/speed.md").text().contains(cells), encoding + " " + cells);
    }
}
