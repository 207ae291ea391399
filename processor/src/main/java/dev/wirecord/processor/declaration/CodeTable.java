package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaCode;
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
    private final SortedMap<Integer, E> members = new TreeMap<>();
    private @Nullable E fallback;
    private boolean isValid = true;
    private long nextCode;

    /** Reads the annotations, and reports those that are missing or in conflict. */
    CodeTable(ReadContext context, List<E> all) {
        this.context = context;
        // Advice never fills a gap: its code may belong to a removed member that stored data still has.
        nextCode = all.stream().mapToLong(member -> code(member).value()).max().orElse(-1) + 1;
        all.forEach(this::add);
    }

    private void add(E member) {
        Located<Integer> code = code(member);
        AnnotationReader unknown = context.annotation(member, KafkaUnknown.class);
        if (code.written()) {
            E other = members.putIfAbsent(code.value(), member);
            if (other != null) {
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
        return context.annotation(member, KafkaCode.class).number("value", -1);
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
