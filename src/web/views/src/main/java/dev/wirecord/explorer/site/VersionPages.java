package dev.wirecord.explorer.site;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ApiFacts;
import dev.wirecord.explain.ApiFacts.Fact;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.input.detect.PrefixedTree;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Makes the pages of versions out of an example and the smallest message. */
final class VersionPages {

    private static final String SMALLEST = "smallest-";

    private final CodecRegistry registry;
    private final Explainer explainer;

    VersionPages(CodecRegistry registry) {
        this.registry = registry;
        this.explainer = new Explainer(registry);
    }

    VersionPage of(Subject subject, int version) {
        return subject.isApi() ? api(subject, version) : message(subject, version);
    }

    private VersionPage api(Subject subject, int version) {
        int apiKey = subject.apiKey();
        MessageSchema request = subject.first();
        MessageSchema response = subject.messages().get(1);
        MessageTree smallestRequest = request(SmallestMessage.request(registry, apiKey, version));
        MessageTree smallestResponse = response(SmallestMessage.response(registry, apiKey, version), apiKey, version);
        return page(
                subject,
                version,
                Intro.of(subject, version, List.of(smallestRequest, smallestResponse)),
                ApiFacts.of(registry, apiKey, version).facts(),
                List.of(
                        example("request", "Request", request(ExampleMessage.request(registry, request, version))),
                        example(
                                "response",
                                "Response",
                                response(
                                        ExampleMessage.response(registry, request, response, version),
                                        apiKey,
                                        version))),
                List.of(
                        smallest("request", "Smallest request", smallestRequest),
                        smallest("response", "Smallest response", smallestResponse)));
    }

    private MessageTree request(byte[] frame) {
        return explainer.request(ByteBuffer.wrap(frame));
    }

    private MessageTree response(byte[] frame, int apiKey, int version) {
        return explainer.response(ByteBuffer.wrap(frame), apiKey, version);
    }

    private MessageView example(String id, String heading, MessageTree tree) {
        return MessageViews.of(registry, id, heading, tree);
    }

    private MessageView smallest(String id, String heading, MessageTree tree) {
        return MessageViews.of(registry, SMALLEST + id, heading, tree, id);
    }

    private VersionPage message(Subject subject, int version) {
        MessageSchema schema = subject.first();
        MessageTree smallest = explain(schema, version, SmallestMessage.body(schema, version));
        MessageTree example = explain(schema, version, ExampleMessage.body(registry, schema, version));
        return page(
                subject,
                version,
                Intro.of(subject, version, List.of(smallest)),
                facts(schema, version, smallest.root().size()),
                List.of(example("message", "Message", example)),
                List.of(smallest("message", "Smallest message", smallest)));
    }

    private MessageTree explain(MessageSchema schema, int version, byte[] body) {
        return isRecordValue(schema)
                ? PrefixedTree.of(explainer, schema, ExampleMessage.withVersion(version, body))
                : explainer.body(schema, version, body);
    }

    /** Returns whether the message is one that the serde writes, with a version prefix. */
    private boolean isRecordValue(MessageSchema schema) {
        return schema.type() == MessageType.DATA && CustomNames.isCustom(registry, schema.name());
    }

    private static VersionPage page(
            Subject subject,
            int version,
            List<String> intro,
            List<Fact> facts,
            List<MessageView> examples,
            List<MessageView> smallest) {
        List<MessageView> all = new ArrayList<>(examples);
        all.addAll(smallest);
        return new VersionPage(subject, version, intro, named(facts), LegendEntry.of(all), examples, smallest);
    }

    /** The facts are those of the smallest messages, and say so beside others. */
    private static List<Fact> named(List<Fact> facts) {
        return facts.stream()
                .map(fact -> switch (fact.name()) {
                    case "Request size" -> new Fact("Smallest request", fact.value());
                    case "Response size" -> new Fact("Smallest response", fact.value());
                    default -> fact;
                })
                .toList();
    }

    private List<Fact> facts(MessageSchema schema, int version, int size) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("Kind", schema.type().kafkaName()));
        if (schema.apiKey() != MessageSchema.NO_API_KEY) {
            facts.add(new Fact("Type id", String.valueOf(schema.apiKey())));
        }
        facts.add(new Fact("Encoded at", "v" + version));
        if (isRecordValue(schema)) {
            facts.add(new Fact("Version prefix", "int16, written by the serde"));
        }
        facts.add(new Fact("Flexible versions", schema.flexible().toString()));
        facts.add(new Fact("Versions", schema.versions().toString()));
        facts.add(new Fact("Smallest size", Sizes.bytes(size)));
        return facts;
    }
}
