package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import java.util.List;
import java.util.UUID;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            @KafkaField(defaultValue = "yes") boolean flag,
            //                         ^ [DefaultUnreadable] "yes" is not a valid default for flag: a bool is "true" or "false". For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "1_000") int timeoutMs,
            //                         ^ [DefaultUnreadable] "1_000" is not a valid default for timeoutMs: an int32 is a number from -2147483648 to 2147483647, decimal or 0x hex. For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "010") short octal,
            //                         ^ [DefaultUnreadable] "010" is not a valid default for octal: an int16 is a number from -32768 to 32767, decimal or 0x hex. For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "65536", type = WireType.UINT16) int port,
            //                         ^ [DefaultUnreadable] "65536" is not a valid default for port: a uint16 is a number from 0 to 65535, decimal or 0x hex. For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "null") long offset,
            //                         ^ [DefaultUnreadable] "null" is not a valid default for offset: an int64 is a number from -9223372036854775808 to 9223372036854775807, decimal or 0x hex. For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "half") double ratio,
            //                         ^ [DefaultUnreadable] "half" is not a valid default for ratio: a float64 is a decimal number, "NaN" or "Infinity". For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "0-0-0-0-0") UUID id,
            //                         ^ [DefaultUnreadable] "0-0-0-0-0" is not a valid default for id: a UUID is 32 hex digits with dashes, or 22 characters of URL-safe base64. For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "a,b") List<String> topics,
            //                         ^ [DefaultUnreadable] "a,b" is not a valid default for topics: []string has no default but "" and "null". For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "{}", nullable = "0+") Entry entry,
            //                         ^ [DefaultUnreadable] "{}" is not a valid default for entry: Entry has no default but "" and "null". For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.
            @KafkaField(defaultValue = "00") byte[] data) {}
            //                         ^ [DefaultUnreadable] "00" is not a valid default for data: bytes has no default but "" and "null". For a new field, correct or remove `defaultValue`. If the field is already released, undo your edit instead.

    record Entry(int id) {}
}
