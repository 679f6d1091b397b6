package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives fields and virtual methods short names, and the same name to members of unrelated classes. */
/*
 * TeaVM gives every field of the program a unique name. Thousands of names with two or three letters look nearly random
 * to gzip. Here members share a name unless a class declares or inherits both: a greedy graph colouring that starts
 * with the most frequent members. Two thousand members need about forty names. This is safe because compiled code
 * accesses only members that the class has. Names that are not known as members of a class, such as those that the
 * runtime sets on functions and arrays, conflict with all others. Names of the browser's API are neither changed nor
 * used; Java names start with a dollar sign.
 */
final class MemberNames {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    private final Map<String, Integer> uses = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Map<String, BitSet> owners = new HashMap<>();
    private int next;

    private MemberNames() {}

    /**
     * Renames all members.
     *
     * @param methods by class name
     */
    static void rename(Node program, ClassTable classes, Map<String, List<String>> methods) {
        MemberNames names = new MemberNames();
        names.count(program);
        names.own(classes, methods);
        Map<String, String> given = names.give(classes.rows().size());
        Trees.walk(program, node -> {
            if (Trees.isMember(node)) {
                node.setString(given.get(node.getString()));
            }
        });
    }

    private void count(Node program) {
        Trees.walk(program, node -> {
            if (Trees.isMember(node)) {
                uses.merge(node.getString(), 1, Integer::sum);
            } else if (node.isGetProp() || node.isStringKey() || node.isMemberFunctionDef()) {
                taken.add(node.getString());
            }
        });
    }

    private void own(ClassTable classes, Map<String, List<String>> methods) {
        int number = 0;
        for (String type : classes.rows().keySet()) {
            for (String ancestor : classes.lineage(type)) {
                for (String field : classes.fields(ancestor)) {
                    owners.computeIfAbsent(field, any -> new BitSet()).set(number);
                }
                for (String method : methods.getOrDefault(ancestor, List.of())) {
                    owners.computeIfAbsent(method, any -> new BitSet()).set(number);
                }
            }
            number++;
        }
    }

    private Map<String, String> give(int classes) {
        BitSet all = new BitSet();
        all.set(0, classes);
        List<String> members = new ArrayList<>(uses.keySet());
        members.sort(Comparator.comparingInt((String member) -> -uses.getOrDefault(member, 0))
                .thenComparing(Comparator.naturalOrder()));
        List<BitSet> used = new ArrayList<>();
        List<List<String>> colours = new ArrayList<>();
        for (String member : members) {
            BitSet owned = owners.getOrDefault(member, all);
            int colour = 0;
            while (colour < used.size() && used.get(colour).intersects(owned)) {
                colour++;
            }
            if (colour == used.size()) {
                used.add(new BitSet());
                colours.add(new ArrayList<>());
            }
            used.get(colour).or(owned);
            colours.get(colour).add(member);
        }
        // The first letters are those of the most frequent variables, and have the shortest codes.
        colours.sort(
                Comparator.comparingInt(same -> -same.stream().mapToInt(member -> uses.getOrDefault(member, 0)).sum()));
        Map<String, String> given = new HashMap<>();
        for (List<String> same : colours) {
            String name = fresh();
            same.forEach(member -> given.put(member, name));
        }
        return given;
    }

    private String fresh() {
        String name;
        do {
            int number = next++;
            name = number < LETTERS.length() ? String.valueOf(LETTERS.charAt(number))
                    : "" + LETTERS.charAt(number / LETTERS.length() - 1) + LETTERS.charAt(number % LETTERS.length());
        } while (taken.contains(name));
        return name;
    }
}
