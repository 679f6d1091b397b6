package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code StringBuilder} append to a JavaScript string instead of an array of characters. The replacement
 * functions are in {@code runtime.js}.
 */
/*
 * TeaVM inlines some methods of the class, so the whole program reads its length field; these reads become reads of the
 * string's length. It also inlines every method with only one caller, which may then use the array anywhere in the
 * program. Three such uses are recognized: the constructor with a string, charAt, and Long.toString. A program that
 * uses the array in any other way is not changed.
 */
final class Builders {
    private static final String TABLE = "$$builder";
    private static final String CLASS = "jl_AbstractStringBuilder";
    private static final String BUFFER = "$buffer";

    private Builders() {}

    /**
     * Rewrites a program.
     *
     * @param required whether a program that must keep its arrays is an error; otherwise only a note is printed
     * @throws IllegalStateException if it is, with the functions that use the array
     */
    static void rewrite(Node program, boolean required) {
        Map<String, Node> instead = new HashMap<>();
        List<Node> functions = new ArrayList<>();
        List<Node> lengths = new ArrayList<>();
        Trees.walk(program, node -> {
            if (Trees.isName(node, TABLE)) {
                Trees.children(Trees.first(node)).forEach(each -> instead.put(each.getString(), Trees.first(each)));
                Trees.parent(node).detach();
            } else if (isFunctionOfBuilders(node)) {
                functions.add(node);
            } else if (Trees.isName(node, "jl_Long_toString") && count(node) > 0) {
                longToString(Trees.first(node));
            } else if (node.isFunction() && Trees.isName(Trees.first(node), CLASS)) {
                ClassTable.assignments(node).stream().filter(each -> !Trees.first(each).getString().equals(BUFFER))
                        .forEach(lengths::add);
            }
        });
        if (lengths.size() != 1) {
            if (!functions.isEmpty() && !lengths.isEmpty()) {
                keep(required, "their fields are not " + BUFFER + " and a length");
            }
            return;
        }
        String length = Trees.first(lengths.get(0)).getString();
        Map<Node, Node> rewritten = new HashMap<>();
        for (Node function : functions) {
            Node shorter = instead.get(RuntimeParts.signature(function) + asked(function));
            if (shorter != null && touches(function)) {
                rewritten.put(function, shorter);
            }
        }
        List<Node> constructors = new ArrayList<>();
        List<Node> characters = new ArrayList<>();
        Set<String> others = new TreeSet<>();
        Set<Node> replaced = new HashSet<>(rewritten.keySet());
        Trees.walk(program, node -> {
            if (!isBuffer(node) || isWithin(node, replaced) || functionOf(node).equals(CLASS)) {
                return;
            }
            Node loop = copyingLoop(node, length);
            if (loop != null) {
                constructors.add(node);
                replaced.add(loop);
            } else if (isCharAt(node)) {
                characters.add(node);
            } else {
                others.add(functionOf(node));
            }
        });
        if (!others.isEmpty()) {
            keep(required, "these functions use " + BUFFER + " in a way that has no replacement: " + others);
            return;
        }
        constructors.forEach(buffer -> constructor(buffer, length));
        characters.forEach(Builders::charAt);
        rewritten.forEach((function, shorter) -> {
            function.removeChildren();
            function.addChildToBack(shorter.cloneTree());
        });
        Trees.parent(lengths.get(0)).detach();
        Trees.walk(program, node -> {
            if (node.isGetProp() && node.getString().equals(length)) {
                length(node);
            }
        });
    }

    private static void longToString(Node function) {
        List<Node> fields = new ArrayList<>();
        Trees.walk(function, node -> {
            if (node.isGetProp() && Trees.isName(Trees.first(node), "$this")) {
                fields.add(node);
            }
        });
        if (fields.size() == 1) {
            Node text = IR.call(IR.name("$rt_str"), IR.add(IR.string(""), fields.get(0).detach()));
            text.putBooleanProp(Node.FREE_CALL, true);
            Trees.last(function).replaceWith(text.srcrefTree(function));
        }
    }

    private static void keep(boolean required, String reason) {
        String message = "a program keeps its slower string builders, because " + reason;
        if (required) {
            throw new IllegalStateException(message + ". Use other methods of StringBuilder there, or add a "
                    + "replacement to Builders in tools/shrink.");
        }
        System.out.println("  " + message);
    }

    private static boolean isBuffer(Node node) {
        return node.isGetProp() && node.getString().equals(BUFFER);
    }

    private static boolean isWithin(Node node, Set<Node> trees) {
        Node parent = node.getParent();
        return parent != null && (trees.contains(parent) || isWithin(parent, trees));
    }

    /* Returns the name of the top-level function around a node. */
    private static String functionOf(Node node) {
        String name = "";
        for (Node at = node; at != null; at = at.getParent()) {
            if (at.isFunction()) {
                name = Trees.parent(at).isName() ? Trees.parent(at).getString() : Trees.first(at).getString();
            }
        }
        return name;
    }

    /*
     * Returns the loop of an inlined constructor, if the node begins one:
     * b.$buffer = $rt_createCharArray(s.$nativeString.length); i = 0; while (…) {…} b.$length = s.$nativeString.length;
     */
    private static @Nullable Node copyingLoop(Node buffer, String length) {
        Node assign = Trees.parent(buffer);
        if (!assign.isAssign() || !Trees.calls(Trees.last(assign), "$rt_createCharArray")) {
            return null;
        }
        Node size = Trees.last(Trees.last(assign));
        Node start = Trees.parent(assign).getNext();
        Node loop = start == null ? null : start.getNext();
        Node end = loop == null ? null : loop.getNext();
        if (loop == null || end == null || !loop.isWhile() || count(loop) != 1 || !size.isGetProp()
                || !Trees.first(size).isGetProp() || !Trees.first(size).getString().equals("$nativeString")) {
            return null;
        }
        Node expected = IR.exprResult(IR.assign(IR.getprop(Trees.first(buffer).cloneTree(), length), size.cloneTree()));
        return Trees.text(end).equals(Trees.text(expected)) ? loop : null;
    }

    private static void constructor(Node buffer, String length) {
        Objects.requireNonNull(copyingLoop(buffer, length)).detach();
        Node array = Trees.last(Trees.parent(buffer));
        array.replaceWith(Trees.first(Trees.last(array)).detach());
    }

    /* Returns whether the node is in b.$buffer.data[i], and that is only read. */
    private static boolean isCharAt(Node buffer) {
        Node data = Trees.parent(buffer);
        Node element = Trees.parent(data);
        return data.isGetProp() && data.getString().equals("data") && element.isGetElem()
                && Trees.first(element) == data && !NodeUtil.isLValue(element);
    }

    private static void charAt(Node buffer) {
        Node element = Trees.parent(Trees.parent(buffer));
        Node index = Trees.last(element).detach();
        element.replaceWith(IR.call(IR.getprop(buffer.detach(), "charCodeAt"), index));
    }

    private static boolean isFunctionOfBuilders(Node node) {
        return node.isName() && node.getString().matches("jl_(Abstract)?StringBuilder_.*") && node.hasOneChild()
                && Trees.first(node).isFunction();
    }

    private static boolean touches(Node function) {
        return count(function) > 0 || Trees.count(function, "jl_StringBuilder_insert") > 0;
    }

    /*
     * Returns the joined names of the methods that the function calls on its argument, which is then not always a string.
     * Asking for its length only checks the bounds.
     */
    private static String asked(Node function) {
        Set<String> methods = new TreeSet<>();
        Trees.walk(function, node -> {
            if (node.isCall() && Trees.isMember(Trees.first(node))
                    && !Trees.first(node).getString().startsWith("$ensureCapacity")) {
                methods.add(Trees.first(node).getString());
            }
        });
        if (methods.size() > 1) {
            methods.remove("$length");
        }
        return String.join("", methods);
    }

    /* Counts the reads of the array. */
    private static int count(Node tree) {
        int[] count = new int[1];
        Trees.walk(tree, node -> {
            if (isBuffer(node)) {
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
