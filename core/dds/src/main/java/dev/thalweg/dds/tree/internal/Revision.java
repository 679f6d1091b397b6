package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The identity of a commit, and the names that it has given. It can outlive the commit. */
final class Revision {
    Session session;
    /** The number of its compressed id in the session. */
    int number;
    /** The position of the commit among all applied ones, from 1, or 0 if this client has never applied it. */
    int order;
    /** Whether it has been sequenced. */
    boolean sequenced;
    /** The number of the last search that found it in use. */
    int mark;
    /** Whether its commit has only written to slots, and a later one undoes all that; see {@link Compaction}. */
    boolean superseded;
    int maxId = -1;
    /* A hash table with linear probing. Ids are mostly consecutive, but need not start at 0. */
    private @Nullable Name[] names = new Name[4];
    private int count;

    Revision(Session session, int number) {
        this.session = session;
        this.number = number;
    }

    /** Returns the one object for a local id. */
    Name name(int id) {
        int at = find(names, id);
        Name name = names[at];
        if (name == null) {
            name = new Name(this, id);
            names[at] = name;
            maxId = Math.max(maxId, id);
            if (++count * 4 > names.length * 3) {
                grow();
            }
        }
        return name;
    }

    /** Returns a name that has not been used. */
    Name fresh() {
        return name(maxId + 1);
    }

    List<Name> names() {
        List<Name> all = new ArrayList<>(count);
        for (Name name : names) {
            if (name != null) {
                all.add(name);
            }
        }
        return all;
    }

    private void grow() {
        @Nullable
        Name[] larger = new Name[names.length * 4];
        for (Name name : names) {
            if (name != null) {
                larger[find(larger, name.id)] = name;
            }
        }
        names = larger;
    }

    private static int find(@Nullable Name[] table, int id) {
        int mask = table.length - 1;
        int at = id * 7 & mask;
        for (Name name = table[at]; name != null && name.id != id; name = table[at]) {
            at = at + 1 & mask;
        }
        return at;
    }
}
