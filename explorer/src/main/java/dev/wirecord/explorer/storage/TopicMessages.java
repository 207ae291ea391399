package dev.wirecord.explorer.storage;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.schema.MessageSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The messages that the keys and values of topics are decoded as. A topic is identified by its name or by its id in
 * Kafka's base64 form. Thread-safe.
 */
public final class TopicMessages {

    /** Only the requested topics have aliases, but each gets a new id whenever it is recreated. */
    private static final int MAX_ALIASES = 10_000;

    private static final int MAX_OTHER_TOPICS = 5;

    private final Map<String, MessageSchema> keys;
    private final Map<String, MessageSchema> values;
    private final HeaderSchemas headerSchemas;
    private final Set<String> topics = new TreeSet<>();
    private final Map<String, String> namesById = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, String> idsByName = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<String> unseen;
    private final Set<String> others = new TreeSet<>();

    /** Creates the mapping from the schemas of keys and of values, by topic. */
    public TopicMessages(Map<String, MessageSchema> keys, Map<String, MessageSchema> values) {
        this(keys, values, CodecRegistry.of());
    }

    /** Creates a mapping in which a type header also selects among the custom messages of a registry. */
    public TopicMessages(Map<String, MessageSchema> keys, Map<String, MessageSchema> values, CodecRegistry registry) {
        this.headerSchemas = new HeaderSchemas(registry);
        this.keys = Map.copyOf(keys);
        this.values = Map.copyOf(values);
        topics.addAll(keys.keySet());
        topics.addAll(values.keySet());
        unseen = new TreeSet<>(topics);
    }

    /** Returns a mapping without topics or schemas. */
    public static TopicMessages none() {
        return new TopicMessages(Map.of(), Map.of());
    }

    /** Returns an explainer that also decodes these topics, and any other value by its type header. */
    public Explainer applyTo(Explainer explainer) {
        Explainer typed = explainer.withTypeHeader(headerSchemas::find);
        return isEmpty()
                ? typed
                : typed.withRecordSchemas(topic -> schema(keys, topic), topic -> schema(values, topic));
    }

    /** Returns a warning for each requested topic that has not occurred so far. */
    public synchronized List<String> warnings() {
        String found = others.isEmpty() ? "" : " (found " + String.join(", ", others) + ")";
        return unseen.stream()
                .map(topic -> "found no records of topic " + topic + found)
                .toList();
    }

    /** Returns whether no topic was requested. */
    public boolean isEmpty() {
        return topics.isEmpty();
    }

    Optional<String> onlyTopic() {
        return topics.size() == 1 ? topics.stream().findFirst() : Optional.empty();
    }

    /** Remembers that a name and an id identify the same topic. */
    synchronized void link(String name, String id) {
        idsByName.remove(name);
        if (topics.contains(name) || topics.contains(id)) {
            putBounded(namesById, id, name);
            putBounded(idsByName, name, id);
        }
    }

    private static void putBounded(Map<String, String> aliases, String topic, String alias) {
        aliases.put(topic, alias);
        if (aliases.size() > MAX_ALIASES) {
            aliases.remove(aliases.keySet().iterator().next());
        }
    }

    /** Returns the name of a topic if it is known, and otherwise the argument. */
    synchronized String nameOf(String topic) {
        return namesById.getOrDefault(topic, topic);
    }

    /** Notes that a topic occurred in the input, and returns whether it was requested. */
    synchronized boolean markSeen(String topic) {
        String alias = alias(topic);
        unseen.remove(topic);
        unseen.remove(alias);
        boolean isRequested = topics.contains(topic) || topics.contains(alias);
        if (!isRequested && !topic.isEmpty() && others.size() < MAX_OTHER_TOPICS) {
            others.add(topic);
        }
        return isRequested;
    }

    private synchronized Optional<MessageSchema> schema(Map<String, MessageSchema> schemas, String topic) {
        markSeen(topic);
        return Optional.ofNullable(schemas.get(schemas.containsKey(topic) ? topic : alias(topic)));
    }

    private String alias(String topic) {
        return idsByName.getOrDefault(topic, nameOf(topic));
    }
}
