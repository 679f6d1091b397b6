package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import dev.thalweg.shrink.ClassTable.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rewrites the metadata of classes in a shorter form: classes with the same parent and interfaces are grouped, methods
 * become an object, and unused information is removed. The functions that read the new form are in {@code classes.js}.
 */
final class ClassRows {
    /** Metadata about nested classes, which no program uses. */
    private static final Set<String> LEFT_OUT = Set.of("enclosingClass", "declaringClass", "simpleName");

    private final ClassTable classes;
    private final Node first;
    private final Set<String> read = new HashSet<>();
    /** The methods and fields that the program accesses. */
    private final Set<String> members = new HashSet<>();
    /** The classes that the program mentions outside their declarations. */
    private final Set<String> named = new HashSet<>();
    /** The modifier bits that the program reads; {@code 0} for none. */
    private int modifiers;

    private ClassRows(ClassTable classes) {
        this.classes = classes;
        first = classes.statements().get(0);
    }

    static void rewrite(Node program, ClassTable classes) {
        ClassRows rows = new ClassRows(classes);
        rows.reads(program);
        rows.write();
        classes.statements().forEach(Node::detach);
    }

    /** Determines which metadata the program reads, and removes the function that read it. */
    private void reads(Node program) {
        Trees.walk(program, node -> {
            if (node.isName() && node.getString().equals("$rt_metadata") && Trees.parent(node).isLet()) {
                node.removeFirstChild();
            }
        });
        Trees.walk(program, node -> {
            if (node.isName() && !node.hasChildren() && !Trees.parent(node).isFunction()) {
                named.add(node.getString());
            }
            if (Trees.isMember(node)) {
                members.add(node.getString());
            }
            if (node.isGetProp() && !Trees.parent(node).isAssign()) {
                read.add(node.getString());
                if (node.getString().equals("modifiers")) {
                    Node mask = node.getNext();
                    modifiers |= Trees.parent(node).getToken() == Token.BITAND && mask != null && mask.isNumber()
                            ? (int) mask.getDouble() : -1;
                }
            }
        });
        for (String each : LEFT_OUT) {
            if (read.contains(each)) {
                throw new IllegalArgumentException("the program asks for a class's " + each + ", which is left out");
            }
        }
    }

    private void write() {
        Set<String> needed = needed();
        Map<String, List<Row>> groups = new LinkedHashMap<>();
        for (Row row : classes.rows().values()) {
            if (needed.contains(row.type().getString())) {
                groups.computeIfAbsent(Trees.text(row.parent()) + interfaces(row) + modifiers(row),
                        key -> new ArrayList<>())
                        .add(row);
            }
        }
        List<List<Row>> ordered = new ArrayList<>(groups.values());
        // The prototype of a parent must exist before those of its children.
        ordered.sort(Comparator.comparingInt(group -> classes.lineage(group.get(0).type().getString()).size()));
        for (List<Row> group : ordered) {
            Node types = IR.arraylit();
            for (Row row : group) {
                types.addChildToBack(row.type().cloneTree());
                Node methods = methods(row.methods());
                if (methods.hasChildren()) {
                    types.addChildToBack(methods);
                }
            }
            Row any = group.get(0);
            Node interfaces = IR.arraylit();
            interfaces(any).forEach(each -> interfaces.addChildToBack(IR.name(each)));
            Node call = IR.call(IR.name("$$classes"), any.parent().cloneTree(), interfaces, types);
            if (modifiers(any) != 0) {
                call.addChildToBack(IR.number(modifiers(any)));
            }
            add(call);
        }
        Node names = IR.arraylit();
        Node initializers = IR.arraylit();
        for (Row row : classes.rows().values()) {
            if (row.name() != null && row.packageName() != null) {
                names.addChildToBack(row.type().cloneTree());
                names.addChildToBack(row.name());
                names.addChildToBack(row.packageName());
            }
            if (!row.initializer().isNumber()) {
                initializers.addChildToBack(row.type().cloneTree());
                initializers.addChildToBack(row.initializer());
            }
        }
        add(IR.call(IR.name("$$names"), names));
        if (read.contains("clinit")) {
            add(IR.call(IR.name("$$initializers"), initializers));
        }
    }

    /* Excludes classes and interfaces with only static methods, which are separate functions. */
    private Set<String> needed() {
        Set<String> needed = new HashSet<>();
        for (Row row : classes.rows().values()) {
            String type = row.type().getString();
            if (row.name() != null || named.contains(type) || !row.initializer().isNumber()) {
                needed.addAll(classes.lineage(type));
            }
        }
        return needed;
    }

    private int modifiers(Row row) {
        return (int) row.modifiers().getDouble() & modifiers;
    }

    /* The interfaces that occur in type checks. */
    private Set<String> interfaces(Row row) {
        Set<String> interfaces = new TreeSet<>();
        classes.interfaces(row, interfaces);
        interfaces.retainAll(named);
        return interfaces;
    }

    /* Excludes methods that are never called. */
    private Node methods(Node methods) {
        Node object = IR.objectlit();
        List<Node> cells = methods.isArrayLit() ? Trees.detached(methods) : List.of();
        for (int i = 0; i < cells.size(); i += 2) {
            Node function = cells.get(i + 1);
            List<Node> names = cells.get(i).isArrayLit() ? Trees.detached(cells.get(i)) : List.of(cells.get(i));
            for (Node name : names) {
                if (members.contains(name.getString())) {
                    object.addChildToBack(IR.stringKey(name.getString(), function.cloneTree()));
                }
            }
        }
        return object;
    }

    private void add(Node call) {
        IR.exprResult(call).srcrefTree(first).insertBefore(first);
    }
}
