package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes {@code StringBuilder} append to a JavaScript string instead of an array of characters. The replacement
 * functions are in {@code runtime.js}.
 */
/*
 * TeaVM inlines some methods of the class, so the whole program reads its length field; these reads become reads of the
 * string's length. Programs that use the array in any other way are not changed. That happens if TeaVM inlines a method
 * with only one caller, for example the one that appends a long.
 */
final class Builders {
    private static final String TABLE = "$$builder";
    private static final String CLASS = "jl_AbstractStringBuilder";
    private static final String BUFFER = "$buffer";

    private Builders() {}

    static void rewrite(Node program) {
        Map<String, Node> instead = new HashMap<>();
        List<Node> functions = new ArrayList<>();
        List<Node> lengths = new ArrayList<>();
        Trees.walk(program, node -> {
            if (Trees.isName(node, TABLE)) {
                Trees.children(Trees.first(node)).forEach(each -> instead.put(each.getString(), Trees.first(each)));
                Trees.parent(node).detach();
            } else if (isFunctionOfBuilders(node)) {
                functions.add(node);
            } else if (node.isFunction() && Trees.isName(Trees.first(node), CLASS)) {
                ClassTable.assignments(node).stream().filter(each -> !Trees.first(each).getString().equals(BUFFER))
                        .forEach(lengths::add);
            }
        });
        if (lengths.size() != 1) {
            return;
        }
        Map<Node, Node> rewritten = new HashMap<>();
        for (Node function : functions) {
            Node shorter = instead.get(RuntimeParts.signature(function));
            if (shorter != null && touches(function) && !asks(function)) {
                rewritten.put(function, shorter);
            }
        }
        int left = count(program) - 1;
        for (Node function : rewritten.keySet()) {
            left -= count(function);
        }
        if (left > 0) {
            System.out.println("  a program keeps its slower string builders, because " + left + " uses of "
                    + BUFFER + " have no replacement");
            return;
        }
        rewritten.forEach((function, shorter) -> {
            function.removeChildren();
            function.addChildToBack(shorter.cloneTree());
        });
        String length = Trees.first(lengths.get(0)).getString();
        Trees.parent(lengths.get(0)).detach();
        Trees.walk(program, node -> {
            if (node.isGetProp() && node.getString().equals(length)) {
                length(node);
            }
        });
    }

    private static boolean isFunctionOfBuilders(Node node) {
        return node.isName() && node.getString().matches("jl_(Abstract)?StringBuilder_.*") && node.hasOneChild()
                && Trees.first(node).isFunction();
    }

    private static boolean touches(Node function) {
        return count(function) > 0 || Trees.count(function, "jl_StringBuilder_insert") > 0;
    }

    /* Returns whether the function calls a method of its argument, which is then not a string. */
    private static boolean asks(Node function) {
        boolean[] asks = new boolean[1];
        Trees.walk(function, node -> {
            if (node.isCall() && Trees.isMember(Trees.first(node))
                    && !Trees.first(node).getString().startsWith("$ensureCapacity")) {
                asks[0] = true;
            }
        });
        return asks[0];
    }

    /* Counts the reads of the array. */
    private static int count(Node tree) {
        int[] count = new int[1];
        Trees.walk(tree, node -> {
            if (node.isGetProp() && node.getString().equals(BUFFER)) {
                count[0]++;
            }
        });
        return count[0];
    }

    private static void length(Node node) {
        Node builder = Trees.first(node);
        Node text = IR.getprop(builder.cloneTree(), BUFFER);
        Node parent = Trees.parent(node);
        if (parent.isAssign() && Trees.first(parent) == node) {
            Node to = Trees.last(parent).detach();
            parent.replaceWith(IR.assign(text, IR.call(IR.getprop(text.cloneTree(), "slice"), IR.number(0), to)));
        } else {
            node.replaceWith(IR.getprop(text, "length"));
        }
    }
}
