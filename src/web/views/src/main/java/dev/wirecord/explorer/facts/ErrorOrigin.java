package dev.wirecord.explorer.facts;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.json.internal.FactLines;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Where people meet an error.
 *
 * @param exception the exception that Kafka's Java clients throw, without its package; empty for {@link KafkaError#NONE}
 * @param release the first release of Kafka that has the error; empty when it is older than 0.9
 */
public record ErrorOrigin(String exception, String release) {

    private static final Map<String, ErrorOrigin> BY_CODE = FactLines.of(ErrorOrigin.class, "errors.csv").stream()
            .map(line -> line.split(",", -1))
            .collect(Collectors.toMap(columns -> columns[0], columns -> new ErrorOrigin(columns[1], columns[2])));

    /** The origin of an error. */
    public static ErrorOrigin of(KafkaError error) {
        return Objects.requireNonNull(BY_CODE.get(String.valueOf(error.code())), error::name);
    }
}
