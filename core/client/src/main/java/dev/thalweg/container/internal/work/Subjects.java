package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.EditTimes;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and texts that edits in other places are about, such as comments. A subject is the name of such an edit's mark
 * together with its value: the identifier of a node, or the path of a text.
 */
public final class Subjects {
    /** What the operations that are being checked remove themselves. */
    final Set<List<String>> removed = new HashSet<>();

    final EditTimes times = new EditTimes();

    private final DeltaManager deltas;
    private final DataStores stores;
    private final InitialObjects initial;
    private final Reachability handles;
    /* The sequence number at the last search, and the identifiers that it has found if it has looked for one. */
    private int searchedAt = -1;
    private @Nullable Set<String> identifiers;

    public Subjects(DeltaManager deltas, DataStores stores, InitialObjects initial, Reachability handles) {
        this.deltas = deltas;
        this.stores = stores;
        this.initial = initial;
        this.handles = handles;
    }

    /** Returns the subject of an edit, or null. */
    public static @Nullable List<String> in(JsonObject marks) {
        String name = marks.has(Marks.ABOUT_NODE) ? Marks.ABOUT_NODE : Marks.ABOUT_TEXT;
        return marks.get(name) instanceof JsonString value ? List.of(name, value.value()) : null;
    }

    /** Notes the subject of a received edit. */
    void received(JsonObject marks, OperationContext context, @Nullable JsonValue user, int seenByAll) {
        List<String> subject = in(marks);
        if (subject != null) {
            times.note(subject, JsonValue.of(true), context, user, seenByAll);
        }
    }

    /** Returns whether another client has made an edit about a subject after a sequence number. */
    boolean isMentioned(List<String> subject, String clientId, int seen) {
        return times.isChanged(subject, null, clientId, seen);
    }

    /** Called before some operations are checked. */
    void begin() {
        removed.clear();
        searchedAt = -1;
    }

    /** Returns whether the document has a subject after the pending edits. Many comments in a row share one search. */
    public boolean exists(List<String> subject) {
        if (searchedAt == deltas.sequenceNumber() && isFound(subject)) {
            return true;
        }
        searchedAt = -1;
        return existsAtCheck(subject);
    }

    /** Does the same for the operations that are being checked. Nothing is edited meanwhile, so one search is enough. */
    boolean existsAtCheck(List<String> subject) {
        if (searchedAt != deltas.sequenceNumber()) {
            searchedAt = deltas.sequenceNumber();
            identifiers = null;
            handles.renew();
        }
        return isFound(subject);
    }

    private boolean isFound(List<String> subject) {
        if (subject.get(0).equals(Marks.ABOUT_TEXT)) {
            Channel text = stores.resolve(subject.get(1));
            return text != null && (initial.all().containsValue(text)
                    || !handles.isDetached(text));
        }
        if (identifiers == null) {
            identifiers = new HashSet<>();
            for (Channel part : initial.all().values()) {
                RemovingKernel kernel = part.object() == null ? null : part.removing();
                if (kernel != null) {
                    kernel.addIdentifiers(identifiers);
                }
            }
        }
        return identifiers.contains(subject.get(1));
    }
}
