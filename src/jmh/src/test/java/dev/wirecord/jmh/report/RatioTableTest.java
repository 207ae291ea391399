package dev.wirecord.jmh.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RatioTableTest {

    @Test
    void ratiosHaveThreeSignificantDigits() {
        assertEquals("0.0588", RatioTable.formatRatio(1.0 / 17));
        assertEquals("1.50", RatioTable.formatRatio(1.5));
        assertEquals("57.1", RatioTable.formatRatio(57.06));
        assertEquals("-", RatioTable.formatRatio(Double.NaN));
    }
}
