package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.TokenStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the variables and functions at the top level in the order of their declarations, with frequent letters. */
/*
 * Closure's names are shorter, but use 64 characters, most of which have long codes in gzip. Names of one letter stay.
 * Scopes do not matter, because all occurrences of a name get the same new one, which no other variable has.
 */
final class GlobalNames {
    private static final String LETTERS = "abcdeghfiklnjrstmopquvwxyz";
    /** The numbers of letters from which names of two letters, and longer ones, are made. */
    private static final int SHORT = 20;
    private static final int LONG = 17;

    private GlobalNames() {}

    static void rewrite(Node program) {
        Map<String, Integer> uses = new HashMap<>();
        Set<String> declared = new LinkedHashSet<>();
        Trees.walk(program, node -> {
            if (node.isName() && node.getString().length() > 1) {
                uses.merge(node.getString(), 1, Integer::sum);
                Node parent = Trees.parent(node);
                if ((parent.isFunction() || parent.isLet() || parent.isConst()) && Trees.parent(parent).isScript()) {
                    declared.add(node.getString());
                }
            }
        });
        List<String> byUses = new ArrayList<>(declared);
        byUses.sort(Comparator.comparingInt(name -> -uses.getOrDefault(name, 0)));
        Set<String> frequent = new HashSet<>(byUses.subList(0, Math.min(byUses.size(), SHORT * SHORT)));
        Map<String, String> names = new HashMap<>();
        int shortNames = 0;
        int longNames = 0;
        for (String old : declared) {
            String name;
            do {
                name = frequent.contains(old) && shortNames < SHORT * LETTERS.length() ? name(shortNames++, SHORT, 2)
                        : name(longNames++, LONG, 3);
            } while (uses.containsKey(name) && !declared.contains(name) || TokenStream.isKeyword(name)
                    || name.equals("let"));
            names.put(old, name);
        }
        rename(program, names);
    }

    /**
     * Gives them the names that TeaVM wrote instead.
     *
     * @param originals the earlier name for each name that the Closure Compiler has given
     */
    static void restore(Node program, Map<String, String> originals) {
        Globals globals = new Globals(program);
        Map<String, String> names = new HashMap<>(originals);
        names.keySet().removeIf(name -> !globals.contains(name));
        rename(program, names);
    }

    private static void rename(Node program, Map<String, String> names) {
        Trees.walk(program, node -> {
            if (node.isName()) {
                node.setString(names.getOrDefault(node.getString(), node.getString()));
            }
        });
    }

    /* The first letter changes fastest, so that gzip finds the others together with what follows them. */
    private static String name(int number, int letters, int length) {
        return length <= 1 && number < LETTERS.length() ? LETTERS.substring(number, number + 1)
                : LETTERS.charAt(number % letters) + name(number / letters, letters, length - 1);
    }
}
