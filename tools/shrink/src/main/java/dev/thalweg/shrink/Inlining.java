package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the calls of a function by its body, if that is one expression and the program gets shorter: with {@code
 * f = a => a.b.c}, {@code f(g(x))} becomes {@code g(x).b.c}.
 */
/*
 * The Closure Compiler also inlines statements, and adds variables for arguments, after which similar functions are no
 * longer equal for gzip. Here a function stays unless all its calls can go without that.
 */
final class Inlining {
    /** The syntax nodes that a declaration and its name cost after compression. */
    private static final int DECLARATION = 4;
    /** The syntax nodes of a call, without its arguments. */
    private static final int CALL = 2;
    /** The function that returns a string constant. */
    private static final String STRING = "$rt_s";

    private final Globals globals;
    /** The global variables that the program assigns. */
    private final Set<String> changing;

    private Inlining(Node program) {
        globals = new Globals(program);
        changing = Temporaries.assigned(program);
        changing.removeIf(name -> !globals.contains(name));
    }

    static void rewrite(Node program) {
        Inlining pass = new Inlining(program);
        pass.globals.arrows().forEach(pass::inline);
    }

    private void inline(Node declaration) {
        Node function = Trees.first(declaration);
        Node body = expression(Trees.last(function));
        List<Node> uses = globals.uses(declaration);
        List<Node> declared = Trees.children(Trees.parameters(function));
        if (body == null || globals.originalName(declaration).equals(STRING)
                || !declared.stream().allMatch(Node::isName)) {
            return;
        }
        List<String> parameters = declared.stream().map(Node::getString).toList();
        int growth = Trees.find(body, node -> !node.isName() || !parameters.contains(node.getString())).size() - CALL;
        if (growth * (uses.size() - 1) > DECLARATION
                || Temporaries.assigned(body).stream().anyMatch(parameters::contains)
                || !Trees.find(body, node -> node.isFunction() || node.isStringKey() || node.isThis()).isEmpty()
                || !uses.stream().allMatch(use -> canReplace(use, function, body, parameters))) {
            return;
        }
        uses.forEach(use -> replace(Trees.parent(use), body, parameters, uses.size() > 1));
        Globals.remove(declaration);
    }

    private static @Nullable Node expression(Node body) {
        if (!body.isBlock()) {
            return body;
        }
        return body.hasOneChild() && Trees.first(body).isExprResult() ? Trees.first(Trees.first(body)) : null;
    }

    private boolean canReplace(Node use, Node function, Node body, List<String> parameters) {
        Node call = Trees.parent(use);
        if (!isCallee(use) || isCallee(call) || use.isDescendantOf(function) || sharesVariables(call)
                || !Temporaries.assigned(call).isEmpty() || call.getChildCount() != parameters.size() + 1
                || Trees.last(function).isBlock() && NodeUtil.isExpressionResultUsed(call)) {
            return false;
        }
        Deque<Node> ordered = new ArrayDeque<>();
        for (int i = 0; i < parameters.size(); i++) {
            String parameter = parameters.get(i);
            if (!isStable(call.getChildAtIndex(i + 1))) {
                List<Node> reads = Trees.find(body, node -> Trees.isName(node, parameter));
                if (reads.size() != 1 || isCallee(reads.getFirst()) || call.getChildAtIndex(i + 1).isSpread()) {
                    return false;
                }
                ordered.add(reads.getFirst());
            }
        }
        return readsFirst(body, ordered) && ordered.isEmpty();
    }

    /* A callee that became a property would get another this. */
    private static boolean isCallee(Node node) {
        return Trees.parent(node).isCall() && node.getPrevious() == null;
    }

    /* In handwritten JavaScript, a closure can change a local variable while the inlined body runs. */
    private static boolean sharesVariables(Node call) {
        Node outermost = call;
        for (Node ancestor : call.getAncestors()) {
            outermost = ancestor.isFunction() ? ancestor : outermost;
        }
        return Trees.find(outermost, Node::isFunction).size() > 1;
    }

    /* Returns whether an expression has the same value and no effect, whenever and however often it is evaluated. */
    private boolean isStable(Node node) {
        return Liveness.LITERALS.contains(node.getToken()) || node.isName() && !changing.contains(node.getString())
                || node.isCall() && globals.originalName(Trees.first(node)).equals(STRING)
                        && Trees.last(node).isNumber();
    }

    /* Takes the nodes that a tree evaluates first from a queue. Returns false if something else comes before them. */
    private boolean readsFirst(Node node, Deque<Node> ordered) {
        if (ordered.isEmpty()) {
            return true;
        }
        if (ordered.contains(node)) {
            return ordered.removeFirst() == node;
        }
        return isStable(node)
                || Temporaries.evaluatedFirst(node).stream().allMatch(operand -> readsFirst(operand, ordered))
                        && ordered.isEmpty();
    }

    /** @param shared whether the function has other calls, so that a stack trace should name the line of this one */
    private void replace(Node call, Node body, List<String> parameters, boolean shared) {
        List<Node> arguments = Trees.detached(call).subList(1, parameters.size() + 1);
        Node copy = body.cloneTree();
        List<Node> reads = new ArrayList<>();
        Trees.walk(copy, node -> {
            if (shared) {
                node.setStaticSourceFileFrom(call);
                node.setLinenoCharno(call.getLineno(), call.getCharno());
            }
            if (node.isName() && parameters.contains(node.getString())) {
                reads.add(node);
            }
        });
        call.replaceWith(copy);
        globals.add(copy);
        for (Node read : reads) {
            Node argument = arguments.get(parameters.indexOf(read.getString()));
            if (isStable(argument)) {
                Node again = argument.cloneTree();
                read.replaceWith(again);
                globals.add(again);
            } else {
                read.replaceWith(argument);
            }
        }
    }
}
