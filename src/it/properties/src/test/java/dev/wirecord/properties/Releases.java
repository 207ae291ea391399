package dev.wirecord.properties;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.properties.RandomEdits.Plan;
import dev.wirecord.properties.RandomEdits.Step;
import dev.wirecord.schema.Versions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The generations of one message that the lock has accepted, and the edits that are still planned for it. */
final class Releases {

    private final RandomEdits edits;
    private final Declaration first;
    private final int editCount;
    private final Deque<Step> planned;
    private final List<Generation> generations = new ArrayList<>();
    private final List<Versions> usableVersions = new ArrayList<>();
    private final CompilerNotes notes = new CompilerNotes();
    private final StringBuilder log = new StringBuilder();

    /** Plans {@code firstEdits}, followed by random edits if there are fewer than {@code minEdits}. */
    Releases(RandomEdits edits, List<Edit> firstEdits, int minEdits) {
        Plan plan = edits.plan(firstEdits);
        this.edits = edits;
        this.first = plan.first();
        this.editCount = Math.max(firstEdits.size(), minEdits);
        this.planned = new ArrayDeque<>(plan.steps());
    }

    Declaration first() {
        return first;
    }

    int editCount() {
        return editCount;
    }

    List<Generation> generations() {
        return generations;
    }

    Generation latest() {
        return generations.get(generations.size() - 1);
    }

    CompilerNotes notes() {
        return notes;
    }

    /** Returns the versions that a generation may use, which exclude a draft that a note has reported as changed. */
    Versions versions(Generation generation) {
        return usableVersions.get(generation.number());
    }

    /** Returns an edit of the first release, as on a branch that starts there. */
    Step branch(Edit edit) {
        return edits.anywhere(edit, first).orElseGet(() -> edits.next(first, first));
    }

    /** Returns the next planned edit of the latest generation, or else a random one. */
    Step nextStep() {
        Generation previous = generations.get(Math.max(0, generations.size() - 2));
        return planned.isEmpty() ? edits.next(previous.declaration(), latest().declaration()) : planned.remove();
    }

    /** Adds a generation. {@code origin} says how it came about, for a failure message. */
    void accept(String origin, Declaration declaration, LockedBuild.Result result) throws ReflectiveOperationException {
        add(origin, declaration, result, List.copyOf(generations));
    }

    /** Adds a generation that follows the first release, and knows nothing of the others. */
    void acceptBranch(Step step, LockedBuild.Result result) throws ReflectiveOperationException {
        add("the branch " + step.edits(), step.declaration(), result, List.of(generations.get(0)));
    }

    private void add(String origin, Declaration declaration, LockedBuild.Result result, List<Generation> ancestors)
            throws ReflectiveOperationException {
        String source = new DeclarationSource(declaration).toString();
        Set<String> names = new HashSet<>(NumberedNames.findIn(source));
        ancestors.forEach(ancestor -> names.addAll(ancestor.declaredNames()));
        if (!ancestors.isEmpty()) {
            Generation previous = ancestors.get(ancestors.size() - 1);
            notes.add(result.notes(), previous, declaration);
            if (result.hasNote("LockDraftChanged")) {
                usableVersions.replaceAll(
                        Versions.range(0, previous.declaration().highestStable())::intersect);
            }
        }
        usableVersions.add(declaration.versions());
        log.append("// generation %d: %s, with the notes %s\n%s\n"
                .formatted(generations.size(), origin, result.notes(), source));
        @SuppressWarnings("unchecked") // it only gets values of its own generation
        MessageCodec<Object> codec = (MessageCodec<Object>) CompiledDeclarations.codec(declaration, result.loader());
        JavaObjects objects = new JavaObjects(result.loader());
        generations.add(new Generation(generations.size(), declaration, codec, objects, new Meanings(objects), names));
    }

    boolean mustAccept(Step step) {
        return edits.mustBeAccepted(step);
    }

    /** Discards the planned edits, which build on a rejected one. */
    void reject() {
        planned.clear();
    }

    /** Returns the source of each generation, with its edit and its notes. */
    @Override
    public String toString() {
        return log.toString();
    }
}
