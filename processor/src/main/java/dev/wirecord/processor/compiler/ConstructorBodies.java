package dev.wirecord.processor.compiler;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import org.jspecify.annotations.Nullable;

/**
 * Finds the constructors that are certain to change a decoded value. A method call is not certain to, because it usually
 * copies, validates or normalizes an argument, which changes nothing the second time.
 */
public final class ConstructorBodies {

    private static final Set<Tree.Kind> ARITHMETIC =
            Set.of(Tree.Kind.PLUS, Tree.Kind.MINUS, Tree.Kind.MULTIPLY, Tree.Kind.DIVIDE);

    private final Trees trees;

    /** Creates a reader for javac's own environment. */
    public ConstructorBodies(ProcessingEnvironment javac) {
        this.trees = Trees.instance(javac);
    }

    /**
     * Returns the expression that a constructor assigns to a field in place of the field's own parameter, if that is another
     * parameter or the result of arithmetic or concatenation.
     */
    public Optional<String> findChange(ExecutableElement constructor, Element parameter, Element field) {
        List<StatementTree> statements = statements(constructor);
        Set<String> parameters = new HashSet<>();
        constructor.getParameters().forEach(each -> parameters.add(name(each)));
        // After an assignment, a parameter no longer holds the argument.
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitAssignment(AssignmentTree assignment, @Nullable Void unused) {
                parameters.remove(assignment.getVariable().toString());
                return super.visitAssignment(assignment, null);
            }
        }.scan(statements, null);
        for (StatementTree statement : statements.reversed()) {
            if (statement instanceof ExpressionStatementTree expression
                    && expression.getExpression() instanceof AssignmentTree assignment
                    && assignment.getVariable().toString().equals("this." + name(field))) {
                ExpressionTree value = assignment.getExpression();
                boolean isOther = parameters.contains(value.toString()) && !isName(value, name(parameter));
                boolean isComputed = parameters.contains(name(parameter)) && isComputedFrom(value, name(parameter));
                return Optional.of(value.toString()).filter(_ -> isOther || isComputed);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the source of a getter does more than return its field, and so may undo what a constructor does. */
    public boolean convertsField(ExecutableElement getter, Element field) {
        return !statements(getter).stream()
                .allMatch(statement -> statement instanceof ReturnTree result
                        && List.of(name(field), "this." + name(field))
                                .contains(String.valueOf(result.getExpression())));
    }

    /** Returns the statements of a method; none if it has no source. */
    private List<StatementTree> statements(ExecutableElement method) {
        MethodTree tree = trees.getTree(method);
        return tree == null || tree.getBody() == null
                ? List.of()
                : List.copyOf(tree.getBody().getStatements());
    }

    private static boolean isComputedFrom(ExpressionTree value, String parameter) {
        if (!(value instanceof BinaryTree binary) || !ARITHMETIC.contains(binary.getKind())) {
            return false;
        }
        ExpressionTree left = binary.getLeftOperand();
        ExpressionTree right = binary.getRightOperand();
        // Only a chain of one operator counts, because `x / 10 * 10` rounds.
        return (isName(left, parameter) && !isEmptyText(right))
                || (isName(right, parameter) && !isEmptyText(left))
                || (left.getKind() == binary.getKind() && isComputedFrom(left, parameter));
    }

    private static boolean isEmptyText(ExpressionTree value) {
        return value instanceof LiteralTree literal && "".equals(literal.getValue());
    }

    private static boolean isName(ExpressionTree value, String name) {
        return value instanceof IdentifierTree identifier
                && identifier.getName().contentEquals(name);
    }

    private static String name(Element element) {
        return element.getSimpleName().toString();
    }
}
