package dev.thalweg.container.internal.replica;

import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations of undos and restores that may bring back what is back already, because their author has not seen
 * the undo or restore of another client, or that may miss an edit of the original or overwrite one, and the edits that
 * miss a copy. The author can tell when it has caught up.
 */
final class RecentCopies {
    private static final ReplicaProblem OUTDATED = ReplicaProblem.OUTDATED;

    /**
     * @param removal the latest removal that it names, or 0
     * @param key     the key that it writes in a map, or null
     * @param removes whether it removes elements in a tree
     * @param divides whether it inserts a marker, such as the start of a block
     * @param located whether it edits positions of a sequence, and belongs to no restore
     */
    private record Edit(String path, String clientId, int sequenceNumber, int reference, boolean bringsBack,
            int removal, boolean isCopy, @Nullable JsonValue key, boolean removes, boolean divides, boolean located) {}

    private final ContainerRuntime container;
    private final int loadedAt;
    /* The edits after the minimum sequence number, oldest first. */
    private final ArrayDeque<Edit> edits = new ArrayDeque<>();
    /* The edits among them that name a removal. Every operation is compared with these. */
    private final ArrayDeque<Edit> copies = new ArrayDeque<>();

    RecentCopies(ContainerRuntime container, int loadedAt) {
        this.container = container;
        this.loadedAt = loadedAt;
    }

    /**
     * Called for each operation that is applied.
     *
     * @param overtaken whether it was made in an earlier state than that of its reference sequence number
     */
    void applied(ReplicaOperation operation, OperationContext context, boolean overtaken) {
        while (!edits.isEmpty() && edits.getFirst().sequenceNumber <= context.minimumSequenceNumber()) {
            if (edits.removeFirst().removal > 0) {
                copies.removeFirst();
            }
        }
        String path = operation.path();
        JsonObject contents = operation.edit();
        DeletingKernel matrix = contents != null && contents.has("col") ? kernel(path) : null;
        if (matrix != null) {
            matrix.watchOverwrites();
        }
        List<Original> names = names(contents);
        Edit edit = path == null ? null : new Edit(path, operation.clientId(), operation.sequenceNumber(),
                overtaken ? 0 : context.referenceSequenceNumber(),
                bringsBack(operation, names) || mayMoveRemoved(operation, context.referenceSequenceNumber()),
                restoresTree(operation) ? Integer.MAX_VALUE : removal(names),
                !names.isEmpty() && names.stream().anyMatch(Original::isCopy), key(operation),
                contents != null && has(contents.get("changeset"), "remove"), insertsMarker(contents),
                contents != null && (contents.has("pos1") || contents.has("ops")) && !restores(operation));
        if (edit != null && !edit.equals(edits.peekLast())) {
            edits.add(edit);
            if (edit.removal > 0) {
                copies.add(edit);
            }
        }
    }

    /**
     * Returns a test for whether the first operations of a batch are {@linkplain PositionalKernel#isApart apart} from the
     * concurrent edits of the structure at a path. Otherwise, one user's repeated undo would keep out all slower users.
     */
    Predicate<String> apart(List<ReplicaOperation> batch, int reference) {
        Map<String, Boolean> known = new HashMap<>();
        return path -> known.computeIfAbsent(path, same -> isApart(path, batch, reference));
    }

    private boolean isApart(String path, List<ReplicaOperation> batch, int reference) {
        Channel channel = container.stores.resolve(path);
        PositionalKernel kernel = channel == null || channel.quarantine() != null ? null
                : ChannelDriver.positional(channel.object());
        if (kernel == null || reference < loadedAt || restores(batch.get(0))) {
            return false;
        }
        List<JsonValue> contents = new ArrayList<>();
        for (ReplicaOperation operation : batch) {
            JsonObject edit = operation.edit();
            if (edit != null && path.equals(operation.path())) {
                contents.add(edit);
            }
        }
        try {
            return kernel.isApart(contents, batch.get(0).clientId(), reference);
        } catch (ProtocolException e) {
            // It is rejected when it is applied.
            return false;
        }
    }

    /** Returns why an operation must be rebased before it is stored, or null. */
    @Nullable
    ReplicaProblem check(ReplicaOperation operation, int reference, Predicate<String> apart) {
        List<Original> names = names(operation.edit());
        if (!bringsBack(operation, names)) {
            return null;
        }
        // A client that has not seen a removal may have edited or removed the same units.
        String path = operation.path();
        // An overtaken edit has the reference 0, and may precede a removal that is no longer recent.
        int removal = restoresTree(operation) ? 1 : removal(names);
        Edit unnamed = restoresTree(operation) ? lastRemoval(path, reference) : null;
        JsonValue key = restores(operation) ? null : key(operation);
        // A block that returns around other content would enclose a new one that was inserted at the same position.
        boolean encloses = names.size() > 1 && insertsMarker(operation.edit());
        for (Iterator<Edit> older = edits.descendingIterator(); older.hasNext();) {
            Edit edit = older.next();
            if (edit.sequenceNumber <= reference) {
                break;
            }
            // An undo in a map yields to each write of its key, and to a clear.
            boolean conflicts = key == null
                    ? edit.bringsBack || edit.reference < removal || misses(edit, unnamed) || encloses && edit.divides
                    : edit.key == null || edit.key.equals(key);
            if (conflicts && edit.path.equals(path) && !edit.clientId.equals(operation.clientId())
                    && !(edit.located && apart.test(edit.path))) {
                return OUTDATED;
            }
        }
        return missesSummarized(operation, reference) ? OUTDATED : null;
    }

    /** Returns the same for an operation that has just been applied, because only then are its fields or cells known. */
    @Nullable
    ReplicaProblem checkApplied(ReplicaOperation operation, int reference) {
        JsonObject edit = operation.edit();
        DeletingKernel kernel = edit != null && edit.has(EditContext.YIELDS) ? kernel(operation.path()) : null;
        return kernel != null && (kernel.hasOverwritten() || missesSummarized(operation, reference)) ? OUTDATED : null;
    }

    private @Nullable DeletingKernel kernel(@Nullable String path) {
        Channel channel = path == null ? null : container.stores.resolve(path);
        return channel == null ? null : ChannelDriver.deleting(channel.object());
    }

    /* A summary does not tell which edits were undos. */
    private boolean missesSummarized(ReplicaOperation operation, int reference) {
        return reference < loadedAt && container.parts.recent.hasOtherAfter(reference, operation.clientId(), null);
    }

    /** Returns whether an operation may have been made before a removal, and lacks the copy that another has inserted. */
    boolean missesCopy(ReplicaOperation operation, int reference, boolean overtaken, Predicate<String> apart) {
        for (Iterator<Edit> older = copies.descendingIterator(); older.hasNext();) {
            Edit edit = older.next();
            if (edit.sequenceNumber <= reference) {
                break;
            }
            if ((edit.removal > reference || overtaken && edit.isCopy) && !edit.clientId.equals(operation.clientId())
                    && edit.path.equals(operation.path()) && !(edit.located && apart.test(edit.path))) {
                return true;
            }
        }
        String path = missesSummarized(operation, reference) ? operation.path() : null;
        Channel channel = path == null ? null : container.stores.resolve(path);
        return channel != null && ChannelDriver.positional(channel.object()) != null
                || movesBesideCopy(operation, reference);
    }

    /* A move out of a removed node brings its subject back, and another client may have done that with a copy. */
    private boolean movesBesideCopy(ReplicaOperation operation, int reference) {
        for (Iterator<Edit> older = edits.descendingIterator(); older.hasNext();) {
            Edit other = older.next();
            if (other.sequenceNumber <= reference) {
                break;
            } else if (other.bringsBack && !other.clientId.equals(operation.clientId())
                    && other.path.equals(operation.path())) {
                JsonObject edit = operation.edit();
                JsonValue changes = edit == null ? null : edit.get("changeset");
                return has(changes, "refreshers") && has(changes, "moveOut");
            }
        }
        return false;
    }

    private @Nullable Edit lastRemoval(@Nullable String path, int reference) {
        Edit last = null;
        for (Edit edit : edits) {
            last = edit.removes && edit.sequenceNumber <= reference && edit.path.equals(path) ? edit : last;
        }
        return last;
    }

    private static boolean misses(Edit edit, @Nullable Edit removal) {
        return removal != null && edit.reference < removal.sequenceNumber && !edit.clientId.equals(removal.clientId);
    }

    /* A removal that was pending comes after all reference sequence numbers that matter. */
    private static int removal(List<Original> names) {
        int removal = 0;
        for (Original name : names) {
            for (Original each = name; each != null; each = each.beside()) {
                removal = Math.max(removal, each.isCopy() && each.removal() < 0 ? Integer.MAX_VALUE : each.removal());
            }
        }
        return removal;
    }

    /* Only clients that can rebase their undos mark them. */
    private boolean bringsBack(ReplicaOperation operation, List<Original> names) {
        JsonObject edit = operation.edit();
        return edit != null && (!names.isEmpty() || edit.has(EditContext.UNDOES) || restores(operation));
    }

    /* A move brings back a node that another client has removed concurrently. */
    private boolean mayMoveRemoved(ReplicaOperation operation, int reference) {
        JsonObject edit = operation.edit();
        if (edit == null || !has(edit.get("changeset"), "moveOut")) {
            return false;
        }
        String path = operation.path();
        for (Iterator<Edit> older = edits.descendingIterator(); older.hasNext();) {
            Edit other = older.next();
            if (other.sequenceNumber <= reference) {
                break;
            } else if (other.path.equals(path) && !other.clientId.equals(operation.clientId())) {
                return true;
            }
        }
        // A resubmitted edit repeats the removed nodes that it changes.
        return reference < loadedAt || has(edit.get("changeset"), "refreshers");
    }

    private static boolean insertsMarker(@Nullable JsonObject edit) {
        return edit != null && (edit.get("seg") instanceof JsonObject segment && segment.has("marker")
                || has(edit.get("ops"), "marker"));
    }

    private static boolean has(@Nullable JsonValue value, String member) {
        boolean found = false;
        for (int i = 0; value instanceof JsonArray array && !found && i < array.size(); i++) {
            found = has(array.get(i), member);
        }
        for (int i = 0; value instanceof JsonObject object && !found && i < object.size(); i++) {
            found = object.name(i).equals(member) || !object.name(i).equals("builds") && has(object.value(i), member);
        }
        return found;
    }

    /* An undo in a tree brings back the nodes themselves. Only a restore copies them, and does not name their removal. */
    private boolean restoresTree(ReplicaOperation operation) {
        JsonObject edit = operation.edit();
        return edit != null && edit.has("changeset") && restores(operation);
    }

    private static @Nullable JsonValue key(ReplicaOperation operation) {
        JsonObject edit = operation.edit();
        return edit == null ? null : edit.get("key");
    }

    private boolean restores(ReplicaOperation operation) {
        Quorum.Member sender = container.quorum.member(operation.clientId());
        return sender != null && RestoreClient.is(sender.client());
    }

    private static List<Original> names(@Nullable JsonObject edit) {
        if (edit == null || !edit.has("ops") && Original.read(edit) == null) {
            return new ArrayList<>();
        }
        List<Original> names = new ArrayList<>();
        for (JsonValue member : edit.get("ops") instanceof JsonArray group ? group.values()
                : List.<JsonValue>of(edit)) {
            Original name = member instanceof JsonObject object ? Original.read(object) : null;
            if (name != null) {
                names.add(name);
            }
        }
        return names;
    }
}
