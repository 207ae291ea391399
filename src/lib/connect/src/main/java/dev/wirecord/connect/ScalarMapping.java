package dev.wirecord.connect;

import java.util.function.Function;
import org.apache.kafka.connect.data.SchemaBuilder;

/** A {@link Mapping} of a single value, whose schema can still be made optional. */
record ScalarMapping(SchemaBuilder schema, Function<Object, Object> conversion) {}
