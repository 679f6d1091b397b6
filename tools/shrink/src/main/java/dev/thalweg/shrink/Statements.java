package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;

/**
 * Joins consecutive statements: expressions with commas, also to a condition or an arrow function's result that follows
 * them, and the conditions of equal jumps with {@code ||}.
 */
/* The Closure Compiler does so only where it saves braces, but one form compresses better than two. */
final class Statements {
    /* Each comma makes the syntax tree one level deeper, also in the tools that read the program. */
    private static final int MAX_JOINED = 50;

    private Statements() {}

    static void rewrite(Node node) {
        int joined = 0;
        for (Node child : Trees.children(node)) {
            rewrite(child);
            Node previous = child.getPrevious();
            if (node.isBlock() && child.isExprResult() && previous != null && previous.isExprResult()
                    && ++joined % MAX_JOINED != 0) {
                previous.addChildToBack(
                        IR.comma(Trees.first(previous).detach(), Trees.first(child).detach()).srcref(previous));
                child.detach();
            } else if (node.isBlock() && child.isIf() && previous != null && previous.isExprResult()) {
                child.addChildToFront(
                        IR.comma(Trees.first(previous).detach(), Trees.first(child).detach()).srcref(previous));
                previous.detach();
            } else if (node.isBlock() && previous != null && jumpEqually(previous, child)) {
                Node first = Trees.first(previous).isComma() ? Trees.last(Trees.first(previous))
                        : Trees.first(previous);
                Node or = new Node(Token.OR).srcref(first);
                first.replaceWith(or);
                or.addChildToBack(first);
                or.addChildToBack(Trees.first(child).detach());
                child.detach();
            }
        }
        if (node.isArrowFunction()) {
            joinResult(Trees.last(node));
        }
    }

    private static boolean jumpEqually(Node first, Node second) {
        // A comma in the second condition would need parentheses.
        return isJump(first) && isJump(second) && !Trees.first(second).isComma()
                && Trees.last(first).isEquivalentTo(Trees.last(second));
    }

    private static boolean isJump(Node statement) {
        if (!statement.isIf() || !statement.hasTwoChildren() || !Trees.last(statement).hasOneChild()) {
            return false;
        }
        Node jump = Trees.first(Trees.last(statement));
        return jump.isBreak() || jump.isContinue();
    }

    private static void joinResult(Node body) {
        if (body.isBlock() && body.hasTwoChildren() && Trees.first(body).isExprResult() && Trees.last(body).isReturn()
                && Trees.last(body).hasChildren()) {
            body.replaceWith(IR.comma(Trees.first(Trees.first(body)).detach(), Trees.first(Trees.last(body)).detach())
                    .srcref(body));
        }
    }
}
