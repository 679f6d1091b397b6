package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.EditDescriptions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The edits that have returned together, and the state of the document that showed them. */
public final class ReturnedState {
    /** Oldest first. The list grows while {@link Returns} collects them, and is replaced for any other change. */
    public List<UnsentEdit> edits = new ArrayList<>();
    /** It has no summary if that state is unknown. */
    public StoredCopy document;
    /** In a tab: the batches that lead to that state in the service's history, if they are known. */
    public @Nullable StoredCopy history;
    /** Whether it was copied for a rejection. Not stored. */
    public boolean rejection;
    /** Whether its edits are those of the listeners for unsent edits, so that only watchers receive it. Not stored. */
    public boolean unsent;
    /** The number of its edits that {@link LaterValues} has read. */
    public int indexed;

    public ReturnedState(StoredCopy document) {
        this.document = document;
    }

    /** Returns one that has nothing but some edits. */
    public static ReturnedState of(List<UnsentEdit> edits) {
        ReturnedState state = new ReturnedState(new StoredCopy());
        edits.forEach(state::add);
        return state;
    }

    /** Adds an edit. After a secret, there are only the edits, because the document would show it. */
    public void add(UnsentEdit edit) {
        if (edit.labels().has(UnsentEdits.SECRET)) {
            for (int i = 0; i < edits.size(); i++) {
                UnsentEdit other = edits.get(i);
                // The place of a new node has its later values. Without places, those of its operation are read.
                if (other.path().equals(edit.path()) && other.operation() instanceof JsonObject operation
                        && operation.toJson().contains("\"builds\"")) {
                    edits.set(i, UnsentEdits.with(other, List.of(), other.labels()));
                }
            }
            document = new StoredCopy();
            history = null;
        }
        edits.add(edit);
    }

    /** Removes the users from the edits that name another one than some results of {@link EditDescriptions#userOf}. */
    public void forgetUsersExcept(Set<JsonValue> known) {
        List<UnsentEdit> all = new ArrayList<>();
        for (UnsentEdit edit : edits) {
            Set<JsonValue> named = UnsentEdits.usersOf(List.of(edit));
            named.removeIf(user -> user instanceof JsonObject json && known.contains(EditMarks.without(json, "self")));
            all.add(named.isEmpty() ? edit : UnsentEdits.withoutUsers(edit, edit.labels()));
        }
        edits = all;
    }
}
