package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.List;

/** Rejects a batch because of individual records, which the response identifies (KIP-467). */
public final class InvalidRecords extends ApiErrorException {

    private static final long serialVersionUID = 1L;

    /**
     * The error of one record.
     *
     * @param index the position of the record in its batch
     * @param error INVALID_RECORD or INVALID_TIMESTAMP
     * @param message the text for the producer
     */
    public record RecordError(int index, KafkaError error, String message) {}

    private final transient List<RecordError> errors;

    InvalidRecords(List<RecordError> errors) {
        super(
                errors.stream().anyMatch(each -> each.error() == KafkaError.INVALID_TIMESTAMP)
                        ? KafkaError.INVALID_TIMESTAMP
                        : KafkaError.INVALID_RECORD,
                errors.get(0).message());
        this.errors = List.copyOf(errors);
    }

    /** Returns the errors in the order of their records. */
    public List<RecordError> errors() {
        return errors;
    }
}
