package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the statements of cases back into their switch: {@code a: { switch (v) { case 0: break a; } return x; } return
 * y;} becomes {@code switch (v) { case 0: return y; } return x;}.
 */
/* TeaVM wraps a switch in one labelled block for each case. That is longer, and hides the patterns of later passes. */
final class Cases {
    private Cases() {}

    static void rewrite(Node program) {
        for (Node choice : Trees.find(program, Node::isSwitch)) {
            boolean moved;
            do {
                moved = moveInnermost(choice);
            } while (moved);
        }
    }

    /* Removes the block around a switch, if only one of its cases leads to the statements after that block. */
    private static boolean moveInnermost(Node choice) {
        Node block = Trees.parent(choice);
        Node labelled = Trees.parent(block);
        if (!labelled.isLabel() || !Trees.parent(labelled).isBlock()) {
            return false;
        }
        List<Node> jumps = Trees.find(block, node -> Trees.breaks(node, Trees.first(labelled).getString()));
        if (jumps.size() != 1 || !ends(block)) {
            return false;
        }
        Node jump = jumps.getFirst();
        Node statements = Trees.parent(jump);
        Node outer = Trees.parent(labelled);
        List<Node> following = new ArrayList<>();
        for (Node next = labelled.getNext(); next != null; next = next.getNext()) {
            following.add(next);
        }
        boolean inLabel = Trees.parent(outer).isLabel();
        if (Trees.parent(statements).getParent() != Trees.last(choice) || following.stream().anyMatch(Cases::leavesLoop)
                || !ends(outer) && !inLabel) {
            return false;
        }
        if (!ends(outer)) {
            IR.breakNode(Trees.first(Trees.parent(outer)).cloneNode()).srcrefTree(jump).insertAfter(jump);
        }
        following.forEach(statement -> statement.detach().insertBefore(jump));
        jump.detach();
        Trees.detached(block).forEach(statement -> statement.insertBefore(labelled));
        labelled.detach();
        if (inLabel && Trees.breaks(Trees.last(outer), Trees.first(Trees.parent(outer)).getString())) {
            Trees.last(outer).detach();
        }
        return true;
    }

    /* Returns whether the last statement of a block is a jump. */
    private static boolean ends(Node block) {
        Node last = Trees.last(block);
        return last.isBreak() || last.isContinue() || last.isReturn()
                || last.isExprResult() && Trees.calls(Trees.first(last), "$rt_throw");
    }

    /* Returns whether a tree has a break without a label that leaves it. Inside a switch, it would leave only that. */
    private static boolean leavesLoop(Node node) {
        return node.isBreak() ? !node.hasChildren()
                : !node.isSwitch() && !node.isWhile() && Trees.children(node).stream().anyMatch(Cases::leavesLoop);
    }
}
