package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Moves a value to its only use, if that comes next: {@code b = g(a); h(a, b)} becomes {@code h(a, g(a))}. */
/*
 * The Closure Compiler does so only for values without side effects. Here a value moves past nothing but constants and
 * local variables that it does not assign, so all effects keep their order.
 */
final class Temporaries {
    private final Node body;
    private final List<String> variables;
    private final Set<String> assigned;
    private Liveness liveness;

    private Temporaries(Node body, List<String> variables, Set<String> assigned) {
        this.body = body;
        this.variables = variables;
        this.assigned = assigned;
        liveness = new Liveness(body, variables);
    }

    /** Returns the variables that a tree assigns outside their declarations. */
    static Set<String> assigned(Node tree) {
        Set<String> names = new HashSet<>();
        Trees.walk(tree, node -> {
            if (node.isName() && NodeUtil.isLValue(node) && !NodeUtil.isNameDeclaration(node.getParent())
                    && !Trees.parent(node).isFunction()) {
                names.add(node.getString());
            }
        });
        return names;
    }

    /**
     * Rewrites an arrow function whose variables {@link Locals} has made parameters.
     *
     * @param passed the number of its original parameters
     * @param assigned the result of {@link #assigned} for the program
     */
    static void rewrite(Node function, int passed, Set<String> assigned) {
        Node body = Trees.last(function);
        List<String> variables = Trees.children(Trees.parameters(function)).stream().map(Node::getString).toList();
        if (!Liveness.supports(body, variables)) {
            return;
        }
        Temporaries temporaries = new Temporaries(body, variables, assigned);
        temporaries.inlineAll();
        temporaries.rename(Trees.parameters(function), passed);
        if (body.hasOneChild() && Trees.first(body).isReturn() && Trees.first(body).hasChildren()) {
            body.replaceWith(Trees.first(Trees.first(body)).detach());
        }
    }

    private void inlineAll() {
        List<Node> assignments = new ArrayList<>();
        Trees.walk(body, node -> {
            if (node.isAssign() && isVariable(Trees.first(node))) {
                assignments.add(node);
            }
        });
        // The last one first, because each that is removed makes its predecessor adjacent to the use.
        for (int i = assignments.size() - 1; i >= 0; i--) {
            if (inline(assignments.get(i))) {
                liveness = new Liveness(body, variables);
            }
        }
    }

    private boolean inline(Node assignment) {
        Node value = Trees.last(assignment);
        Node parent = Trees.parent(assignment);
        if (parent.isReturn()) {
            assignment.replaceWith(value.detach());
            return true;
        }
        Node next = next(assignment);
        Node use = next == null ? null : firstDependent(next, assigned(assignment));
        // A callee that became a property would get another this.
        if (use == null || !Trees.isName(use, Trees.first(assignment).getString()) || liveness.isLiveAfter(use)
                || (Trees.parent(use).isCall() && use.getPrevious() == null)) {
            return false;
        }
        use.replaceWith(value.detach());
        assignment.detach();
        if (parent.isComma()) {
            parent.replaceWith(Trees.first(parent).detach());
        } else {
            parent.detach();
        }
        return true;
    }

    /* Returns what runs after an expression whose result is not used, and cannot be reached in another way. */
    private static @Nullable Node next(Node expression) {
        Node parent = Trees.parent(expression);
        if (parent.isComma()) {
            return expression.getNext() == null ? next(parent) : expression.getNext();
        }
        return parent.isExprResult() && Trees.parent(parent).isBlock() ? parent.getNext() : null;
    }

    /* Returns the first node, in the order of evaluation, that a value cannot move past, or null if there is none. */
    private @Nullable Node firstDependent(Node node, Set<String> changed) {
        if (Liveness.LITERALS.contains(node.getToken()) || isStringConstant(node)) {
            return null;
        }
        if (node.isName()) {
            return (isVariable(node) ? changed : assigned).contains(node.getString()) ? node : null;
        }
        for (Node operand : evaluatedFirst(node)) {
            Node found = firstDependent(operand, changed);
            if (found != null) {
                return found;
            }
        }
        return node;
    }

    /** Returns the parts that are evaluated exactly once before a node has any effect of its own. */
    static List<Node> evaluatedFirst(Node node) {
        List<Node> parts = Trees.children(node);
        return switch (node.getToken()) {
            case EXPR_RESULT, RETURN, THROW, BLOCK, IF, SWITCH, FOR, AND, OR, HOOK ->
                    parts.subList(0, Math.min(1, parts.size()));
            case LABEL -> parts.subList(1, 2);
            case ASSIGN -> {
                List<Node> operands = Trees.children(parts.get(0));
                operands.add(parts.get(1));
                yield operands;
            }
            default -> Liveness.OPERATORS.contains(node.getToken()) ? parts : List.of();
        };
    }

    private static boolean isStringConstant(Node node) {
        return node.isCall() && Trees.originalName(Trees.first(node)).equals("$rt_s") && Trees.last(node).isNumber();
    }

    private boolean isVariable(Node node) {
        return node.isName() && variables.contains(node.getString());
    }

    /* Removes unused variables, and names the others in the order of their appearance, so similar functions are equal. */
    private void rename(Node parameters, int passed) {
        if (variables.stream().skip(passed).anyMatch(liveness::isLiveAtStart)) {
            return;
        }
        Set<String> used = new LinkedHashSet<>(variables.subList(0, passed));
        List<Node> uses = new ArrayList<>();
        Trees.walk(body, node -> {
            if (isVariable(node)) {
                uses.add(node);
                used.add(node.getString());
            }
        });
        List<String> order = List.copyOf(used);
        List<String> names = variables.stream().sorted(Comparator.comparingInt(String::length)
                .thenComparing(name -> name.charAt(0) < 'a').thenComparing(name -> name)).limit(order.size()).toList();
        uses.forEach(use -> use.setString(names.get(order.indexOf(use.getString()))));
        parameters.detachChildren();
        names.forEach(name -> parameters.addChildToBack(IR.name(name)));
    }
}
