package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SingletonKeysTest {

    record Price(long amount, Currency currency, DayOfWeek day, List<DayOfWeek> days) {}

    record InOptional(Optional<Price> price) {}

    record InMap(Map<String, List<Price>> prices) {}

    record BesideAnEnum(DayOfWeek day, Price price) {}

    sealed interface Union {
        record Free() implements Union {}

        record Paid(Price price) implements Union {}
    }

    record InUnion(Union union) {}

    record Stable(
            OpenEnum<DayOfWeek> day,
            ZoneId zone,
            Locale locale,
            UUID id,
            BigDecimal amount,
            ByteBuffer data,
            int number,
            List<Stable> children,
            Declared declared,
            TaggedFields unknown) {}

    record Declared(Price price) {
        @Override
        public int hashCode() {
            return Long.hashCode(price.amount());
        }
    }

    record DeclaredFinal(DayOfWeek day) {
        @Override
        public final int hashCode() {
            return ("day " + day.name()).hashCode();
        }
    }

    private static String rejection(Class<?> key) {
        return String.valueOf(assertThrows(IllegalStateException.class, () -> SingletonKeys.reject(key))
                .getMessage());
    }

    @Test
    void theErrorHasAMethodWithoutIdentityHashCodes() {
        assertEquals(
                Price.class.getName()
                        + " is a keyBy key, but Price.currency has the hash code of java.util.Currency, which"
                        + " differs in each JVM, so a restored job would not find its state. Declare this method in Price:"
                        + " @Override public int hashCode() { return java.util.Objects.hash(amount,"
                        + " currency == null ? null : currency.getCurrencyCode(), day == null ? null : day.name()); }",
                rejection(Price.class));
    }

    @ParameterizedTest
    @ValueSource(classes = {InOptional.class, InMap.class, BesideAnEnum.class, Union.class, InUnion.class})
    void theInnermostRecordIsNamed(Class<?> key) {
        String message = rejection(key);

        assertTrue(message.startsWith(key.getName() + " is a keyBy key, but Price.currency has"), message);
    }

    @ParameterizedTest
    @ValueSource(classes = {Stable.class, Declared.class, DeclaredFinal.class})
    void aStableKeyIsAccepted(Class<?> key) {
        assertDoesNotThrow(() -> SingletonKeys.reject(key));
    }
}
