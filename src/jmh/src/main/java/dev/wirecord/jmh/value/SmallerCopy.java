package dev.wirecord.jmh.value;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.jmh.wide.NamedSparseEvent;
import dev.wirecord.jmh.wide.NamedSparseEventCodec;
import dev.wirecord.jmh.wide.SparseEvent;
import dev.wirecord.jmh.wide.SparseProtobuf;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.type.TaggedFields;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A consumer's copy with 5 of the 60 fields of {@link EventShape#SPARSE}. */
public enum SmallerCopy {
    /** Skips the other fields. */
    SKIPPING,
    /** Keeps the other fields. Of the baselines, only Protobuf can do that too. */
    KEEPING;

    @KafkaEvent(byName = true, name = "NamedSparseEvent")
    public record FiveFields(
            @Nullable String field0,
            @Nullable Long field11,
            @Nullable String field22,
            @Nullable Instant field33,
            @Nullable String field44) {

        static FiveFields of(SparseEvent event) {
            return new FiveFields(event.field0(), event.field11(), event.field22(), event.field33(), event.field44());
        }
    }

    @KafkaEvent(byName = true, name = "NamedSparseEvent")
    public record KeptFields(
            @Nullable String field0,
            @Nullable Long field11,
            @Nullable String field22,
            @Nullable Instant field33,
            @Nullable String field44,
            TaggedFields others) {}

    /** Returns Wirecord's serde. */
    public Format<?> serde() {
        return switch (this) {
            case SKIPPING ->
                serde(
                        SmallerCopy_FiveFieldsCodec.INSTANCE,
                        event -> new FiveFields(
                                event.field0(), event.field11(), event.field22(), event.field33(), event.field44()));
            case KEEPING ->
                serde(
                        SmallerCopy_KeptFieldsCodec.INSTANCE,
                        event -> SmallerCopy_KeptFieldsCodec.INSTANCE.decodeWithVersion(
                                NamedSparseEventCodec.INSTANCE.encodeWithVersion(event, 1)));
        };
    }

    private static <C> Format<?> serde(MessageCodec<C> copy, Function<NamedSparseEvent, C> expected) {
        Events events = new Events();
        return new Format<>(
                () -> NamedSparseEvent.random(events),
                NamedSparseEvent.class,
                WirecordSerializer.of(NamedSparseEventCodec.INSTANCE),
                WirecordDeserializer.of(copy),
                expected);
    }

    /** Returns Protobuf. */
    public Format<?> protobuf() {
        Parser<Proto.FiveFields> parser = Proto.FiveFields.parser();
        return ProtobufFormats.of(
                events(),
                SparseEvent.class,
                SparseProtobuf::of,
                this == KEEPING ? parser : DiscardUnknownFieldsParser.wrap(parser),
                this::expectedProtobuf);
    }

    private Proto.FiveFields expectedProtobuf(SparseEvent event) {
        try {
            Proto.FiveFields copy =
                    Proto.FiveFields.parseFrom(SparseProtobuf.of(event).toByteArray());
            return this == KEEPING
                    ? copy
                    : copy.toBuilder()
                            .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                            .build();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns Fory's compatible mode. */
    public Format<?> fory() {
        return ForyFormats.ofCopy(events(), SparseEvent.class, FiveFields.class, FiveFields::of);
    }

    /** Returns Jackson databind. */
    public Format<?> jackson() {
        return JacksonFormats.ofCopy(events(), SparseEvent.class, FiveFields.class, FiveFields::of);
    }

    private static Supplier<SparseEvent> events() {
        Events events = new Events();
        return () -> SparseEvent.random(events);
    }
}
