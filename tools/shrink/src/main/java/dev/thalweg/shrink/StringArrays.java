package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.List;

/** Writes a long array of string constants as one string that is split. */
/* This runs after the Closure Compiler, which does so only if one of a few common characters can be the separator. */
final class StringArrays {
    private static final int MIN_STRINGS = 100;
    private static final String SEPARATOR = "~";
    /* The characters of one literal. A line can end only between two of them. */
    private static final int PIECE = 1_800;

    private StringArrays() {}

    static void rewrite(Node node) {
        List<Node> children = Trees.children(node);
        children.forEach(StringArrays::rewrite);
        if (node.isArrayLit() && children.size() >= MIN_STRINGS
                && children.stream().allMatch(each -> each.isStringLit() && !each.getString().contains(SEPARATOR))) {
            String text = String.join(SEPARATOR, children.stream().map(Node::getString).toList());
            Node joined = piece(text, 0);
            for (int start = PIECE; start < text.length(); start += PIECE) {
                joined = IR.add(joined, piece(text, start));
            }
            node.replaceWith(IR.call(IR.getprop(joined, "split"), IR.string(SEPARATOR)).srcrefTree(node));
        }
    }

    private static Node piece(String text, int start) {
        return IR.string(text.substring(start, Math.min(text.length(), start + PIECE)));
    }
}
