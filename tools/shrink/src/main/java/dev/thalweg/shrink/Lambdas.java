package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import dev.thalweg.shrink.ClassTable.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Replaces the classes that have one virtual method by one class, whose objects hold the function of that method:
 * {@code new C(a, b)} becomes {@code $$lambda(C_run, a, b)}. These are most classes of a program. The function
 * gets the values of the fields as its first arguments.
 */
/*
 * The shared class is in classes.js. Its method stands for run, accept, apply and others, so these get its name in the
 * whole program. That is safe as long as no class has two of them, because compiled code calls only methods that the
 * object has.
 */
final class Lambdas {
    /** The function that creates an object of the shared class. */
    static final String FACTORY = "$$lambda";
    private static final String METHOD = "$$invoke";
    /* The shared method passes on four arguments. */
    private static final Pattern WRAPPER = Pattern.compile("\\$rt_wrapFunction[0-4]");
    private static final int MAX_CAPTURES = 4;

    private final ClassTable classes;
    private final Mentions mentions;
    /** The functions that are never replaced, by name. */
    private final Map<String, Node> functions = new HashMap<>();
    /** How often each variable and member occurs in the program and the table, declarations included. */
    private final Map<String, Integer> occurrences = new HashMap<>();

    private Lambdas(Node program, ClassTable classes) {
        this.classes = classes;
        mentions = new Mentions(program, classes);
        new Globals(program).arrows().forEach(name -> functions.put(name.getString(), Trees.first(name)));
        functions.keySet().removeAll(Temporaries.assigned(program));
        count(program);
        classes.rows().values().forEach(row -> count(row.methods()));
    }

    private void count(Node tree) {
        Trees.find(tree, node -> node.isName() || Trees.isMember(node))
                .forEach(node -> occurrences.merge(node.getString(), 1, Integer::sum));
    }

    static void rewrite(Node program, ClassTable classes) {
        Lambdas pass = new Lambdas(program, classes);
        Map<String, List<Row>> byMethod = new TreeMap<>();
        for (Row row : classes.rows().values()) {
            if (pass.fits(row)) {
                byMethod.computeIfAbsent(Trees.first(row.methods()).getString(), _ -> new ArrayList<>()).add(row);
            }
        }
        Map<String, String> renamed = new HashMap<>();
        for (String method : pass.compatible(byMethod)) {
            renamed.put(method, METHOD);
            byMethod.getOrDefault(method, List.of()).forEach(pass::replace);
        }
        classes.rename(program, renamed);
    }

    private boolean fits(Row row) {
        String type = row.type().getString();
        if (!mentions.isOnlyCreated(row) || !ClassTable.OBJECT.equals(row.parentName())
                || !row.methods().hasTwoChildren() || !Trees.first(row.methods()).isStringLit()) {
            return false;
        }
        Node wrapped = Trees.last(row.methods());
        List<String> fields = classes.passedFields(type);
        return wrapped.isCall() && Trees.first(wrapped).isName()
                && WRAPPER.matcher(Trees.first(wrapped).getString()).matches()
                && fields.size() <= MAX_CAPTURES && fields.size() == classes.fields(type).size()
                && mentions.checkedInterfaces(row).isEmpty() && hasSoleAccess(Trees.last(wrapped), fields);
    }

    /* Returns whether a function is called only through its row, and nothing else uses the fields. */
    private boolean hasSoleAccess(Node name, List<String> fields) {
        Node function = name.isName() ? functions.get(name.getString()) : null;
        List<Node> reads = function == null ? null : Captures.reads(function, fields);
        // The declaration and the constructor function have the other occurrences.
        return reads != null && occurrences.getOrDefault(name.getString(), 0) == 2
                && fields.stream().mapToInt(field -> occurrences.getOrDefault(field, 0) - 1).sum() == reads.size();
    }

    /* Returns methods of which no class has two. Those that replace more classes take precedence. */
    private Set<String> compatible(Map<String, List<Row>> byMethod) {
        Map<String, List<String>> declared = classes.methods();
        List<Set<String>> all = new ArrayList<>();
        for (String type : classes.rows().keySet()) {
            Set<String> methods = new HashSet<>();
            classes.lineage(type).forEach(ancestor -> methods.addAll(declared.getOrDefault(ancestor, List.of())));
            all.add(methods);
        }
        List<String> candidates = new ArrayList<>(byMethod.keySet());
        candidates.sort(Comparator.comparingInt(method -> -byMethod.getOrDefault(method, List.of()).size()));
        // The shared class itself has that name, and the methods of Object.
        Set<String> chosen = new HashSet<>(Set.of(METHOD));
        for (String method : candidates) {
            if (all.stream().allMatch(has -> !has.contains(method) || Collections.disjoint(has, chosen))) {
                chosen.add(method);
            }
        }
        return chosen;
    }

    private void replace(Row row) {
        String type = row.type().getString();
        Node name = Trees.last(Trees.last(row.methods()));
        Node function = Objects.requireNonNull(functions.get(name.getString()));
        Captures.rewrite(function, classes.passedFields(type));
        Node forwardee = Captures.forwardee(function);
        // Functions of the runtime can have optional parameters.
        if (forwardee != null && functions.containsKey(forwardee.getString())
                && !forwardee.getString().startsWith("$")) {
            name = forwardee;
        }
        for (Node creation : mentions.creations(type)) {
            Node call = IR.call(IR.name(FACTORY), name.cloneNode()).srcrefTree(creation);
            Trees.detached(creation).stream().skip(1).forEach(call::addChildToBack);
            creation.replaceWith(call);
        }
        mentions.remove(type);
    }
}
