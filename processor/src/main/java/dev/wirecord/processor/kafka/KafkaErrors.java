package dev.wirecord.processor.kafka;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.KafkaProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains the differences of one message as compile errors. */
final class KafkaErrors {

    private static final Map<FieldType, String> CODE_TYPES = Map.of(
            ScalarType.BOOL, "byte", ScalarType.INT8, "byte", ScalarType.INT16, "short", ScalarType.INT32, "int");

    private final MessageDeclaration message;
    private final MessageSchema own;
    private final MessageSchema kafka;
    private final Predicate<StructDeclaration> isInDependency;
    private final Function<WireField, Optional<String>> otherUser;
    private final Diagnostics diagnostics;

    /** What has been reported. A record can occur in several places of a message, and needs each correction once. */
    private final Set<List<Object>> reported = new HashSet<>();

    private final Set<SourceAnchor> notedNulls = new HashSet<>();

    /**
     * Creates the errors of one message.
     *
     * @param otherUser returns another user of a field's record, as in {@link RecordUsers#otherThan}
     */
    KafkaErrors(
            MessageDeclaration message,
            MessageSchema own,
            MessageSchema kafka,
            Predicate<StructDeclaration> isInDependency,
            Function<WireField, Optional<String>> otherUser,
            Diagnostics diagnostics) {
        this.message = message;
        this.own = own;
        this.kafka = kafka;
        this.isInDependency = isInDependency;
        this.otherUser = otherUser;
        this.diagnostics = diagnostics;
    }

    /** Reports a difference, unless it is suppressed. */
    void report(Difference difference) {
        int version = difference.version();
        String original = kafka.name() + " v" + version;
        if (difference instanceof Difference.Field field
                && field.aspect() == Aspect.NULL
                && own.type() == MessageType.REQUEST) {
            noteRejectedNull(field, original);
        } else if (difference instanceof Difference.Field field) {
            Corrections corrections = new Corrections(own);
            String replacement = corrections.replace(field);
            reportAt(
                    field.own(),
                    KafkaProblem.KAFKA_FIELD_DIFFERS,
                    label(field.own()),
                    describe(field.aspect(), field.own(), version),
                    original,
                    field.kafka().schema().name(),
                    describe(field.aspect(), field.kafka(), version),
                    copyFirst(field.own().component().holder()),
                    replacement,
                    newRecords(corrections) + keepingEnum(field));
        } else if (difference instanceof Difference.Missing missing) {
            reportMissing(missing, original);
        } else if (difference instanceof Difference.Extra extra) {
            String fields = extra.kafka().isEmpty()
                    ? "no fields"
                    : "only " + list(extra.kafka(), each -> each.schema().name());
            reportAt(
                    extra.own(),
                    KafkaProblem.KAFKA_FIELD_EXTRA,
                    label(extra.own()),
                    original,
                    fields,
                    copyFirst(extra.own().component().holder()));
        } else if (difference instanceof Difference.Order order) {
            reportAt(
                    order.own(),
                    KafkaProblem.KAFKA_FIELD_ORDER,
                    label(order.own()),
                    order.kafka().schema().name(),
                    original,
                    copyFirst(order.own().component().holder()),
                    list(order.order(), each -> each.declaration().component()));
        } else if (difference instanceof Difference.Nesting nesting) {
            WireField group = nesting.own();
            reportAt(
                    group,
                    KafkaProblem.KAFKA_NESTING,
                    label(group),
                    original,
                    copyFirst(group.component().holder()),
                    name(group.declaration().struct()));
        } else {
            diagnostics.reportSuppressible(
                    message.flexible().anchor(),
                    KafkaProblem.KAFKA_FLEXIBLE,
                    version,
                    own.isFlexible(version) ? "is" : "is not",
                    original,
                    kafka.isFlexible(version) ? "is" : "is not",
                    kafka.flexible().intersects(own.versions()) ? kafka.flexible() : Versions.NONE);
        }
    }

    /**
     * Reports one error for the numbers of a request that lack Kafka's negative default, which means "none". Other defaults
     * are not compared, because copying them can change behaviour: Metadata's {@code true} would turn on topic creation.
     *
     * <p>Call this after {@link #report}. While fields have errors, their pairs are a guess, so this one waits.
     */
    void reportMissingDefaults(List<FieldPair> pairs) {
        if (own.type() != MessageType.REQUEST || !reported.isEmpty()) {
            return;
        }
        Map<String, String> defaults = new LinkedHashMap<>();
        for (FieldPair pair : pairs) {
            WireField field = pair.own();
            if (pair.kafka().hasNegativeDefault() && couldDeclareDefault(field) && !isSuppressed(field)) {
                String prefix = field.holder() == null ? "" : name(field.owner()) + ".";
                field.defaultTextFor(pair.kafka())
                        .ifPresent(text -> defaults.putIfAbsent(
                                prefix + field.declaration().component(), text));
            }
        }
        if (!defaults.isEmpty()) {
            diagnostics.reportSuppressible(
                    message.body().anchor(),
                    KafkaProblem.KAFKA_DEFAULT_MISSING,
                    message.label(),
                    series(List.copyOf(defaults.keySet()), "or"),
                    defaultAttributes(defaults));
        }
    }

    /** Returns whether a field is an untagged component with neither {@code defaultValue} nor {@code absent}. */
    private static boolean couldDeclareDefault(WireField field) {
        String text = field.schema().defaultText();
        return field.isComponent()
                && !field.schema().hasTag()
                && (text == null || text.isEmpty())
                && !field.owner().retired().contains(field.declaration());
    }

    private static String defaultAttributes(Map<String, String> defaults) {
        Map<String, List<String>> componentsByDefault = new LinkedHashMap<>();
        defaults.forEach((component, text) -> componentsByDefault
                .computeIfAbsent(text, any -> new ArrayList<>())
                .add(component));
        return componentsByDefault.entrySet().stream()
                .map(entry -> "`defaultValue = \"" + entry.getKey() + "\"` on " + series(entry.getValue(), "and"))
                .collect(Collectors.joining(", and "));
    }

    private void reportMissing(Difference.Missing missing, String original) {
        WireField holder = missing.holder();
        WireField after = missing.after();
        StructDeclaration record =
                holder == null ? message.body() : holder.declaration().struct();
        String first = missing.kafka().get(0).schema().name();
        SourceAnchor anchor = holder != null && isInDependency.test(record) ? anchor(holder) : record.anchor();
        if (!anchor.isMeant() && reported.add(List.of(record.anchor(), first))) {
            Corrections corrections = new Corrections(own);
            String components = corrections.declare(missing.kafka());
            diagnostics.reportSuppressible(
                    anchor,
                    KafkaProblem.KAFKA_FIELD_MISSING,
                    name(record),
                    first,
                    original,
                    copyFirst(holder),
                    components,
                    after == null
                            ? "at the start"
                            : "after " + after.declaration().component(),
                    newRecords(corrections) + assumptions(missing.guesses()));
        }
    }

    /** States the guesses behind an error. After a wrong guess, the bytes are Kafka's but a component has another's value. */
    private String assumptions(List<FieldPair> guesses) {
        if (guesses.isEmpty()) {
            return "";
        }
        List<String> texts = guesses.stream()
                .map(pair -> label(pair.own()) + " is Kafka's "
                        + pair.kafka().schema().name())
                .toList();
        return ". This assumes that " + series(texts, "and")
                + ". If a component stands for another field, first give it that field's name, and compile again";
    }

    /**
     * Returns the sentence that advises a copy of the holder's record, or an empty text if the record has no other user.
     * Without the copy, a correction for one user would get the opposite error for the other.
     */
    private String copyFirst(@Nullable WireField holder) {
        Optional<String> user = Optional.ofNullable(holder).flatMap(otherUser);
        if (holder == null || user.isEmpty()) {
            return "";
        }
        // A shared record around this one must be copied too, so that it can refer to the copy.
        List<WireField> shared = new ArrayList<>();
        for (WireField field = holder; field != null; field = field.holder()) {
            if (field.hasRecord() && otherUser.apply(field).isPresent()) {
                shared.add(0, field);
            }
        }
        return "Because %s also uses %s, first give %s.%s its own copy of %s, and edit only the copy. "
                .formatted(
                        user.get(),
                        name(holder.declaration().struct()),
                        message.label(),
                        shared.get(0).path(),
                        series(
                                shared.stream()
                                        .map(field -> name(field.declaration().struct()))
                                        .toList(),
                                "and"));
    }

    private void noteRejectedNull(Difference.Field difference, String original) {
        WireField field = difference.own();
        Corrections corrections = new Corrections(own);
        String replacement = corrections.replace(difference);
        if (!isSuppressed(field)
                && notedNulls.add(field.component().declaration().anchor())) {
            diagnostics.report(
                    anchor(field),
                    KafkaProblem.KAFKA_NULL_REJECTED,
                    label(field),
                    original,
                    difference.kafka().schema().name(),
                    copyFirst(field.component().holder()),
                    replacement,
                    newRecords(corrections));
        }
    }

    private void reportAt(WireField field, KafkaProblem problem, Object... facts) {
        if (!isSuppressed(field)
                && reported.add(List.of(field.component().declaration().anchor(), problem))) {
            diagnostics.reportSuppressible(anchor(field), problem, facts);
        }
    }

    /** Ignores the annotation of a component around the field, unless the field is in a module that the user cannot edit. */
    private boolean isSuppressed(WireField field) {
        return anchor(field).isMeant();
    }

    /** Returns the position of the nearest component that is in this module. */
    private SourceAnchor anchor(WireField field) {
        WireField component = field.component();
        WireField holder = component.holder();
        return holder != null && isInDependency.test(component.owner())
                ? anchor(holder)
                : component.declaration().anchor();
    }

    private String label(WireField field) {
        WireField component = field.component();
        String prefix = isInDependency.test(component.owner()) ? name(component.owner()) + "." : "";
        return prefix + component.declaration().component();
    }

    private String describe(Aspect aspect, WireField field, int version) {
        FieldSchema schema = field.schema();
        return switch (aspect) {
            case TYPE -> "is encoded as " + type(field, version, /* isMember= */ false);
            case PRESENCE ->
                !field.versions().contains(version)
                        ? "is absent"
                        : field.isPositional(version) ? "is present without a tag" : "has tag " + schema.tag();
            case NULL -> schema.isNullable(version) ? "can be null" : "rejects null";
            case LENGTH ->
                schema.isCompact(version, kafka.flexible()) ? "has a compact length" : "has a fixed-size length";
            case DEFAULT -> "is " + field.defaultValue() + " by default";
        };
    }

    /** Returns a type such as {@code int32} or {@code []struct(string, nullable string)}. */
    private String type(WireField field, int version, boolean isMember) {
        FieldSchema schema = field.schema();
        String prefix = (isMember && schema.isTagged(version) ? "tagged " : "")
                + ((isMember || field.isStruct()) && schema.nullable().contains(version) ? "nullable " : "");
        if (schema.struct() == null) {
            return prefix + schema.type().kafkaName();
        }
        List<WireField> members = field.members().stream()
                .filter(member -> member.schema().isPresent(version))
                .toList();
        return prefix
                + (field.isStruct() ? "struct(" : "[]struct(")
                + list(members, member -> type(member, version, /* isMember= */ true))
                + ")";
    }

    private static String newRecords(Corrections corrections) {
        return corrections.records().isEmpty() ? "" : ", and declare `" + corrections.records() + "`";
    }

    /** Returns a second way to correct an enum whose type differs. Kafka's schemas do not have the codes themselves. */
    private static String keepingEnum(Difference.Field difference) {
        FieldType own = difference.own().schema().type();
        FieldType kafka = difference.kafka().schema().type();
        if (own instanceof ArrayType array && kafka instanceof ArrayType other) {
            own = array.element();
            kafka = other.element();
        }
        String codeType = own instanceof ScalarType ? CODE_TYPES.get(kafka) : null;
        LogicalType meaning = difference.own().declaration().type().conversion().logicalType();
        if (difference.aspect() != Aspect.TYPE || meaning.kind() != LogicalType.Kind.ENUM || codeType == null) {
            return "";
        }
        boolean needsWidth = own != ScalarType.STRING || !codeType.equals("byte");
        return ". To keep the enum instead, use `@KafkaCode` to give each constant the number that Kafka uses for it"
                + (kafka == ScalarType.BOOL ? ", where false is 0 and true is 1" : "")
                + (needsWidth ? ", and annotate the enum with `@KafkaEnum(type = " + codeType + ".class)`" : "");
    }

    private static String name(StructDeclaration record) {
        return record.className().simpleName();
    }

    /** Returns a text such as {@code a, b and c}. */
    private static String series(List<String> words, String conjunction) {
        int last = words.size() - 1;
        return (last == 0 ? "" : String.join(", ", words.subList(0, last)) + " " + conjunction + " ") + words.get(last);
    }

    private static String list(List<WireField> fields, Function<WireField, String> text) {
        return fields.stream().map(text).collect(Collectors.joining(", "));
    }
}
