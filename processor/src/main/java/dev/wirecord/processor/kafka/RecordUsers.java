package dev.wirecord.processor.kafka;

import dev.wirecord.processor.check.Structs;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the other users of a nested record, whose bytes a correction of that record would change too. */
final class RecordUsers {

    // Names only, because a compiler may replace its elements between rounds.
    private final Map<String, SortedSet<String>> messagesByRecord = new HashMap<>();

    /** Registers the records of a message, whether or not the message is one of Kafka's. */
    void add(MessageDeclaration message) {
        for (StructDeclaration record : Structs.of(message)) {
            messagesByRecord
                    .computeIfAbsent(name(record), any -> new TreeSet<>())
                    .add(name(message.body()));
        }
    }

    /**
     * Returns the name of another message that has the holder's record, or else of another component of this message in
     * which that record stands for a different struct of Kafka.
     *
     * @param pairs all pairs of the message
     */
    Optional<String> otherThan(WireField holder, MessageDeclaration message, List<FieldPair> pairs) {
        String record = name(holder.declaration().struct());
        return messagesByRecord.getOrDefault(record, new TreeSet<>()).stream()
                .filter(other -> !other.equals(name(message.body())))
                .findFirst()
                .or(() -> otherComponent(holder, record, pairs));
    }

    private static Optional<String> otherComponent(WireField holder, String record, List<FieldPair> pairs) {
        List<FieldPair> uses = pairs.stream()
                .filter(pair -> pair.own().hasRecord()
                        && record.equals(name(pair.own().declaration().struct())))
                .toList();
        return uses.stream()
                .filter(use -> use.own().equals(holder))
                .flatMap(use -> uses.stream()
                        .filter(other -> !other.own().equals(holder)
                                && !Objects.equals(
                                        other.kafka().schema().struct(),
                                        use.kafka().schema().struct())))
                .map(other -> other.own().path())
                .findFirst();
    }

    private static String name(StructDeclaration record) {
        return record.className().canonicalName();
    }
}
