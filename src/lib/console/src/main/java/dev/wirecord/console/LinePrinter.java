package dev.wirecord.console;

import dev.wirecord.json.internal.ConsoleLines;
import dev.wirecord.logical.TypeHeaders;
import java.util.StringJoiner;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Prints a record as its value alone, or as an envelope if a {@code print.} property asks for more. */
final class LinePrinter {

    private final Format keys;
    private final Format values;
    private final Format headerValues = new TextFormat();
    private final boolean usesTypeHeader;
    private final boolean printPartition;
    private final boolean printOffset;
    private final boolean printTimestamp;
    private final boolean printHeaders;
    private final boolean printKey;

    LinePrinter(ConsoleConfig config) {
        keys = config.format("key");
        values = config.format("value");
        usesTypeHeader = config.flag("type.header", false);
        printPartition = config.flag("print.partition", false);
        printOffset = config.flag("print.offset", false);
        printTimestamp = config.flag("print.timestamp", false);
        printHeaders = config.flag("print.headers", false);
        printKey = config.flag("print.key", config.hasSchema("key"));
    }

    String print(ConsumerRecord<byte[], byte[]> record) {
        Header type = usesTypeHeader ? record.headers().lastHeader(TypeHeaders.KEY) : null;
        String value =
                values.print(record.value(), type == null ? null : TypeHeaders.name(record.topic(), type.value()));
        if (!(printPartition || printOffset || printTimestamp || printHeaders || printKey)) {
            return value;
        }
        StringJoiner envelope = new StringJoiner(",", "{", "}");
        if (printPartition) {
            envelope.add(Format.member("partition", Integer.toString(record.partition())));
        }
        if (printOffset) {
            envelope.add(Format.member("offset", Long.toString(record.offset())));
        }
        if (printTimestamp) {
            envelope.add(
                    Format.member("timestamp", record.timestamp() < 0 ? "null" : Long.toString(record.timestamp())));
        }
        if (printHeaders) {
            envelope.add(Format.member("headers", headers(record.headers())));
        }
        if (printKey) {
            envelope.add(Format.member("key", keys.print(record.key())));
        }
        return envelope.add(Format.member("value", value)).toString();
    }

    /** Prints an array, because header keys may repeat. */
    private String headers(Iterable<Header> headers) {
        StringJoiner array = new StringJoiner(",", "[", "]");
        for (Header header : headers) {
            array.add("{" + Format.member("key", ConsoleLines.quote(header.key())) + ","
                    + Format.member("value", headerValues.print(header.value())) + "}");
        }
        return array.toString();
    }
}
