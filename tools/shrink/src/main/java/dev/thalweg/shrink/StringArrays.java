package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.List;

/** Writes a long array of string constants as one string that is split. */
/* This runs after the Closure Compiler, which does so only if one of a few common characters can be the separator. */
final class StringArrays {
    private static final int MIN_STRINGS = 100;
    private static final String SEPARATOR = "~";

    private StringArrays() {}

    static void rewrite(Node node) {
        List<Node> children = Trees.children(node);
        children.forEach(StringArrays::rewrite);
        if (node.isArrayLit() && children.size() >= MIN_STRINGS
                && children.stream().allMatch(each -> each.isStringLit() && !each.getString().contains(SEPARATOR))) {
            Node joined = IR.string(String.join(SEPARATOR, children.stream().map(Node::getString).toList()));
            node.replaceWith(IR.call(IR.getprop(joined, "split"), IR.string(SEPARATOR)).srcrefTree(node));
        }
    }
}
