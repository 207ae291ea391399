package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.properties.JavaType.Struct;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeFormatter;
import org.eclipse.jgit.merge.MergeResult;

/** Three-way merges of two branches of a message. Each returns empty for a conflict. */
final class Merges {

    private Merges() {}

    /** Merges the text of a lock as Git does. */
    static Optional<String> lock(String base, String ours, String theirs) throws IOException {
        MergeResult<RawText> result =
                new MergeAlgorithm().merge(RawTextComparator.DEFAULT, raw(base), raw(ours), raw(theirs));
        if (result.containsConflicts()) {
            return Optional.empty();
        }
        ByteArrayOutputStream merged = new ByteArrayOutputStream();
        new MergeFormatter().formatMerge(merged, result, List.of("base", "ours", "theirs"), UTF_8);
        return Optional.of(merged.toString(UTF_8));
    }

    private static RawText raw(String text) {
        return new RawText(text.getBytes(UTF_8));
    }

    /** Merges the source as a developer would, who also keeps both of two new neighboring components. */
    static Optional<Declaration> source(Declaration base, Declaration ours, Declaration theirs) {
        Function<Declaration, Declaration> annotation =
                each -> each.replace(each.body().name(), base.body());
        return either(base, annotation.apply(ours), annotation.apply(theirs))
                .flatMap(
                        merged -> type(base.body(), ours.body(), theirs.body()).map(body -> merged.with((Struct) body)))
                // A type that has two uses can be edited in only one of them.
                .filter(merged -> merged.types().stream()
                                .map(JavaType.Declared::name)
                                .distinct()
                                .count()
                        == merged.types().size())
                .filter(TypeRules::isValid);
    }

    private static <T> Optional<T> either(T base, T ours, T theirs) {
        if (ours.equals(base) || ours.equals(theirs)) {
            return Optional.of(theirs);
        }
        return theirs.equals(base) ? Optional.of(ours) : Optional.empty();
    }

    private static Optional<JavaType> type(JavaType base, JavaType ours, JavaType theirs) {
        Optional<JavaType> whole = either(base, ours, theirs);
        if (whole.isPresent()) {
            return whole;
        }
        if (base instanceof Struct b && ours instanceof Struct o && theirs instanceof Struct t) {
            return either(b, o.withFields(b.fields()), t.withFields(b.fields()))
                    .flatMap(
                            merged -> fields(b.fields(), o.fields(), t.fields()).map(merged::withFields));
        }
        List<JavaType> parts = new ArrayList<>();
        if (base.parts().isEmpty() || !hasOnlyOtherParts(base, ours) || !hasOnlyOtherParts(base, theirs)) {
            return Optional.empty();
        }
        for (int i = 0; i < base.parts().size(); i++) {
            type(base.parts().get(i), ours.parts().get(i), theirs.parts().get(i))
                    .ifPresent(parts::add);
        }
        return parts.size() == base.parts().size() ? Optional.of(base.withParts(parts)) : Optional.empty();
    }

    private static boolean hasOnlyOtherParts(JavaType base, JavaType edited) {
        return base.getClass() == edited.getClass()
                && base.parts().size() == edited.parts().size()
                && base.withParts(edited.parts()).equals(edited);
    }

    /** Applies their additions and changes to our fields. Their removals and moves conflict with any edit of ours. */
    private static Optional<List<Field>> fields(List<Field> base, List<Field> ours, List<Field> theirs) {
        Optional<List<Field>> whole = either(base, ours, theirs);
        List<String> names = base.stream().map(Field::component).toList();
        if (whole.isPresent()
                || !theirs.stream()
                        .map(Field::component)
                        .filter(names::contains)
                        .toList()
                        .equals(names)) {
            return whole;
        }
        List<Field> merged = new ArrayList<>(ours);
        int position = 0;
        for (Field their : theirs) {
            if (!names.contains(their.component())) {
                merged.add(position++, their);
                continue;
            }
            position = merged.stream().map(Field::component).toList().indexOf(their.component());
            Optional<Field> field = position < 0
                    ? Optional.empty()
                    : field(base.get(names.indexOf(their.component())), merged.get(position), their);
            if (field.isEmpty()) {
                return Optional.empty();
            }
            merged.set(position++, field.orElseThrow());
        }
        return Optional.of(merged);
    }

    private static Optional<Field> field(Field base, Field ours, Field theirs) {
        Function<Field, Field> attributes = field -> field.with(copy -> copy.type = base.type());
        return either(base, attributes.apply(ours), attributes.apply(theirs))
                .flatMap(merged -> type(base.type(), ours.type(), theirs.type())
                        .map(type -> merged.with(copy -> copy.type = type)));
    }
}
