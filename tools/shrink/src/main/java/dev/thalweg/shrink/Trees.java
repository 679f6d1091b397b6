package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Operations on syntax trees that the passes share. */
final class Trees {
    private Trees() {}

    /** Visits a node and its descendants, parents first. The visitor may replace or remove the visited node. */
    static void walk(Node node, Consumer<Node> visitor) {
        visitor.accept(node);
        Node child = node.getFirstChild();
        while (child != null) {
            Node next = child.getNext();
            walk(child, visitor);
            child = next;
        }
    }

    /** Returns the nodes of a tree that meet a condition, parents first. */
    static List<Node> find(Node tree, Predicate<Node> condition) {
        List<Node> found = new ArrayList<>();
        walk(tree, node -> {
            if (condition.test(node)) {
                found.add(node);
            }
        });
        return found;
    }

    /** Returns the first child of a node that has children. */
    static Node first(Node node) {
        return Objects.requireNonNull(node.getFirstChild());
    }

    /** Returns the last child of a node that has children. */
    static Node last(Node node) {
        return Objects.requireNonNull(node.getLastChild());
    }

    /** Returns the parameter list of a function. */
    static Node parameters(Node function) {
        return Objects.requireNonNull(function.getSecondChild());
    }

    /** Returns the parent of a node inside a tree. */
    static Node parent(Node node) {
        return Objects.requireNonNull(node.getParent());
    }

    /** Removes and returns all children. */
    static List<Node> detached(Node parent) {
        List<Node> children = children(parent);
        children.forEach(Node::detach);
        return children;
    }

    /** Returns whether a node is a literal with a value. */
    static boolean isNumber(Node node, int value) {
        return node.isNumber() && node.getDouble() == value;
    }

    /** Returns all children. */
    static List<Node> children(Node parent) {
        List<Node> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            children.add(child);
        }
        return children;
    }

    /** Returns whether a node calls the function with a name. */
    static boolean calls(Node node, String function) {
        return node.isCall() && first(node).isName() && first(node).getString().equals(function);
    }

    /** Returns whether a statement leaves the block with a label. */
    static boolean breaks(Node statement, String label) {
        return statement.isBreak() && statement.hasChildren() && first(statement).getString().equals(label);
    }

    /** Returns whether a node is the variable with a name. */
    static boolean isName(Node node, String name) {
        return node.isName() && node.getString().equals(name);
    }

    /** Returns the name that a variable had before the Closure Compiler shortened it, or "" for another node. */
    @SuppressWarnings("deprecation") // Nothing else tells that name.
    static String originalName(Node node) {
        return node.isName() ? Objects.requireNonNullElse(node.getOriginalName(), "") : "";
    }

    /** Returns the number of occurrences of a variable in a tree. */
    static int count(Node node, String name) {
        int[] count = new int[1];
        walk(node, each -> {
            if (isName(each, name)) {
                count[0]++;
            }
        });
        return count[0];
    }

    /** Returns whether a node has the name of a Java member, which starts with a dollar sign. */
    static boolean isMember(Node node) {
        return (node.isGetProp() || node.isStringKey()) && node.getString().startsWith("$");
    }

    /** Returns a text that is equal for trees with the same code, wherever they are. */
    static String text(Node node) {
        StringBuilder text = new StringBuilder();
        walk(node, each -> {
            text.append(each.getToken()).append(' ');
            if (each.isNumber()) {
                text.append(each.getDouble()).append(' ');
            } else if (each.isBigInt()) {
                text.append(each.getBigInt()).append(' ');
            } else if (each.isName() || each.isStringLit() || each.isGetProp()) {
                text.append(each.getString()).append(' ');
            }
            text.append(each.getChildCount()).append(' ');
        });
        return text.toString();
    }
}
