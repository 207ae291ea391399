package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.time.Period;
import java.time.YearMonth;
import java.util.Optional;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A type that is stored as its text cannot parse the empty default of a string. */
@Tag("slow")
class StandardTextDefaultsTest extends AdviceFixture {

    private static JavaFileObject request(String versions, String components) {
        return withAnnotation(
                "@KafkaMessage(type = MessageType.REQUEST, apiKey = 1000, name = 'OrderRequest', versions = '%s', flexible = '0+')"
                        .formatted(versions),
                components,
                "public record Money(long cents, Currency currency) {}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tag = 0         | Currency
            tag = 0         | ZoneId
            tag = 0         | ZoneOffset
            versions = "1+" | YearMonth
            versions = "1+" | MonthDay
            versions = "1+" | Period
            versions = "1+" | Money
            """)
    void aNewFieldNeedsADefault(String attribute, String type) throws Exception {
        MessageCodec<Object> old = compile(request("0", "int id"));
        String components = "int id, @(" + attribute + ") %s added";

        String error = errors(clean("-proc:only").compile(request("0-1", components.formatted(type))))
                .getFirst();

        assertTrue(
                error.contains("[DefaultMissing] added can be absent") && error.contains("has no empty value"), error);
        MessageCodec<Object> next =
                compile(request("0-1", components.formatted(Page.code(error).getFirst())));
        assertEquals(create(next, 7, Optional.empty()), pass(create(old, 7), old, next));
        assertEquals(create(old, 7), pass(create(next, 7, Optional.empty()), next, old));
    }

    @ParameterizedTest
    @CsvSource({"Currency, euro", "ZoneId, Europe/Nowhere", "ZoneOffset, 1h", "YearMonth, 2030-13", "Period, 14"})
    void aDefaultMustBeAValue(String type, String text) throws IOException {
        assertRejected(
                "[DefaultUnreadable]",
                clean("-proc:only"),
                request("0", "@(tag = 0, defaultValue = '%s') %s added".formatted(text, type)));
    }

    @Test
    void aDefaultInAnotherNotationCanBeWrittenInAnOldVersion() throws Exception {
        MessageCodec<Object> old = compile(request("0", "int id"));

        MessageCodec<Object> next =
                compile(request("0-1", "int id, @(versions = '1+', defaultValue = 'P2W') Period term"));

        assertEquals(create(old, 7), pass(create(next, 7, Period.ofWeeks(2)), next, old));
        assertEquals(create(next, 7, Period.ofWeeks(2)), pass(create(old, 7), old, next));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2030-01", "-0001-01", "+10000-12"})
    void aDefaultMonthHasTheTextThatTheCodecWrites(String month) throws Exception {
        MessageCodec<Object> codec =
                compile(request("0", "@(tag = 0, defaultValue = '" + month + "') YearMonth month"));

        assertArrayEquals(new byte[] {0}, codec.at(0).encode(create(codec, YearMonth.parse(month))));
    }

    @Test
    void aFieldThatIsNeverAbsentNeedsNoDefault() throws IOException {
        edit(request("0", "Currency currency, Money price, @(tag = 0) List<Money> fees"));
    }
}
