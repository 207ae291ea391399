package dev.wirecord.explorer.facts;

import dev.wirecord.json.internal.FactLines;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps librdkafka's descriptions of broker errors, which do not always include the error name, to error codes. */
public final class LibrdkafkaErrors {

    private static final Pattern SENTENCE = Pattern.compile("Broker: (.*)", Pattern.DOTALL);

    /** Codes with a few words of their sentences, of which the first that fit count. */
    private static final List<String> WORDS = FactLines.of(LibrdkafkaErrors.class, "librdkafka-errors.txt");

    private LibrdkafkaErrors() {}

    /** The code of the error that a text describes; empty when it is none of these. */
    public static OptionalInt codeOf(String text) {
        Matcher sentence = SENTENCE.matcher(text);
        if (!sentence.find()) {
            return OptionalInt.empty();
        }
        String said = sentence.group(1).toLowerCase(Locale.ROOT);
        return WORDS.stream()
                .map(line -> line.split(" ", 2))
                .filter(line -> said.contains(line[1]))
                .mapToInt(line -> Integer.parseInt(line[0]))
                .findFirst();
    }
}
