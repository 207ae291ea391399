package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** The {@code @KafkaCode} and {@code @KafkaUnknown} annotations of an enum's constants or a sealed interface's records. */
final class CodeTable<E extends Element> {

    private final ReadContext context;
    private final boolean isByName;
    private final SortedMap<Integer, E> members = new TreeMap<>();
    private @Nullable E fallback;
    private boolean isValid = true;
    private long nextCode;

    /** Reads the annotations, and reports those that are missing or in conflict. */
    CodeTable(ReadContext context, List<E> all) {
        this(context, all, /* isByName= */ false);
    }

    /** Reads the annotations; if {@code isByName}, a case without a code gets the tag of its name. */
    CodeTable(ReadContext context, List<E> all, boolean isByName) {
        this.context = context;
        this.isByName = isByName;
        // Advice never fills a gap: its code may belong to a removed member that stored data still has.
        nextCode = all.stream().mapToLong(member -> code(member).value()).max().orElse(-1) + 1;
        all.forEach(this::add);
    }

    private void add(E member) {
        Located<Integer> code = code(member);
        AnnotationReader unknown = context.annotation(member, KafkaUnknown.class);
        if (code.written()) {
            E other = members.putIfAbsent(code.value(), member);
            if (other != null && isByName) {
                reject(
                        code.anchor(),
                        TypeProblem.BY_NAME_TAG,
                        other.getSimpleName(),
                        member.getSimpleName(),
                        code.value(),
                        "@KafkaCode(" + DerivedTags.alternative(member.toString()) + ")");
            } else if (other != null) {
                reject(code.anchor(), TypeProblem.CODE_TAKEN, code.value(), other.getSimpleName(), nextCode++);
            }
            if (unknown.isPresent()) {
                reject(
                        unknown.anchor(),
                        TypeProblem.FALLBACK_WITH_CODE,
                        member.getSimpleName(),
                        member instanceof TypeElement ? "record" : "constant");
            }
        } else if (!unknown.isPresent()) {
            reject(SourceAnchor.at(member), TypeProblem.CODE_MISSING, member.getSimpleName(), nextCode++);
        } else if (fallback != null) {
            reject(
                    unknown.anchor(),
                    TypeProblem.FALLBACK_TWICE,
                    fallback.getSimpleName(),
                    "Replace this @KafkaUnknown with `@KafkaCode(" + nextCode++ + ")`");
        } else {
            fallback = member;
        }
    }

    /** Reports an error, and marks the table as invalid. */
    void reject(SourceAnchor anchor, TypeProblem problem, Object... facts) {
        isValid = false;
        context.report(anchor, problem, facts);
    }

    Located<Integer> code(Element member) {
        Located<Integer> code = context.annotation(member, KafkaCode.class).number("value", -1);
        boolean isDerived = isByName
                && !code.written()
                && !context.annotation(member, KafkaUnknown.class).isPresent();
        return isDerived ? new Located<>(DerivedTags.of(name(member)), code.anchor(), true) : code;
    }

    /** Returns the name of a case; by name, it survives a rename of the class. */
    String name(Element member) {
        String own = member.getSimpleName().toString();
        return isByName
                ? context.annotation(member, KafkaStruct.class)
                        .text("name", own)
                        .value()
                : own;
    }

    SortedMap<Integer, E> members() {
        return members;
    }

    Optional<E> fallback() {
        return Optional.ofNullable(fallback);
    }

    boolean isValid() {
        return isValid;
    }
}
