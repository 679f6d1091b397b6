package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import dev.thalweg.shrink.ClassTable.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The places at which a program mentions its classes. */
final class Mentions {
    private final ClassTable classes;
    /** Classes that are mentioned in other places than object creations. */
    private final Set<String> named = new HashSet<>();
    private final Map<String, List<Node>> creations = new HashMap<>();
    private final Map<String, Node> declarations = new HashMap<>();

    Mentions(Node program, ClassTable classes) {
        this.classes = classes;
        Trees.walk(program, this::note);
        for (Row row : classes.rows().values()) {
            named.add(String.valueOf(row.parentName()));
        }
    }

    private void note(Node node) {
        if (!node.isName() || !classes.rows().containsKey(node.getString())) {
            return;
        }
        Node parent = Trees.parent(node);
        if (parent.isFunction()) {
            declarations.put(node.getString(), parent);
        } else if (parent.isLet() && node.hasChildren()) {
            declarations.put(node.getString(), node);
        } else if (parent.isNew() && Trees.first(parent) == node) {
            creations.computeIfAbsent(node.getString(), _ -> new ArrayList<>()).add(parent);
        } else {
            named.add(node.getString());
        }
    }

    /** Returns whether the program creates objects of a class, and has no other use for the class itself. */
    boolean isOnlyCreated(Row row) {
        String type = row.type().getString();
        return row.initializer().isNumber() && creations.containsKey(type) && !named.contains(type);
    }

    /** Returns the expressions that create an object of a class. */
    List<Node> creations(String type) {
        return creations.getOrDefault(type, List.of());
    }

    /** Returns the interfaces of a class that occur in type checks. */
    Set<String> checkedInterfaces(Row row) {
        Set<String> checked = new TreeSet<>();
        classes.interfaces(row, checked);
        checked.retainAll(named);
        return checked;
    }

    /** Removes a class from the program and the table. */
    void remove(String type) {
        Objects.requireNonNull(declarations.get(type)).detach();
        classes.remove(type);
    }
}
