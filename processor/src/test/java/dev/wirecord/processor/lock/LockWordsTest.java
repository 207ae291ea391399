package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.support.Page;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An older processor must meet a new word only in a newer format, for which it advises an upgrade. */
class LockWordsTest {

    /** The words of each format. Never edit an entry: raise {@link LockFile#FORMAT}, and add one. */
    private static final Map<Integer, String> WORDS = Map.of(5, """
            absent adapter as bool bytes coordinator-key coordinator-value currency data decimal default draft
            duration duration-millis enum epoch-days epoch-millis error-code fallback flexible float32 float64 format
            former hash header ignorable in instant int16 int32 int64 int8 json json-array json-non-null json-object
            keeps-tags local-date-time map metadata missing month-day name none nullable offset-date-time open period
            plain records removed renewed request required reserved response retired sealed set string tag text
            time-nanos type-id uint16 uint32 uri uuid versions wrapper year-month zone-id zone-offset zoned-date-time
            """);

    @Test
    void aNewWordRaisesTheFormat() throws IllegalAccessException {
        Set<String> words = new TreeSet<>();
        for (Class<?> parser : List.of(LockParser.class, FieldParser.class)) {
            for (Field field : parser.getDeclaredFields()) {
                if (field.getType() == Pattern.class) {
                    field.setAccessible(true);
                    words.addAll(literalWords(field.get(null).toString()));
                }
            }
        }
        Stream.of(MessageType.values()).map(MessageType::kafkaName).forEach(words::add);
        Stream.of(ScalarType.values()).map(ScalarType::kafkaName).forEach(words::add);
        Stream.of(Kind.values())
                .filter(kind -> LockedMeaning.isRecorded(kind) || JavaFacts.isStrict(kind))
                .map(Kind::keyword)
                .forEach(words::add);

        assertEquals(
                new TreeSet<>(Page.matches("(\\S+)", WORDS.getOrDefault(LockFile.FORMAT, ""))),
                words,
                "a new word in the wire lock needs a new format");
    }

    /** Returns the words that a regular expression matches literally. */
    private static List<String> literalWords(String regex) {
        String literals = regex.replaceAll("\\(\\?<\\w+>|\\\\[pP]\\{\\w+}|\\\\.", " ");
        return Page.matches("([a-z]{2,}(?:-[a-z]+)*)", literals);
    }
}
