package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The Java classes of a program, read from TeaVM's metadata and constructor functions.
 *
 * <p>The metadata is one array or several, without separators between the rows. A row consists of the class, its name
 * with the index of its package (or 0 and no index), its parent, its interfaces, its modifiers, its enclosing class,
 * its initializer, and its virtual methods as an array of names (or arrays of names) and functions. A constructor
 * function calls that of the parent and assigns the initial value of every declared field.
 */
final class ClassTable {
    /** The root of all classes. */
    static final String OBJECT = "jl_Object";

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, Node> constructors = new HashMap<>();
    private final Map<String, List<String>> fields = new HashMap<>();
    private final Map<String, String> firstValues = new HashMap<>();
    private final List<Node> statements = new ArrayList<>();

    /**
     * A class.
     *
     * @param type its constructor function
     * @param name without its package, if the program reads it
     * @param packageName the index of its package, if there is a name
     * @param parent 0 or a constructor function
     * @param interfaces an array
     * @param modifiers a number
     * @param initializer 0 or a function
     * @param methods 0, or names alternating with functions
     */
    record Row(Node type, @Nullable Node name, @Nullable Node packageName, Node parent, Node interfaces, Node modifiers,
            Node initializer, Node methods) {
        /** Returns whether the class is an interface. */
        boolean isInterface() {
            return ((int) modifiers.getDouble() & 0x200) != 0;
        }

        /** Returns the name of the parent. */
        @Nullable
        String parentName() {
            return parent.isName() ? parent.getString() : null;
        }
    }

    private ClassTable() {}

    /** Reads a program and removes the metadata from it, except for the enclosing statements. */
    static ClassTable of(Node program) {
        ClassTable table = new ClassTable();
        Trees.walk(program, node -> {
            if (Trees.calls(node, "$rt_metadata")) {
                table.statements.add(Trees.parent(node));
                table.metadata(Trees.detached(Trees.last(node)));
            }
        });
        Trees.walk(program, node -> {
            if (node.isFunction() && table.rows.containsKey(Trees.first(node).getString())) {
                table.constructor(node);
            }
        });
        if (!table.rows.containsKey(OBJECT)) {
            throw new IllegalArgumentException("not a program that TeaVM compiled without minifying it: it has no "
                    + OBJECT);
        }
        return table;
    }

    private void metadata(List<Node> cells) {
        int at = 0;
        while (at < cells.size()) {
            Node type = cells.get(at++);
            boolean named = cells.get(at).isStringLit();
            Node name = cells.get(at++);
            Node packageName = named ? cells.get(at++) : null;
            Row row = new Row(type, named ? name : null, packageName, cells.get(at), cells.get(at + 1),
                    cells.get(at + 2), cells.get(at + 4), cells.get(at + 5));
            at += 6;
            if (!type.isName() || !row.interfaces.isArrayLit() || !row.modifiers.isNumber()) {
                throw new IllegalArgumentException("metadata in an unknown form at " + type + ", class "
                        + (rows.size() + 1));
            }
            rows.put(type.getString(), row);
        }
    }

    private void constructor(Node function) {
        String type = Trees.first(function).getString();
        List<String> own = new ArrayList<>();
        for (Node assignment : assignments(function)) {
            own.add(Trees.first(assignment).getString());
            firstValues.put(Trees.first(assignment).getString(), Trees.text(Trees.last(assignment)));
        }
        constructors.put(type, function);
        fields.put(type, own);
    }

    /** Returns the assignments of fields in a constructor function. */
    static List<Node> assignments(Node function) {
        List<Node> assignments = new ArrayList<>();
        for (Node statement : Trees.children(Trees.last(function))) {
            Node expression = Trees.first(statement);
            if (statement.isExprResult() && expression.isAssign() && Trees.isMember(Trees.first(expression))) {
                assignments.add(expression);
            } else if (!statement.isLet() && !(statement.isExprResult() && expression.isCall())) {
                throw new IllegalArgumentException(
                        "the constructor " + Trees.first(function).getString() + " has an unknown form");
            }
        }
        return assignments;
    }

    /** Returns all classes by name. */
    Map<String, Row> rows() {
        return rows;
    }

    /** Returns the constructor functions by class. */
    Map<String, Node> constructors() {
        return constructors;
    }

    /** Returns the statements that contained the metadata; the new metadata belongs into the first. */
    List<Node> statements() {
        return statements;
    }

    /** Returns the declared fields of a class. */
    List<String> fields(String type) {
        return fields.getOrDefault(type, List.of());
    }

    /** Returns the fields that the constructor function of a class takes as parameters, in their order. */
    List<String> passedFields(String type) {
        Node constructor = constructors.get(type);
        List<String> passed = new ArrayList<>();
        if (constructor != null) {
            for (Node parameter : Trees.children(Trees.parameters(constructor))) {
                assignments(constructor).stream().filter(each -> Trees.isName(Trees.last(each), parameter.getString()))
                        .forEach(each -> passed.add(Trees.first(each).getString()));
            }
        }
        return passed;
    }

    /** Returns the names of the virtual methods that each class declares. */
    Map<String, List<String>> methods() {
        Map<String, List<String>> methods = new HashMap<>();
        rows.forEach((type, row) -> methods.put(type, methodNames(row).stream().map(Node::getString).toList()));
        return methods;
    }

    private static List<Node> methodNames(Row row) {
        List<Node> names = new ArrayList<>();
        List<Node> cells = Trees.children(row.methods());
        for (int i = 0; i < cells.size(); i += 2) {
            names.addAll(cells.get(i).isArrayLit() ? Trees.children(cells.get(i)) : List.of(cells.get(i)));
        }
        return names;
    }

    /** Renames virtual methods, and the fields of removed classes, in the program and in the rows. */
    void rename(Node program, Map<String, String> names) {
        Consumer<Node> rename = node -> node.setString(names.getOrDefault(node.getString(), node.getString()));
        Trees.walk(program, node -> {
            if (Trees.isMember(node)) {
                rename.accept(node);
            }
        });
        rows.values().forEach(row -> methodNames(row).forEach(rename));
    }

    /** Returns the initial value of a field as text, which is equal for equal values. */
    String firstValue(String field) {
        return firstValues.getOrDefault(field, "");
    }

    /** Removes the names that only {@code Object.toString} would show: those of all classes but exceptions. */
    void forgetNames() {
        rows.replaceAll((type, row) -> lineage(type).contains("jl_Throwable") ? row
                : new Row(row.type, null, null, row.parent, row.interfaces, row.modifiers, row.initializer,
                        row.methods));
    }

    /** Removes a class that was merged into another one. */
    void remove(String type) {
        rows.remove(type);
        constructors.remove(type);
        fields.remove(type);
    }

    /** Adds the interfaces that a class implements, directly and indirectly, to a set. */
    void interfaces(Row row, Set<String> found) {
        for (Node each : Trees.children(row.interfaces())) {
            Row one = rows.get(each.getString());
            if (found.add(each.getString()) && one != null) {
                interfaces(one, found);
            }
        }
    }

    /** Returns a class and its ancestors, up to the root. */
    List<String> lineage(String type) {
        List<String> lineage = new ArrayList<>();
        for (String each = type; each != null; each = parent(each)) {
            lineage.add(each);
        }
        return lineage;
    }

    private @Nullable String parent(String type) {
        Row row = rows.get(type);
        return row == null ? null : row.parentName();
    }
}
