package dev.wirecord.explorer.site;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.facts.ErrorOrigin;
import java.util.Arrays;
import java.util.List;

/**
 * The page of all error codes.
 *
 * @param rows a row for each, by code
 */
public record ErrorPage(List<Row> rows) {

    /**
     * An error.
     *
     * @param error its code, name and meaning
     * @param origin where people meet it
     */
    public record Row(KafkaError error, ErrorOrigin origin) {}

    static ErrorPage make() {
        return new ErrorPage(Arrays.stream(KafkaError.values())
                .map(error -> new Row(error, ErrorOrigin.of(error)))
                .toList());
    }
}
