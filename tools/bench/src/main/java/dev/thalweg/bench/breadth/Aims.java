package dev.thalweg.bench.breadth;

import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** The multiples of a peer's warm time that rows may take at the larger size. {@code breadth.md} has the same table. */
final class Aims {
    static final int GROWTH = 15;

    /** @param rows matches the beginning of their titles */
    private record Aim(String peer, Pattern rows, double factor) {
        Aim(String peer, String rows, double factor) {
            this(peer, Pattern.compile(rows), factor);
        }
    }

    private static final String BULK_EDIT = "(set|delete|replace|edit|append|remove|undo|paste) ";

    /* The first match counts for each peer. */
    private static final List<Aim> AIMS = List.of(
            new Aim("Fluid", "npm: (map|directory|string|much-edited string|tree): " + BULK_EDIT, 0.2),
            new Aim("Fluid", "npm: ", 0.5),
            new Aim("Yjs", "npm: local-first text: undo ", 2),
            new Aim("Loro", "npm: local-first text: undo ", 2),
            new Aim("Yjs", "npm: local-first text: ", 1),
            new Aim("Loro", "npm: local-first text: ", 1),
            new Aim("Yjs", "npm: .*: open and read", 2),
            new Aim("Yjs", "npm: .*: summarize", 5),
            new Aim("Yjs", "npm: board: return ", 25),
            new Aim("Yjs", "npm: (register map: |.*: two users )", 10),
            new Aim("Yjs", "npm: tree: append ", 3),
            new Aim("Yjs", "npm: (?!string: paste ).*: " + BULK_EDIT, 5),
            new Aim("Yjs", "Java: local-first ", 0.5),
            new Aim("Yjs", "Java: ", 2));

    private Aims() {}

    /** Returns the factor for a row and a peer, if they have an aim. */
    static OptionalDouble factor(Row row, String peer) {
        return AIMS.stream().filter(aim -> aim.peer().equals(peer) && aim.rows().matcher(row.title()).lookingAt())
                .mapToDouble(Aim::factor).findFirst();
    }
}
