package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Generates one event by name, and the edits that a team makes to it. Its names are {@link NumberedNames}. */
final class NamedEdits {

    private static final Versions VERSIONS = Versions.range(1, 1);

    private final Random random;
    private final NumberedNames names;

    NamedEdits(Random random, String packageName) {
        this.random = random;
        this.names = new NumberedNames(packageName);
    }

    /** Returns a first release, in which no field has an annotation except for its type. */
    Declaration first() {
        Struct body = types().struct(names.message(), site(0));
        return add(plain(new Declaration(body, -1, VERSIONS, Versions.ALL, true, false)));
    }

    /** Adds a field that can be null, because the lock would reject the removal of a primitive, also in a revert. */
    Declaration add(Declaration event) {
        JavaType type = types().next(
                        site(1),
                        each -> each != Scalar.RECORDS && TypeRules.isComponent(each) && !TypeRules.isPrimitive(each));
        Field added = Field.of(names.newMember(), type);
        return plain(edit(event, pick(random, structs(event)), fields -> {
            fields.add(random.nextInt(fields.size() + 1), added);
            return fields;
        }));
    }

    /** Removes a field that can be null. The lock rejects the removal of a primitive. */
    Declaration remove(Declaration event) {
        return edit(event, pick(random, structs(event)), fields -> {
            List<Field> nullable = fields.stream()
                    .filter(field -> !TypeRules.isPrimitive(field.type()))
                    .toList();
            if (!nullable.isEmpty()) {
                fields.remove(pick(random, nullable));
            }
            return fields;
        });
    }

    /** Reorders the fields of every struct. */
    Declaration reorder(Declaration event) {
        return rearrange(event, UnaryOperator.identity());
    }

    /** Reorders the fields of every struct, and boxes some. The lock would reject unboxing them, also in a revert. */
    Declaration reorderAndBox(Declaration event) {
        return rearrange(event, field -> field.type() instanceof Boxed ? field : otherBoxing(field));
    }

    /** Reorders the fields of every struct, and changes some. */
    private Declaration rearrange(Declaration event, UnaryOperator<Field> change) {
        Declaration edited = event;
        for (Struct struct : structs(event)) {
            edited = edit(edited, struct, fields -> {
                Collections.shuffle(fields, random);
                return fields.stream()
                        .map(field -> random.nextBoolean() ? change.apply(field) : field)
                        .toList();
            });
        }
        return plain(edited);
    }

    /** Returns another service's copy, which has a random subset of the fields. */
    Declaration copy(Declaration event) {
        Declaration edited = event;
        for (Struct struct : structs(event)) {
            edited = edit(
                    edited,
                    struct,
                    fields -> fields.stream()
                            .filter(field -> random.nextInt(3) > 0)
                            .toList());
        }
        return rearrange(edited, NamedEdits::otherBoxing);
    }

    /** Adds a string to the event's body, as a branch does. */
    Declaration addText(Declaration event) {
        return withField(event, Field.of(names.newMember(), Scalar.STRING));
    }

    /** Merges a branch that {@link #addText} made. */
    static Declaration merge(Declaration ours, Declaration theirs) {
        return withField(ours, last(theirs));
    }

    /** Renames the field that {@link #addText} made. */
    Declaration renameText(Declaration event) {
        return replaceLast(event, Field.of(names.newMember(), Scalar.STRING));
    }

    /** Changes the type of the field that {@link #addText} made. */
    static Declaration retypeText(Declaration event) {
        return replaceLast(event, Field.of(last(event).component(), Scalar.LONG));
    }

    private static Field last(Declaration event) {
        return event.body().fields().get(event.body().fields().size() - 1);
    }

    private static Declaration replaceLast(Declaration event, Field field) {
        return withField(edit(event, event.body(), fields -> fields.subList(0, fields.size() - 1)), field);
    }

    private static Declaration withField(Declaration event, Field field) {
        return plain(edit(
                event,
                event.body(),
                fields -> Stream.concat(fields.stream(), Stream.of(field)).toList()));
    }

    private static Field otherBoxing(Field field) {
        return field.with(copy -> copy.type = field.type() instanceof Boxed box
                ? box.primitive()
                : TypeRules.isPrimitive(field.type()) ? new Boxed((Scalar) field.type()) : field.type());
    }

    /** Changes the fields of the struct with the given one's name, if the event still has it. */
    private static Declaration edit(Declaration event, Struct named, UnaryOperator<List<Field>> change) {
        return structs(event).stream()
                .filter(struct -> struct.name().equals(named.name()))
                .findFirst()
                .map(struct -> event.with(struct.withFields(change.apply(new ArrayList<>(struct.fields())))))
                .orElse(event);
    }

    private static List<Struct> structs(Declaration event) {
        return event.types().stream()
                .filter(Struct.class::isInstance)
                .map(Struct.class::cast)
                .toList();
    }

    private static Declaration plain(Declaration event) {
        Declaration plain =
                ByName.mapFields(event, field -> ByName.withImpliedDefault(Field.of(field.component(), field.type())));
        return plain.with((Struct)
                plain.body().map(type -> type instanceof Struct struct ? struct.withRetired(List.of()) : type));
    }

    private RandomTypes types() {
        return new RandomTypes(random, names, Versions.ALL, /* isEvent= */ true, RandomTypes.Size.SMALL);
    }

    private RandomTypes.Site site(int depth) {
        return new RandomTypes.Site(names.message().location(), VERSIONS, depth);
    }
}
