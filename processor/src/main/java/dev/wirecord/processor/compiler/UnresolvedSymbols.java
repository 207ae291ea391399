package dev.wirecord.processor.compiler;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.Collection;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Finds names in imports, signatures and annotations that javac could not resolve during annotation processing. */
final class UnresolvedSymbols extends TreePathScanner<Void, Void> {

    private final Trees trees;
    private final Elements elements;
    private boolean found;

    private UnresolvedSymbols(JavacTask task) {
        this.trees = Trees.instance(task);
        this.elements = task.getElements();
    }

    /** Returns whether any of the source files has an unresolved name. */
    static boolean existIn(Collection<CompilationUnitTree> units, JavacTask task) {
        UnresolvedSymbols scanner = new UnresolvedSymbols(task);
        // Resolving a name may load another source file, which adds to the collection.
        List.copyOf(units).forEach(unit -> scanner.scan(new TreePath(unit), null));
        return scanner.found;
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void unused) {
        checkType();
        return super.visitIdentifier(tree, null);
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
        checkType();
        return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitImport(ImportTree tree, Void unused) {
        // javac assigns no error type to a missing static member or package.
        if (tree.getQualifiedIdentifier() instanceof MemberSelectTree name) {
            Element owner = trees.getElement(new TreePath(getCurrentPath(), name.getExpression()));
            if (name.getIdentifier().contentEquals("*")) {
                found |= owner instanceof PackageElement imported && isEmpty(imported);
            } else if (tree.isStatic() && owner instanceof TypeElement type) {
                found |= elements.getAllMembers(type).stream()
                        .noneMatch(member -> member.getSimpleName().contentEquals(name.getIdentifier()));
            }
        }
        return super.visitImport(tree, null);
    }

    private boolean isEmpty(PackageElement imported) {
        // Listing the members reads each class file of the package, and the lookup finds only a package with classes.
        return elements.getPackageElement(imported.getQualifiedName()) == null
                && imported.getEnclosedElements().isEmpty();
    }

    private void checkType() {
        TypeMirror type = trees.getTypeMirror(getCurrentPath());
        found |= type != null && type.getKind() == TypeKind.ERROR;
    }
}
