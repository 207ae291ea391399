package dev.wirecord.processor;

import java.util.HashSet;
import java.util.Set;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/** What a compilation compiles, as opposed to what it finds on its class path. */
final class CompiledTypes {

    private final Set<String> names = new HashSet<>();
    private final Set<String> latest = new HashSet<>();

    /** Notes what has come with a round. */
    void add(RoundEnvironment round) {
        latest.clear();
        round.getRootElements().forEach(root -> latest.add(root.toString()));
        names.addAll(latest);
    }

    /** Returns whether the element has come with the current round. */
    boolean isNew(Element element) {
        return latest.contains(topLevel(element));
    }

    /** Whether the element, or the top-level type around it, is compiled here. */
    boolean has(Element element) {
        return names.contains(topLevel(element));
    }

    private static String topLevel(Element element) {
        Element top = element;
        while (top.getEnclosingElement() != null && top.getEnclosingElement().getKind() != ElementKind.PACKAGE) {
            top = top.getEnclosingElement();
        }
        return top.toString();
    }

    /** The same for what is said of a module or package, which is for every compilation that has a part of it. */
    boolean hasPartOf(Element element) {
        return element.getKind() == ElementKind.MODULE || element.getKind() == ElementKind.PACKAGE || has(element);
    }
}
