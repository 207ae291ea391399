package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import java.util.Collection;
import java.util.List;

/**
 * The lock as people review it: a block for each message, in it a line for each field, and the fields of a struct
 * indented below it. An edit of one field is a diff of one line.
 *
 * <pre>
 * format 2
 *
 *
 * org.example.QuotaRequest: request 900, versions 0-4, flexible 3+
 *   TimeoutMs int32 0+ default 1000
 *   Entries []struct 1+ nullable 2+
 *     Key string 0+
 *   RackId string 3+ tag 0 nullable 3+ default null
 *   Mode int8 4+ as enum fallback 4+
 *     0 = SOFT
 * </pre>
 */
final class LockText {

    private static final String HEAD = """
            # The layout of every locked message version. Commit this file; editing it changes what stored bytes mean.
            format 2
            """;

    private LockText() {}

    /** The text of a lock; {@link LockParser} reads it back. */
    static String print(Collection<LockedMessage> messages) {
        StringBuilder text = new StringBuilder(HEAD);
        for (LockedMessage message : messages) {
            text.append('\n').append(message.record()).append(": ").append(message.api());
            text.append(", versions ").append(message.versions());
            text.append(", flexible ").append(message.flexible());
            text.append(message.hasFacts() ? "" : ", format 1");
            text.append(message.keepsTags() ? ", keeps-tags" : "").append('\n');
            print(message.fields(), message.hasFacts(), "  ", text);
        }
        return text.toString();
    }

    private static void print(List<LockedField> fields, boolean hasFacts, String indent, StringBuilder text) {
        for (LockedField field : fields) {
            text.append(indent).append(line(field, hasFacts)).append('\n');
            field.meaning().codes().forEach((code, name) -> text.append(indent + "  " + code + " = " + name + "\n"));
            field.meaning().names().forEach(name -> text.append(indent + "  \"" + name + "\"\n"));
            print(field.fields(), hasFacts, indent + "  ", text);
        }
    }

    /** A field in a line. */
    static String line(LockedField field) {
        return line(field, false);
    }

    static String line(LockedField field, boolean hasFacts) {
        StringBuilder line = new StringBuilder(field.name() + " " + field.type() + " " + field.versions());
        if (field.hasTag()) {
            line.append(" tag ").append(field.tag());
            line.append(field.tagged().equals(field.versions()) ? "" : " in " + field.tagged());
        }
        line.append(field.nullable().isNone() ? "" : " nullable " + field.nullable());
        line.append(field.flexible() == null ? "" : " flexible " + field.flexible());
        LockedMeaning meaning = field.meaning();
        JavaFacts facts = field.facts();
        line.append(facts.retired() ? " retired" : "");
        line.append(
                facts.container() == JavaFacts.Container.LIST
                        ? ""
                        : " " + facts.container().keyword());
        line.append(facts.keepsTags() ? " keeps-tags" : "");
        // The meaning outlives the Java type that gave it.
        line.append(hasFacts && JavaFacts.isStrict(meaning.kind()) && facts.kind() == Kind.PLAIN ? " plain" : "");
        facts.adapters().forEach(adapter -> line.append(" adapter ").append(adapter));
        Kind kind = meaning.kind() == Kind.PLAIN ? facts.kind() : meaning.kind();
        line.append(kind == Kind.PLAIN ? "" : " as " + kind.keyword());
        line.append(meaning.fallback().isNone() ? "" : " fallback " + meaning.fallback());
        line.append(meaning.absent().isEmpty() ? "" : " absent " + meaning.absent());
        line.append(field.defaultText().isEmpty() ? "" : " default " + field.defaultText());
        return line.toString();
    }
}
