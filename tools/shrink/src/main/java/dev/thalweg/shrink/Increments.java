package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.util.ArrayList;
import java.util.List;

/** Writes {@code i++} for {@code i=i+1|0} in a loop with the condition {@code i<n}, where that cannot overflow. */
final class Increments {
    private Increments() {}

    static void rewrite(Node program) {
        Trees.walk(program, loop -> {
            Node condition = loop.isVanillaFor() ? loop.getSecondChild() : null;
            if (condition == null || condition.getToken() != Token.LT || !Trees.first(condition).isName()) {
                return;
            }
            String name = Trees.first(condition).getString();
            List<Node> writes = new ArrayList<>();
            for (Node part = condition; part != null; part = part.getNext()) {
                Trees.walk(part, node -> {
                    if (node.matchesName(name) && NodeUtil.isLValue(node)) {
                        writes.add(Trees.parent(node));
                    }
                });
            }
            if (writes.size() == 1 && increments(writes.get(0), name) && isStatementOf(writes.get(0), loop)) {
                Node write = writes.get(0);
                write.replaceWith(IR.inc(Trees.first(write).detach(), true).srcref(write));
            }
        });
    }

    private static boolean increments(Node write, String name) {
        Node value = Trees.last(write);
        Node sum = value.getToken() == Token.BITOR && Trees.isNumber(Trees.last(value), 0) ? Trees.first(value) : value;
        return write.isAssign() && sum != value && sum.isAdd() && Trees.first(sum).matchesName(name)
                && Trees.isNumber(Trees.last(sum), 1);
    }

    /* Its value is unused then, and it runs once in each round. */
    private static boolean isStatementOf(Node write, Node loop) {
        Node above = Trees.parent(write);
        while (above.isComma()) {
            above = Trees.parent(above);
        }
        return above.isExprResult() && above.getParent() == loop.getLastChild();
    }
}
