package dev.thalweg.rules.internal;

import dev.thalweg.container.internal.Decision;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rejects the batches of a token that is limited to parts, unless they are known to change only these parts. */
public final class PartLimits {
    /* Edits of structures, and what they refer to. The other operations concern the whole document. */
    private static final Set<String> OPERATIONS = Set.of("component", "attach", "blobAttach", "idAllocation");

    private PartLimits() {}

    /**
     * Decides on a batch, and may apply it.
     *
     * @param scopes     those that its author was granted
     * @param edit       null if it has no operations or cannot be read
     * @param unreadable the decision if it cannot be read, otherwise null
     */
    public static Decision check(List<String> scopes, List<SequencedMessage> messages, Replica.@Nullable Batch edit,
            @Nullable Decision unreadable) {
        if (Scopes.contain(scopes, Scopes.WRITE)) {
            return Decision.ACCEPT;
        }
        for (SequencedMessage message : messages) {
            if (message.type() != MessageType.OP) {
                return needsAll("send proposals or summaries");
            }
        }
        if (edit == null) {
            return Objects.requireNonNull(unreadable);
        }
        for (Replica.Operation operation : edit.operations()) {
            if (!OPERATIONS.contains(operation.type()) && !addsPermittedPart(operation, scopes)) {
                return needsAll(operation.type().equals("alias") ? "add parts" : "change the whole document");
            }
        }
        BatchChanges changes = ChangeRecorder.apply(edit);
        if (changes.refusal() != null) {
            return needsAll("make this edit: " + changes.refusal());
        }
        String part = changes.forbiddenPart(name -> WriteScopes.allow(scopes, name));
        if (part == null) {
            return Decision.ACCEPT;
        }
        return part.isEmpty() ? needsAll("edit a data structure that belongs to no known part")
                : new Decision.Reject(Scopes.contain(scopes, WriteScopes.LOCKED) ? "The part '" + part + "' is locked"
                        : "You may not edit the part '" + part + "'");
    }

    private static boolean addsPermittedPart(Replica.Operation operation, List<String> scopes) {
        String alias = ChangeRecorder.alias(operation);
        return alias != null && alias.startsWith(ChangeRecorder.PART_ALIAS)
                && WriteScopes.allowAdding(scopes, alias.substring(ChangeRecorder.PART_ALIAS.length()));
    }

    private static Decision needsAll(String action) {
        return new Decision.Reject("A token that is limited to parts cannot " + action);
    }
}
