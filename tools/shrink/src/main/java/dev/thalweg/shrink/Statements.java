package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;

/** Joins consecutive expression statements with commas, and to the condition of an {@code if} that follows them. */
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
            }
        }
    }
}
