package dev.thalweg.container;

import dev.thalweg.container.internal.Replica.Operation;
import dev.thalweg.container.internal.Replica.Problem;
import dev.thalweg.container.internal.RestoreClient;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.sequence.internal.Original;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations of undos and restores that may bring back what is back already, because their author has not seen
 * the undo or restore of another client, or that may miss an edit of the original. The author can tell when it has
 * caught up.
 */
final class RecentCopies {
    private static final Problem OUTDATED = new Problem(Problem.Kind.OUTDATED, Nacks.OUTDATED);

    private record Edit(String path, String clientId, int sequenceNumber, int reference, boolean bringsBack) {}

    private final Container container;
    private final int loadedAt;
    /* Those after the minimum sequence number, oldest first. */
    private final ArrayDeque<Edit> edits = new ArrayDeque<>();

    RecentCopies(Container container, int loadedAt) {
        this.container = container;
        this.loadedAt = loadedAt;
    }

    /** Called for each operation that is applied. */
    void applied(Operation operation, OperationContext context) {
        while (!edits.isEmpty() && edits.getFirst().sequenceNumber <= context.minimumSequenceNumber()) {
            edits.removeFirst();
        }
        String path = operation.path();
        Edit edit = path == null ? null : new Edit(path, operation.clientId(), operation.sequenceNumber(),
                context.referenceSequenceNumber(), bringsBack(operation, names(operation.edit())));
        if (edit != null && !edit.equals(edits.peekLast())) {
            edits.add(edit);
        }
    }

    /** Returns why an operation must be rebased before it is stored, or null. */
    @Nullable
    Problem check(Operation operation, int reference) {
        List<Original> names = names(operation.edit());
        if (!bringsBack(operation, names)) {
            return null;
        }
        // Whoever has not seen a removal may have edited or removed the same units.
        int removal = 0;
        for (Original name : names) {
            if (Original.member(name).equals(Original.MEMBER)) {
                removal = Math.max(removal, name.removal() < 0 ? Integer.MAX_VALUE : name.removal());
            }
        }
        String path = operation.path();
        for (Iterator<Edit> older = edits.descendingIterator(); older.hasNext();) {
            Edit edit = older.next();
            if (edit.sequenceNumber <= reference) {
                break;
            }
            if ((edit.bringsBack || edit.reference < removal) && edit.path.equals(path)
                    && !edit.clientId.equals(operation.clientId())) {
                return OUTDATED;
            }
        }
        // A summary does not tell which edits were undos.
        return reference < loadedAt && container.parts.recent.hasOtherAfter(reference, operation.clientId(), null)
                ? OUTDATED : null;
    }

    /* Only clients that can rebase their undos mark them. */
    private boolean bringsBack(Operation operation, List<Original> names) {
        JsonObject edit = operation.edit();
        Quorum.Member sender = container.quorum.member(operation.clientId());
        return edit != null && (!names.isEmpty() || edit.has(Restores.UNDOES)
                || sender != null && RestoreClient.is(sender.client()));
    }

    private static List<Original> names(@Nullable JsonObject edit) {
        if (edit == null || !edit.has("ops") && !edit.has(Original.MEMBER) && !edit.has(Original.PRECEDES)) {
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
