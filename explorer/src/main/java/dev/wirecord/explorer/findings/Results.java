package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.NameText;
import dev.wirecord.explorer.inspect.Problem;
import dev.wirecord.frame.FailureFrame;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Lists the error codes of a response, including {@code NONE}, with what each applies to. It goes by the schema, so custom APIs work too. */
final class Results {

    /** Names are empty, and the partition is -1, where they do not apply. */
    record Resource(String group, String topic, int partition) {
        static final Resource NONE = new Resource("", "", -1);
    }

    /** The message is the broker's, and empty if it sent none. */
    record Result(Resource resource, KafkaError error, String message) {}

    /** What redaction leaves of a message that may quote a secret. */
    private static final String MASK = "***";

    private final UnaryOperator<String> topicNames;
    private final Set<String> groups;
    private final List<Result> results = new ArrayList<>();

    private Results(UnaryOperator<String> topicNames, List<String> groups) {
        this.topicNames = topicNames;
        this.groups = new HashSet<>(groups);
    }

    static List<Result> of(DecodedExchange exchange, UnaryOperator<String> topicNames) {
        ExchangeDetails details = exchange.details();
        List<String> groups = details.groups();
        Results walk = new Results(topicNames, groups);
        if (exchange.decoder().hasResponseSchema()
                && details.problems().stream()
                        .noneMatch(problem -> problem.kind() == Problem.Kind.MALFORMED_RESPONSE)) {
            Resource whole =
                    groups.size() == 1 ? new Resource(NameText.abbreviate(groups.get(0)), "", -1) : Resource.NONE;
            MessageSchema schema =
                    exchange.decoder().registry().response(details.apiKey()).schema();
            Optional<FailureFrame> failed =
                    exchange.exchange().answer().flatMap(frame -> FailureFrame.read(schema, details.version(), frame));
            if (failed.isPresent()) {
                String message = Objects.requireNonNullElse(failed.get().message(), "");
                return List.of(new Result(whole, failed.get().error(), NameText.abbreviate(message.strip())));
            }
            walk.add(schema.body(), exchange.response(), whole);
        }
        return walk.results;
    }

    private void add(StructSchema struct, FieldValues values, Resource outer) {
        Resource resource = resource(struct, values, outer);
        for (FieldSchema field : struct.fields()) {
            Object value = values.get(field.name());
            StructSchema nested = field.struct();
            if (value instanceof Short code && FieldHints.isErrorCode(field)) {
                results.add(new Result(
                        resource,
                        KafkaError.of(code).orElse(KafkaError.UNKNOWN_SERVER_ERROR),
                        code == 0 ? "" : message(values, field.name())));
            } else if (nested != null && value instanceof FieldValues part) {
                add(nested, part, resource);
            } else if (nested != null) {
                Fields.structs(values, field.name()).forEach(part -> add(nested, part, resource));
            }
        }
    }

    /** Returns a topic's id in base64, or its name in the versions without ids. */
    static String topicOf(FieldValues topic, String nameField) {
        return topic.get("TopicId") instanceof UUID id
                ? Uuids.toBase64(id)
                : NameText.abbreviate(Fields.string(topic, nameField));
    }

    /** Returns the message next to an error code. That of the first rejected record is more specific than its batch's. */
    static String message(FieldValues values, String codeField) {
        String message = Fields.structs(values, "RecordErrors").stream()
                .map(record -> Fields.string(record, "BatchIndexErrorMessage"))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(Fields.string(values, codeField.replace("ErrorCode", "ErrorMessage")));
        return message.equals(MASK) ? "" : NameText.abbreviate(message.strip());
    }

    private Resource resource(StructSchema struct, FieldValues values, Resource outer) {
        String group = outer.group();
        String topic = values.get("TopicId") instanceof UUID id && !id.equals(new UUID(0, 0))
                ? topicNames.apply(Uuids.toBase64(id))
                : outer.topic();
        for (FieldSchema field : struct.fields()) {
            if (values.get(field.name()) instanceof String name && !name.isEmpty()) {
                if (field.entityType() == EntityType.TOPIC_NAME) {
                    topic = NameText.abbreviate(name);
                } else if (field.entityType() == EntityType.GROUP_ID
                        || (field.name().equals("Key") && groups.contains(name))) {
                    // FindCoordinator's key has no entity type, because it can also be a transactional id.
                    group = NameText.abbreviate(name);
                }
            }
        }
        int partition = (int) Fields.number(values, "Partition", Fields.partition(values));
        return new Resource(group, topic, partition < 0 ? outer.partition() : partition);
    }
}
