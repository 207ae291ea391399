package dev.wirecord.explain;

import dev.wirecord.io.ByteReader;
import dev.wirecord.record.Record;
import dev.wirecord.schema.MessageSchema;
import org.jspecify.annotations.Nullable;

/** What keys and values of records are. Where it is nothing that is known, the answer is null. */
interface RecordContents {

    /** Anything: most records are their users' own. */
    RecordContents ANYTHING = new RecordContents() {
        @Override
        public NestedMessage key(ByteReader key) {
            return null;
        }

        @Override
        public NestedMessage value(ByteReader key, ByteReader value) {
            return null;
        }
    };

    /** What the key is. */
    NestedMessage key(ByteReader key);

    /**
     * What the value is.
     *
     * @param key the key, null when there is none
     */
    NestedMessage value(ByteReader key, ByteReader value);

    /** Returns the schema that the caller declared for all keys, or null. */
    default @Nullable MessageSchema keySchema() {
        return null;
    }

    /** Returns the schema that the caller declared for all values, or null. */
    default @Nullable MessageSchema valueSchema() {
        return null;
    }

    /** Returns how the record's type header contradicts {@link #valueSchema}, or an empty string. */
    default String typeMismatch() {
        return "";
    }

    /** Returns the contents of one record, which may depend on its headers. */
    default RecordContents of(Record record) {
        return this;
    }

    /** Returns the contents of the record whose key is next in the reader, without moving it. */
    default RecordContents of(ByteReader fromKey) {
        return this;
    }

    /**
     * The contents of the records of a topic.
     *
     * @param topic its name or its id; null when neither is known
     */
    static RecordContents ofTopic(Object topic, KnownMessages known) {
        if (topic instanceof String name && CoordinatorRecords.TOPICS.contains(name)) {
            return new CoordinatorRecords(name, known);
        }
        boolean metadata = MetadataRecords.CLUSTER_ID.equals(topic)
                || (topic instanceof String name && MetadataRecords.TOPICS.contains(name));
        return metadata ? new MetadataRecords(topic, known) : ANYTHING;
    }
}
