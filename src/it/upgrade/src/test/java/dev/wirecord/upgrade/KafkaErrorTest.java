package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class KafkaErrorTest {

    private static final String FILE = Sources.RUNTIME + "conversation/KafkaError.java";

    /** Matches a constant with the separator after it. The groups are the declaration and the code. */
    private static final Pattern CONSTANT =
            Pattern.compile("^(    [A-Z_0-9]+\\(\\s*(-?\\d+),.*?\"\\))[,;]\n", Pattern.MULTILINE | Pattern.DOTALL);

    @Test
    void everyErrorOfKafkaHasAConstant() throws IOException {
        GeneratedTable.check(FILE, source -> {
            List<MatchResult> existing = CONSTANT.matcher(source).results().toList();
            Map<Integer, String> constants = new TreeMap<>();
            existing.forEach(constant -> constants.put(Integer.valueOf(constant.group(2)), constant.group(1)));
            for (Errors error : Errors.values()) {
                // The description stays empty, because Kafka's text must not be copied.
                constants.putIfAbsent(
                        (int) error.code(),
                        "    " + error.name() + "(" + error.code() + ", " + isRetriable(error) + ", \"\")");
            }
            return NewestKafka.withRelease(source.substring(0, existing.get(0).start())
                    + String.join(",\n", constants.values()) + ";\n"
                    + source.substring(existing.get(existing.size() - 1).end()));
        });
    }

    @Test
    void namesAndRetriesAreKafkas() {
        Set<String> differences = new TreeSet<>();
        for (KafkaError error : KafkaError.values()) {
            Errors kafka = Errors.forCode(error.code());
            if (!kafka.name().equals(error.name())) {
                differences.add(error + " name=" + kafka.name());
            } else if (isRetriable(kafka) != error.isRetriable()) {
                differences.add(error + " retriable=" + isRetriable(kafka));
            }
        }

        ReviewedList.named("error-differences")
                .assertEqualTo(differences, FILE, "adopt these values of Kafka, without renaming a released constant");
    }

    private static boolean isRetriable(Errors error) {
        return error.exception() instanceof RetriableException;
    }

    @Test
    void everyErrorIsFoundByItsCode() {
        KafkaError[] all = KafkaError.values();

        ManualWork.assertNone(
                FILE,
                "of(code) requires codes without gaps; make it find these errors",
                Stream.of(all)
                        .filter(error -> !KafkaError.of(error.code()).equals(Optional.of(error)))
                        .map(KafkaError::name)
                        .toList());
        for (int unused : new int[] {-2, all[all.length - 1].code() + 1, Integer.MIN_VALUE, Integer.MAX_VALUE}) {
            assertEquals(Optional.empty(), KafkaError.of(unused));
        }
    }

    @Test
    void everyErrorHasItsOwnDescription() {
        Set<String> seen = new HashSet<>();

        ManualWork.assertNone(
                FILE,
                "describe each of these errors in one sentence, without copying Kafka's",
                Stream.of(KafkaError.values())
                        .filter(error -> !error.meaning().matches("[A-Z].+\\.") || !seen.add(error.meaning()))
                        .map(KafkaError::name)
                        .toList());
    }

    /** A row has the code, the exception that Kafka's clients throw, and the first release with the error. */
    @Test
    void everyErrorHasItsExceptionAndRelease() throws IOException {
        GeneratedTable.check("src/web/views/src/main/resources/dev/wirecord/explorer/facts/errors.csv", text -> {
            Map<Integer, String[]> rows = new TreeMap<>();
            text.lines().map(line -> line.split(",", -1)).forEach(row -> rows.put(Integer.valueOf(row[0]), row));
            for (Errors error : Errors.values()) {
                String[] row = rows.computeIfAbsent(
                        (int) error.code(), code -> new String[] {code.toString(), "", NewestKafka.RELEASE});
                row[1] = error.exception() == null
                        ? ""
                        : error.exception().getClass().getSimpleName();
            }
            return rows.values().stream()
                    .map(row -> String.join(",", row) + "\n")
                    .collect(Collectors.joining());
        });
    }
}
