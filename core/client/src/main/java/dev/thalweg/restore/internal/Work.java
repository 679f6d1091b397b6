package dev.thalweg.restore.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who has changed a place, and in which edit. Unlike a recorded change, it holds no state of the document.
 *
 * @param after what the place has now, if a revert would discard that
 */
public record Work(Edit edit, String part, List<String> path, List<String> identifiers, @Nullable Handle structure,
        Kind kind, @Nullable JsonValue after) implements Change {
    /**
     * A message of the log.
     *
     * @param user     has an id and a name
     * @param restores whether it is the edit of a restore or a revert
     */
    public record Edit(int sequenceNumber, JsonObject user, boolean restores) {}

    static Work of(Edit edit, Change change) {
        return new Work(edit, change.part(), change.path(), change.identifiers(), change.structure(), change.kind(),
                null);
    }

    @Override
    public int position() {
        return -1;
    }

    @Override
    public @Nullable JsonValue before() {
        return null;
    }

    /** Returns the same for a member or an element. */
    Work below(String key, @Nullable String identifier) {
        return new Work(edit, part, with(path, key), identifier == null ? identifiers : with(identifiers, identifier),
                structure, kind, null);
    }

    Work having(@Nullable JsonValue content) {
        return new Work(edit, part, path, identifiers, structure, kind, content);
    }

    JsonValue userId() {
        JsonValue id = edit.user().get("id");
        return id == null ? JsonValue.of("") : id;
    }

    private static List<String> with(List<String> list, String last) {
        List<String> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
