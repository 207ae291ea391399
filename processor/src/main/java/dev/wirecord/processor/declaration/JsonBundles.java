package dev.wirecord.processor.declaration;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/** Finds {@code @JacksonAnnotationsInside} bundles. Only diagnostics may use them, because the names in stored values ignore them. */
final class JsonBundles {

    private final Predicate<Element> isCompiled;

    JsonBundles(Predicate<Element> isCompiled) {
        this.isCompiled = isCompiled;
    }

    /** Returns the elements, and then the bundles on them at any depth, whose annotations Jackson applies to the elements. */
    List<Element> addTo(List<? extends Element> elements) {
        List<Element> all = new ArrayList<>(elements);
        for (int i = 0; i < all.size(); i++) {
            for (AnnotationMirror mirror : all.get(i).getAnnotationMirrors()) {
                Element annotation = mirror.getAnnotationType().asElement();
                // The compiler loads these class files anyway. Another may refer to an absent jar, and the warning
                // about that would fail a build with -Werror.
                boolean isLoaded = isCompiled.test(all.get(i)) || isCompiled.test(annotation);
                if (isLoaded && isBundle(annotation) && !all.contains(annotation)) {
                    all.add(annotation);
                }
            }
        }
        return all;
    }

    private static boolean isBundle(Element annotation) {
        // Jackson reads annotations by reflection.
        return JsonAnnotations.has(annotation, "JacksonAnnotationsInside")
                && JsonAnnotations.value(annotation, "Retention")
                        .filter("RUNTIME"::equals)
                        .isPresent();
    }
}
