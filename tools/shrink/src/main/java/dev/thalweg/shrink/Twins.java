package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import dev.thalweg.shrink.ClassTable.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Merges classes that the program cannot distinguish: classes without virtual methods whose fields have the same kinds
 * of initial values, and which do not occur in type checks.
 */
/*
 * Most lambdas, holders and records qualify after TeaVM has devirtualized their methods. Their fields get the names of
 * the remaining class in the same order, which is safe because no two classes have a field with the same name. A field
 * with numbers is never merged with one that holds objects, so that the optimizations of JavaScript engines still
 * apply.
 */
final class Twins {
    private final ClassTable classes;
    private final Mentions mentions;
    /** The replacements of fields. */
    private final Map<String, String> renamed = new HashMap<>();

    private Twins(Node program, ClassTable classes) {
        this.classes = classes;
        mentions = new Mentions(program, classes);
    }

    static void merge(Node program, ClassTable classes) {
        Twins pass = new Twins(program, classes);
        Map<String, String> first = new HashMap<>();
        for (Row row : new ArrayList<>(classes.rows().values())) {
            String type = row.type().getString();
            if (row.name() == null && pass.mentions.isOnlyCreated(row) && !row.methods().isArrayLit()) {
                String twin = first.putIfAbsent(pass.kind(row), type);
                if (twin != null) {
                    pass.replace(type, twin);
                }
            }
        }
        classes.rename(program, pass.renamed);
    }

    /* Returns the properties that merged classes have in common. */
    private String kind(Row row) {
        String type = row.type().getString();
        StringBuilder kind = new StringBuilder().append(row.parentName()).append(mentions.checkedInterfaces(row));
        if (classes.constructors().containsKey(type)) {
            kind.append(classes.passedFields(type).size());
            fields(type).forEach(field -> kind.append(' ').append(classes.firstValue(field)));
        }
        return kind.toString();
    }

    /* The parameters come first, in their order. */
    private List<String> fields(String type) {
        return Stream.concat(classes.passedFields(type).stream(), classes.fields(type).stream()).distinct().toList();
    }

    private void replace(String type, String twin) {
        List<String> own = fields(type);
        List<String> given = fields(twin);
        for (int i = 0; i < own.size(); i++) {
            renamed.put(own.get(i), given.get(i));
        }
        mentions.creations(type).forEach(creation -> Trees.first(creation).setString(twin));
        mentions.remove(type);
    }
}
