package dev.thalweg.container;

import dev.thalweg.container.internal.Replica.Operation;
import dev.thalweg.container.internal.Replica.Problem;
import dev.thalweg.container.internal.RestoreClient;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.sequence.internal.Original;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations of undos and restores that may bring back what is back already, because their author has not seen
 * the undo or restore of another client. The author can tell when it has caught up.
 */
final class RecentCopies {
    private static final Problem OUTDATED = new Problem(Problem.Kind.OUTDATED, Nacks.OUTDATED);

    /** The latest operation of a kind on a data structure, and the sequence number of the latest of any other client. */
    private record Latest(String clientId, int sequenceNumber, int byOthers) {}

    private final Container container;
    private final int loadedAt;
    /* Both by path. */
    private final Map<String, Latest> copies = new HashMap<>();
    private final Map<String, Latest> edits = new HashMap<>();

    RecentCopies(Container container, int loadedAt) {
        this.container = container;
        this.loadedAt = loadedAt;
    }

    /** Called for each operation that is applied. */
    void applied(Operation operation) {
        String path = operation.path();
        if (path != null) {
            note(edits, path, operation);
            if (bringsBack(operation, names(operation.edit()))) {
                note(copies, path, operation);
            }
        }
    }

    private static void note(Map<String, Latest> latest, String path, Operation operation) {
        latest.put(path, new Latest(operation.clientId(), operation.sequenceNumber(),
                byOthers(latest.get(path), operation.clientId())));
    }

    private static int byOthers(@Nullable Latest latest, String clientId) {
        return latest == null ? 0 : latest.clientId.equals(clientId) ? latest.byOthers : latest.sequenceNumber;
    }

    /** Returns why an operation must be rebased before it is stored, or null. */
    @Nullable
    Problem check(Operation operation, int reference) {
        List<Original> names = names(operation.edit());
        if (!bringsBack(operation, names)) {
            return null;
        }
        // Another client may have removed the same units before a removal that its author had not seen sequenced.
        boolean early = names.stream().anyMatch(name -> name.removal() < 0);
        int latest = byOthers((early ? edits : copies).get(operation.path()), operation.clientId());
        // A summary does not tell which edits were undos.
        boolean unknown = reference < loadedAt
                && container.parts.recent.hasOtherAfter(reference, operation.clientId(), null);
        return latest > reference || unknown ? OUTDATED : null;
    }

    /* Only clients that can rebase their undos mark them. */
    private boolean bringsBack(Operation operation, List<Original> names) {
        JsonObject edit = operation.edit();
        Quorum.Member sender = container.quorum.member(operation.clientId());
        return edit != null && (!names.isEmpty() || edit.has(Restores.UNDOES)
                || sender != null && RestoreClient.is(sender.client()));
    }

    private static List<Original> names(@Nullable JsonObject edit) {
        if (edit == null || !edit.has("ops") && !edit.has(Original.MEMBER)) {
            return List.of();
        }
        List<Original> names = new ArrayList<>();
        for (JsonValue member : edit.get("ops") instanceof JsonArray group ? group.values() : List.<JsonValue>of(edit)) {
            Original name = member instanceof JsonObject object ? Original.read(object) : null;
            if (name != null) {
                names.add(name);
            }
        }
        return names;
    }
}
