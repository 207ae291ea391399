package dev.wirecord.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Allocation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DecimalConversionsTest {

    @Test
    void theUnscaledValueHasTheBytesOfBigInteger() {
        Random random = new Random(1);
        for (int bits = 0; bits <= 80; bits++) {
            BigInteger power = BigInteger.ONE.shiftLeft(bits);
            for (BigInteger near :
                    new BigInteger[] {power, BigInteger.TEN.pow(bits / 3), new BigInteger(bits, random)}) {
                for (int delta = -1; delta <= 1; delta++) {
                    assertConverts(near.add(BigInteger.valueOf(delta)), random.nextInt(-30, 30));
                    assertConverts(near.negate().add(BigInteger.valueOf(delta)), random.nextInt(-10_000, 10_000));
                }
            }
        }
    }

    private static void assertConverts(BigInteger unscaled, int scale) {
        BigDecimal value = new BigDecimal(unscaled, scale);
        byte[] bytes = unscaled.signum() == 0 ? new byte[0] : unscaled.toByteArray();

        assertArrayEquals(bytes, Conversions.toUnscaled(value), value::toString);
        assertEquals(value, Conversions.toDecimal(scale, bytes));
    }

    @Test
    void paddedBytesAreRead() {
        assertEquals(new BigDecimal("0.01"), Conversions.toDecimal(2, new byte[] {0, 0, 1}));
        assertEquals(
                new BigDecimal("-0.02"), Conversions.toDecimal(2, new byte[] {-1, -1, -1, -1, -1, -1, -1, -1, -2}));
    }

    @Test
    void anAmountIsReadWithoutABigInteger() {
        byte[] bytes = {1, 2, 3};
        BigDecimal[] results = new BigDecimal[1000];

        long ours = Allocation.of(() -> Arrays.setAll(results, i -> Conversions.toDecimal(2, bytes)));
        long least = Allocation.of(() -> Arrays.setAll(results, i -> BigDecimal.valueOf(0x10203, 2)));

        assertTrue(ours < 1.5 * least, ours + " bytes, against " + least);
    }
}
