package dev.wirecord.console;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;

/** The record of the manual. */
@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
record Order(
        String customer,
        BigDecimal total,
        Status status,
        @KafkaField(versions = "1+") Optional<LocalDate> due) {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Key(long id) {}

    byte[] bytes(int version) {
        return OrderCodec.INSTANCE.encodeWithVersion(this, version);
    }
}
