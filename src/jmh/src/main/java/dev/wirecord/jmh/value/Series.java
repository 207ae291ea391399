package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.Arrays;
import java.util.Objects;

/** A time series in primitive arrays of equal length. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
@SuppressWarnings("ArrayRecordComponent") // Arrays are what is measured; equals compares their contents.
public record Series(long id, long[] times, double[] values) {

    @Override
    public boolean equals(Object other) {
        return other instanceof Series that
                && id == that.id
                && Arrays.equals(times, that.times)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, Arrays.hashCode(times), Arrays.hashCode(values));
    }
}
