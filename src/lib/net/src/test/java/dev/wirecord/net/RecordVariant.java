package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;

/** The ways in which a user declares one of Kafka's APIs with its message names and bytes. */
enum RecordVariant {
    /** Has no entity types, map keys, tagged fields or defaults, and holds batches as bytes. */
    UNMARKED(false, false, UnmarkedRequest.class, UnmarkedResponse.class),
    UNMARKED_WITH_OTHER_NAMES(false, true, RenamedRequest.class, RenamedResponse.class),
    MARKED_WITH_OTHER_NAMES(true, true, MarkedRequest.class, MarkedResponse.class);

    record UnmarkedRequest(FieldValues values) implements OwnCodec.Message {}

    record UnmarkedResponse(FieldValues values) implements OwnCodec.Message {}

    record RenamedRequest(FieldValues values) implements OwnCodec.Message {}

    record RenamedResponse(FieldValues values) implements OwnCodec.Message {}

    record MarkedRequest(FieldValues values) implements OwnCodec.Message {}

    record MarkedResponse(FieldValues values) implements OwnCodec.Message {}

    private final boolean hasMarks;
    private final boolean hasOtherNames;
    private final Class<? extends OwnCodec.Message> request;
    private final Class<? extends OwnCodec.Message> response;

    RecordVariant(
            boolean hasMarks,
            boolean hasOtherNames,
            Class<? extends OwnCodec.Message> request,
            Class<? extends OwnCodec.Message> response) {
        this.hasMarks = hasMarks;
        this.hasOtherNames = hasOtherNames;
        this.request = request;
        this.response = response;
    }

    /** Returns the catalog, with this variant in place of one API. */
    CodecRegistry registry(int apiKey) {
        return registry(apiKey, Versions.ALL);
    }

    /** Returns the catalog, with some versions of this variant in place of one API. */
    CodecRegistry registry(int apiKey, Versions versions) {
        return Catalog.REGISTRY.with(
                new OwnCodec<>(request, message(Catalog.REGISTRY.request(apiKey).schema(), versions)),
                new OwnCodec<>(
                        response, message(Catalog.REGISTRY.response(apiKey).schema(), versions)));
    }

    private MessageSchema message(MessageSchema kafka, Versions versions) {
        return new MessageSchema(
                kafka.name(),
                kafka.type(),
                kafka.apiKey(),
                kafka.versions().intersect(versions),
                kafka.flexible(),
                List.of(),
                kafka.latestVersionUnstable(),
                struct(kafka.body()),
                "");
    }

    private StructSchema struct(StructSchema kafka) {
        List<FieldSchema> fields = new ArrayList<>();
        for (FieldSchema field : kafka.fields()) {
            if (hasMarks || !field.hasTag()) {
                fields.add(field(field, hasOtherNames ? "Field" + fields.size() : field.name()));
            }
        }
        return new StructSchema(kafka.name(), kafka.versions(), fields);
    }

    private FieldSchema field(FieldSchema kafka, String name) {
        return new FieldSchema(
                name,
                type(kafka.type()),
                kafka.versions(),
                kafka.nullable(),
                kafka.tagged(),
                kafka.tag(),
                kafka.flexible(),
                hasMarks ? kafka.defaultText() : null,
                true,
                hasMarks && kafka.mapKey(),
                hasMarks ? kafka.entityType() : EntityType.UNKNOWN,
                false,
                "");
    }

    private FieldType type(FieldType kafka) {
        if (kafka instanceof ArrayType array) {
            return new ArrayType(type(array.element()));
        }
        if (kafka instanceof StructSchema struct) {
            return struct(struct);
        }
        return kafka == ScalarType.RECORDS && !hasMarks ? ScalarType.BYTES : kafka;
    }
}
