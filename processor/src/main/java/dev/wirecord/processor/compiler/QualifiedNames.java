package dev.wirecord.processor.compiler;

import java.util.Optional;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/**
 * Looks up names that may or may not start with a package. Given {@code Order.Status}, javac parses an {@code Order.java}
 * in the source root again, and reports a duplicate class if that file declares a package.
 */
public final class QualifiedNames {

    private QualifiedNames() {}

    /**
     * Returns the type with that canonical name, if the name starts with a known package.
     *
     * @param module the module that must see the type, or null for any module
     */
    public static Optional<TypeElement> find(Elements elements, @Nullable ModuleElement module, String name) {
        for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
            String prefix = name.substring(0, dot);
            if ((module == null ? elements.getPackageElement(prefix) : elements.getPackageElement(module, prefix))
                    != null) {
                return Optional.ofNullable(
                        module == null ? elements.getTypeElement(name) : elements.getTypeElement(module, name));
            }
        }
        return Optional.empty();
    }
}
