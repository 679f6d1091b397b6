package dev.thalweg.agents;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.rules.Change;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the later edits that an agent would overwrite. A merged draft wins against newer values, and its edits of
 * removed rows have no effect.
 *
 * <p>An entry of a map counts as one field. So does the same field in all rows of a list without identifiers.
 *
 * @param edits those after the state on which the agent works
 */
record Conflicts(List<StoredEdit> edits) {
    /** Returns the check that nobody has changed a place, something in it, or something around it. */
    static Consumer<Conflicts> unchanged(Place place) {
        return check(place, Integer.MAX_VALUE);
    }

    /** Returns the check that nobody has removed, moved or replaced a place or something around it. */
    static Consumer<Conflicts> present(Place place) {
        return check(place, place.keys().size());
    }

    /** @param depth the length of the longest paths whose changes count */
    private static Consumer<Conflicts> check(Place place, int depth) {
        List<String> path = place.keys();
        List<String> identifiers = place.lineage().stream().map(Place::identifier).filter(Objects::nonNull).toList();
        boolean tree = place.part().root() != null;
        // An insertion overwrites nothing, unless it is inside the place.
        Predicate<Change> rival = change -> change.part().equals(place.part().key()) && change.path().size() <= depth
                && (change.path().size() > path.size()
                        || change.kind() != Change.Kind.INSERT && change.position() < 0)
                && overlaps(path, identifiers, tree, change);
        String name = place.path();
        return later -> {
            String user = later.userOf(rival);
            if (user != null) {
                throw Errors.invalid("%s has changed %s since you read it. Read it again.", user, name);
            }
        };
    }

    /** Returns the name of the last user who has made such a change, or null. */
    @Nullable
    String userOf(Predicate<Change> test) {
        return edits.reversed().stream().filter(edit -> edit.changes().stream().anyMatch(test)).findFirst()
                .map(edit -> Errors.name(edit.user())).orElse(null);
    }

    boolean edited(Handle text) {
        return userOf(change -> text.equals(change.structure()) && change.position() >= 0) != null;
    }

    /**
     * Returns whether a change in the same part may concern a place, something in it, or something around it. Indexes
     * shift, so only identifiers tell rows apart.
     */
    static boolean overlaps(List<String> path, List<String> identifiers, boolean tree, Change change) {
        boolean inRow = false;
        for (int i = 0; i < Math.min(path.size(), change.path().size()); i++) {
            if (tree && isIndex(path.get(i)) && isIndex(change.path().get(i))) {
                inRow = true;
            } else if (!path.get(i).equals(change.path().get(i))) {
                return false;
            }
        }
        int common = inRow ? Math.min(identifiers.size(), change.identifiers().size()) : 0;
        return change.kind() != Change.Kind.SCHEMA && change.kind() != Change.Kind.INTERVAL
                && identifiers.subList(0, common).equals(change.identifiers().subList(0, common));
    }

    private static boolean isIndex(String key) {
        return key.chars().allMatch(Character::isDigit);
    }
}
