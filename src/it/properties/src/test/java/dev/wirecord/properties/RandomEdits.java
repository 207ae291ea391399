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
    record Step(List<Edit> edits, Declaration declaration) {}

    /** A first release, and edits that each assume that the one before was accepted. */
    record Plan(Declaration first, List<Step> steps) {}

    /** Small messages compile faster, and a failure is easier to read. */
    private static final int MAX_TYPES = 8;

    private static final int MAX_ATTEMPTS = 1_000_000;

    private final Random random;
    private final NumberedNames names;

    private final boolean isForClasses;

    RandomEdits(Random random, String packageName) {
        this(random, packageName, /* isForClasses= */ false);
    }

    /** Returns a generator of events in {@link NameOrder}, whose edits keep that order. */
    static RandomEdits forClasses(Random random, String packageName) {
        return new RandomEdits(random, packageName, /* isForClasses= */ true);
    }

    private RandomEdits(Random random, String packageName, boolean isForClasses) {
        this.isForClasses = isForClasses;
        this.random = random;
        this.names = new NumberedNames(packageName);
    }

    boolean mustBeAccepted(Step step) {
        Edit edit = step.edits().get(0);
        // In a class, the name of an untagged field is its position.
        return step.edits().size() == 1
                && edit.acceptance == Edit.Acceptance.ALWAYS
                && !(isForClasses && edit == Edit.RENAME_OR_REPLACE_FIELD);
    }

    /** Returns a message to which the edits apply in turn, each at the place of the one before. */
    Plan plan(List<Edit> edits) {
        return Stream.generate(() -> RandomDeclarations.generate(random, names, -1, RandomTypes.Size.SMALL))
                .limit(MAX_ATTEMPTS)
                .filter(first -> first.body().walk().count() <= MAX_TYPES)
                .flatMap(this::adapt)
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

    private Stream<Declaration> adapt(Declaration declaration) {
        return isForClasses
                ? Stream.of(declaration).filter(Declaration::isEvent).map(NameOrder::of)
                : Stream.of(declaration);
    }

    private Optional<Step> any(Edit edit, Stream<Declaration> results) {
        List<Declaration> all = results.flatMap(this::adapt).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new Step(List.of(edit), pick(random, all)));
    }
}
