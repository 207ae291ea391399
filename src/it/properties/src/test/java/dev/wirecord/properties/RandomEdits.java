package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates one message and its edits. */
final class RandomEdits {

    /** The edits of one build, and their result. */
    record Step(List<Edit> edits, Declaration declaration) {
        boolean mustBeAccepted() {
            return edits.size() == 1 && edits.get(0).acceptance == Edit.Acceptance.ALWAYS;
        }
    }

    /** A first release, and edits that each assume that the one before was accepted. */
    record Plan(Declaration first, List<Step> steps) {}

    /** Small messages compile faster, and a failure is easier to read. */
    private static final int MAX_TYPES = 8;

    private static final int MAX_ATTEMPTS = 1_000_000;

    private final Random random;
    private final NumberedNames names;

    RandomEdits(Random random, String packageName) {
        this.random = random;
        this.names = new NumberedNames(packageName);
    }

    /** Returns a message to which the edits apply in turn, each at the place of the one before. */
    Plan plan(List<Edit> edits) {
        return Stream.generate(() -> RandomDeclarations.generate(random, names, -1, RandomTypes.Size.SMALL))
                .limit(MAX_ATTEMPTS)
                .filter(first -> first.body().walk().count() <= MAX_TYPES)
                .flatMap(first -> plan(first, edits).stream())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no generated message allows " + edits));
    }

    /** Returns one or two random edits of {@code current}, often where it differs from {@code previous}. */
    Step next(Declaration previous, Declaration current) {
        Step first = nextEdit(previous, current);
        if (random.nextInt(3) > 0) {
            return first;
        }
        Step second = nextEdit(current, first.declaration());
        return new Step(
                Stream.concat(first.edits().stream(), second.edits().stream()).toList(), second.declaration());
    }

    private Step nextEdit(Declaration previous, Declaration current) {
        return Stream.generate(() -> pick(random, List.of(Edit.values())))
                .flatMap(edit ->
                        (random.nextBoolean() ? atChange(edit, previous, current) : anywhere(edit, current)).stream())
                .findFirst()
                .orElseThrow();
    }

    private Optional<Plan> plan(Declaration first, List<Edit> edits) {
        List<Step> steps = new ArrayList<>();
        Declaration previous = first;
        Declaration current = first;
        for (Edit edit : edits) {
            Optional<Step> step = steps.isEmpty() ? anywhere(edit, current) : atChange(edit, previous, current);
            if (step.isEmpty()) {
                return Optional.empty();
            }
            steps.add(step.orElseThrow());
            previous = current;
            current = step.orElseThrow().declaration();
        }
        return Optional.of(new Plan(first, steps));
    }

    Optional<Step> anywhere(Edit edit, Declaration current) {
        return any(
                edit, StructSite.of(current, random, names).stream().flatMap(site -> edit.apply(site, field -> true)));
    }

    /** Edits an innermost changed record, or one of its changed fields. */
    private Optional<Step> atChange(Edit edit, Declaration previous, Declaration current) {
        List<Declared> before = previous.types();
        List<Field> fieldsBefore = before.stream()
                .flatMap(type -> type instanceof Struct struct ? struct.fields().stream() : Stream.empty())
                .toList();
        Predicate<StructSite> isChanged = site -> !before.contains(site.struct());
        return any(
                edit,
                StructSite.of(current, random, names).stream()
                        .filter(site -> isChanged.test(site) && site.records().noneMatch(isChanged))
                        .flatMap(site -> edit.apply(site, field -> !fieldsBefore.contains(field))));
    }

    private Optional<Step> any(Edit edit, Stream<Declaration> results) {
        List<Declaration> all = results.toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new Step(List.of(edit), pick(random, all)));
    }
}
