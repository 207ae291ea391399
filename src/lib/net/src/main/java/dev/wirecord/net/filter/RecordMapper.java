package dev.wirecord.net.filter;

import dev.wirecord.net.rule.RequestContext;
import dev.wirecord.record.Record;
import java.io.IOException;

/**
 * Validates or changes one record for {@link Filter#records}. It must be thread-safe, and must not block.
 *
 * <p>Offsets, timestamps, sequence numbers and compression stay. Message formats 0 and 1 become format 2 if they are
 * changed. The text of an exception other than {@link RecordRejectedException} goes only to the log, because it can
 * contain secrets.
 */
@FunctionalInterface
public interface RecordMapper {

    /**
     * Returns the record itself, or a copy from {@link Record#withKey}, {@link Record#withValue} or {@link
     * Record#withHeaders}. It also gets tombstones, whose value is null, but no control records. Clients retry, so it can get
     * the same record several times.
     *
     * @param topic the topic's name, also if the request has only its id
     * @param record valid until the method returns; its {@link Record#batch() batch} is already decompressed
     * @throws RecordRejectedException to reject the record with a message for the client
     * @throws OutageException if a service that the mapper needs is unavailable. Producers retry the batch, and a share
     *     group gets the record again when its lock has expired
     * @throws Exception to reject the record without a message; the exception is logged. An {@link IOException}, also as a
     *     cause, marks an outage: a share group gets the record again only when its lock has expired. After a network
     *     failure or a timeout, such as {@link java.net.ConnectException}, producers also retry the batch
     */
    Record map(String topic, Record record, RequestContext context) throws Exception;

    /** Returns the mapper for a direction that needs none. The filter does not read the records of that direction. */
    static RecordMapper unchanged() {
        return RecordFilter.UNCHANGED;
    }
}
