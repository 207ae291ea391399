package org.example.topicnamesandids;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.TopicPair;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.ObjectList;
import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.annotation.processing.Generated;

/**
 * Reads and writes {@link TrimRequest}, API key 930.
 *
 * <pre>
 * versions  0-1
 * topics    COMPACT_ARRAY of Topic
 *
 * Topic
 * versions  0               1
 * name      COMPACT_STRING  -
 * topicId   -               UUID
 * offset    INT64           INT64
 * </pre>
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class TrimRequestCodec extends MessageCodec<TrimRequest> {
    /**
     * The one instance.
     */
    public static final MessageCodec<TrimRequest> INSTANCE = new TrimRequestCodec();

    private TrimRequestCodec() {
        super(
                TrimRequest.class,
                "TrimRequest",
                MessageType.REQUEST,
                930,
                Versions.range(0, 1),
                Versions.from(0),
                Versions.range(0, 1));
    }

    @Override
    protected TrimRequest readMessage(Input in, int version) {
        return readVersions0To1(in, version);
    }

    @Override
    protected int writeMessage(Output out, int at, TrimRequest message, int version) {
        return writeVersions0To1(out, at, message, version);
    }

    private static TrimRequest readVersions0To1(Input in, int version) {
        List<TrimRequest.Topic> topics =
                readTopicArrayVersions0To1(in, in.readCompactArrayLength(10), version);
        in.skipTaggedFields();
        return new TrimRequest(topics);
    }

    private static int writeVersions0To1(Output out, int at, TrimRequest message, int version) {
        requireRepresentable(message);
        var wireTopics = message.topics();
        requireNonNull(wireTopics, "topics");
        at = writeTopicArrayVersions0To1(out, at, wireTopics, version);
        return out.putNoTaggedFields(at);
    }

    /**
     * Refuses what the version cannot carry, rather than dropping it.
     */
    private static void requireRepresentable(TrimRequest message) {
        requireNonNull(message, "TrimRequest");
        requireNonNull(message.topics(), "topics");
    }

    private static List<TrimRequest.Topic> readTopicArrayVersions0To1(Input in, int length,
            int version) {
        if (length == 0) {
            return ObjectList.of();
        }
        TrimRequest.Topic[] elements = new TrimRequest.Topic[length];
        for (int i = 0; i < length; i++) {
            String name = version == 0 ? in.readCompactString() : "";
            UUID topicId = version >= 1 ? in.readUuid() : Uuids.ZERO;
            long offset = in.readInt64();
            in.skipTaggedFields();
            elements[i] = new TrimRequest.Topic(name, topicId, offset);
        }
        return ObjectList.wrap(elements);
    }

    private static int writeTopicArrayVersions0To1(Output out, int at,
            List<TrimRequest.Topic> array, int version) {
        List<TrimRequest.Topic> elements = indexed(array);
        int size = elements.size();
        at = out.putCompactLength(at, size);
        for (int i = 0; i < size; i++) {
            TrimRequest.Topic topic = elements.get(i);
            requireTopicRepresentable(out, topic, version);
            if (version == 0) {
                at = out.putCompactString(at, topic.name());
            }
            if (version >= 1) {
                at = out.putUuid(at, topic.topicId());
            }
            at = out.putInt64(at, topic.offset());
            at = out.putNoTaggedFields(at);
        }
        return at;
    }

    /**
     * Refuses what the version cannot carry, rather than dropping it.
     */
    private static void requireTopicRepresentable(Output out, TrimRequest.Topic topic,
            int version) {
        requireNonNull(topic, "Topic");
        if (out.looksForNulls()) {
            if (version == 0) {
                requireNonNull(topic.name(), "name");
            }
            if (version >= 1) {
                requireNonNull(topic.topicId(), "topicId");
            }
            if (version >= 1 && out.refusesDrops() && topic.name() != null && !"".equals(topic.name())) {
                throw UnsupportedVersionException.fieldNotInVersion("name", "0");
            }
            if (version == 0 && out.refusesDrops() && topic.topicId() != null && !Uuids.ZERO.equals(topic.topicId())) {
                throw UnsupportedVersionException.fieldNotInVersion("topicId", "1+");
            }
        }
    }

    @Override
    protected int nextCandidateVersion(TrimRequest message, int version, int reference) {
        return nextCandidateForTrimRequest(message, version, reference);
    }

    private static int nextCandidateForTrimRequest(TrimRequest value, int version, int reference) {
        var list2 = indexed(value.topics());
        for (int index3 = 0; index3 < list2.size(); index3++) {
            var element1 = list2.get(index3);
            int next4 = nextCandidateForTopic(element1, version, reference);
            if (next4 != version) {
                return next4;
            }
        }
        return version;
    }

    private static int nextCandidateForTopic(TrimRequest.Topic value, int version, int reference) {
        if (version >= 1 && reference <= 0 && value.name() != null && !"".equals(value.name())) {
            return Integer.MAX_VALUE;
        }
        if (version == 0 && ((reference < 0 || reference >= 1)
                && value.topicId() != null && !Uuids.ZERO.equals(value.topicId()))) {
            return 1;
        }
        return version;
    }

    @Override
    public boolean mapsTopics() {
        return true;
    }

    private static TrimRequest.Topic mapTopics(TrimRequest.Topic value,
            UnaryOperator<TopicPair> mapper) {
        TopicPair topic = mapper.apply(new TopicPair(value.name(), value.topicId()));
        return new TrimRequest.Topic(topic.name(), topic.id(), value.offset());
    }

    @Override
    public TrimRequest mapTopics(TrimRequest value, UnaryOperator<TopicPair> mapper) {
        List<TrimRequest.Topic> list0 = null;
        if (value.topics() != null) {
            list0 = new ArrayList<>(value.topics().size());
            for (TrimRequest.Topic element : value.topics()) {
                list0.add(mapTopics(element, mapper));
            }
            list0 = Collections.unmodifiableList(list0);
        }
        return new TrimRequest(list0);
    }

    @Override
    protected MessageSchema createSchema() {
        StructSchema topic = StructSchema.of(
                "Topic",
                FieldSchema.of("Name", ScalarType.STRING)
                        .versions("0")
                        .ignorable()
                        .about("its name")
                        .entityType(EntityType.TOPIC_NAME),
                FieldSchema.of("TopicId", ScalarType.UUID)
                        .versions("1+")
                        .ignorable()
                        .about("its id"),
                FieldSchema.of("Offset", ScalarType.INT64)
                        .about("the first offset to keep"));
        StructSchema trimRequest = StructSchema.of(
                "TrimRequest",
                FieldSchema.array("Topics", topic)
                        .about("the topics"));
        return schemaOf(List.of(), false, trimRequest,
                "Trims topics.");
    }

    static final long WIRECORD_SOURCE_HASH = 0xd8239be177a4b491L;
}
