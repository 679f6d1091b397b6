package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes {@code x=c?a:b} for {@code l:{if(c){x=a;break l}x=b}}, which is how TeaVM compiles many conditional expressions. */
final class Choices {
    private Choices() {}

    static void rewrite(Node node) {
        Trees.children(node).forEach(Choices::rewrite);
        if (!node.isLabel() || !Trees.last(node).isBlock() || Trees.last(node).getChildCount() < 2) {
            return;
        }
        String label = Trees.first(node).getString();
        Node block = Trees.last(node);
        Node branch = Trees.last(block).getPrevious();
        if (branch == null || !branch.isIf() || !branch.hasTwoChildren() || !Trees.last(branch).hasTwoChildren()) {
            return;
        }
        Node first = assignment(Trees.first(Trees.last(branch)));
        Node second = assignment(Trees.last(block));
        if (first == null || second == null || !leaves(Trees.last(Trees.last(branch)), label)
                || !Trees.first(first).matchesName(Trees.first(second).getString())) {
            return;
        }
        branch.detach();
        second.addChildToBack(
                IR.hook(Trees.first(branch).detach(), Trees.last(first).detach(), Trees.last(second).detach())
                        .srcref(branch));
        List<Node> exits = new ArrayList<>();
        Trees.walk(block, each -> {
            if (leaves(each, label) || each.isLet() || each.isConst()) {
                exits.add(each);
            }
        });
        if (exits.isEmpty() && Trees.parent(node).isBlock()) {
            Trees.detached(block).forEach(statement -> statement.insertBefore(node));
            node.detach();
        }
    }

    /* Returns null unless the statement assigns to a variable. */
    private static @Nullable Node assignment(Node statement) {
        Node expression = statement.isExprResult() ? Trees.first(statement) : statement;
        return expression.isAssign() && Trees.first(expression).isName() ? expression : null;
    }

    private static boolean leaves(Node node, String label) {
        return node.isBreak() && node.hasChildren() && Trees.first(node).getString().equals(label);
    }
}
