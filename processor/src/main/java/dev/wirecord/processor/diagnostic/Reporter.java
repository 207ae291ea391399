package dev.wirecord.processor.diagnostic;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic.Kind;

/** Hands problems to the compiler. A record that occurs in several messages is wrong once, however often it is checked. */
public final class Reporter {

    private final Set<Diagnostics.Found> printed = new HashSet<>();

    private final Predicate<Element> isOurs;

    /** For one processor. */
    public Reporter() {
        this(any -> true);
    }

    /**
     * For a processor that sees records of other compilations, too. What is odd about those is not for this one; what is
     * wrong is told with the record's name, because the compiler has no place for it.
     */
    public Reporter(Predicate<Element> isOurs) {
        this.isOurs = isOurs;
    }

    /** Prints what was found, in the order of finding, but nothing that has been printed before. */
    public void print(Diagnostics diagnostics, Messager messager) {
        boolean isEclipse = messager.getClass().getName().startsWith("org.eclipse.");
        for (Diagnostics.Found one : diagnostics.found()) {
            boolean isForeign = !isOurs.test(one.anchor().element());
            if ((one.isEssential() || !isForeign) && printed.add(one)) {
                SourceAnchor anchor = EclipsePlaces.nearest(one.anchor(), isEclipse);
                String text = isForeign ? named(one) : one.text();
                messager.printMessage(one.kind(), text, anchor.element(), anchor.annotation(), anchor.value());
            }
        }
    }

    /** Returns whether no error has been printed. */
    public boolean isClean() {
        return printed.stream().noneMatch(one -> one.kind() == Kind.ERROR);
    }

    /** The text, with the record where the place in a schema would be. */
    private static String named(Diagnostics.Found one) {
        Element record = one.anchor().element();
        while (!(record instanceof TypeElement)) {
            record = record.getEnclosingElement();
        }
        String id = "] ";
        int end = one.text().indexOf(id) + id.length();
        return one.text().substring(0, end) + record + ": " + one.text().substring(end);
    }
}
