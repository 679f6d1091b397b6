package dev.thalweg.rules.internal;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.sequence.internal.Inspector;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the batches of a token that is limited to parts, unless they are known to change only these parts. Where it may
 * only suggest, they must be suggestions of its user.
 */
final class PartLimits {
    /* Edits of structures, and what they refer to. The other operations concern the whole document. */
    private static final Set<String> OPERATIONS = Set.of("component", "attach", "blobAttach", "idAllocation");

    private PartLimits() {}

    /**
     * Decides on a batch, and may apply it.
     *
     * @param author     has the user and the granted scopes
     * @param edit       null if it has no operations or cannot be read
     * @param unreadable the decision if it cannot be read, otherwise null
     */
    static Decision check(Client author, List<SequencedMessage> messages, @Nullable ReplicaBatch edit,
            @Nullable Decision unreadable) {
        List<String> scopes = author.scopes();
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
        for (ReplicaOperation operation : edit.operations()) {
            if (!OPERATIONS.contains(operation.type()) && !addsPermittedPart(operation, scopes)) {
                return needsAll(operation.type().equals("alias") ? "add parts" : "change the whole document");
            }
            boolean creates = operation.type().equals("attach")
                    || operation.type().equals("component") && operation.path() == null;
            if (creates && !hasScope(scopes, WriteScopes.PART)) {
                return needsSuggestion(Reasons.suggesterCannotCreate());
            }
        }
        Map<Sequence, SuggestedEdits> suggested = new HashMap<>(2);
        BatchChanges changes = hasScope(scopes, WriteScopes.SUGGEST) ? apply(edit, author, suggested)
                : ChangeRecorder.apply(edit);
        if (changes.refusal() != null) {
            return needsAll("make this edit: " + changes.refusal().sentence());
        }
        for (BatchChanges.Need need : changes.unmet(name -> WriteScopes.allow(scopes, name))) {
            String part = need.alternative() == null ? need.part() : need.alternative();
            if (part.isEmpty() || !WriteScopes.allowSuggesting(scopes, part)) {
                return forbidden(part, scopes);
            }
            SuggestedEdits edits = need.text() == null ? null : suggested.get(need.text());
            String reason = edits == null ? "this edit changes something other than a text"
                    : edits.refusal(ChangeRecorder.of(edit.replica()).suggestions);
            if (reason != null) {
                return needsSuggestion(Reasons.suggestionRequired(part, reason));
            }
        }
        return Decision.ACCEPT;
    }

    /* Applies a batch, and adds what it does to each string to a map. */
    private static BatchChanges apply(ReplicaBatch edit, Client author, Map<Sequence, SuggestedEdits> suggested) {
        if (edit.applied()) {
            throw new IllegalStateException("the batch was applied before its suggestions were checked");
        }
        Map<Sequence, @Nullable Inspector> replaced = new HashMap<>(2);
        try {
            for (ReplicaOperation operation : edit.operations()) {
                Sequence text = EditedStrings.of(edit.replica(), operation);
                if (text != null && !suggested.containsKey(text)) {
                    SuggestedEdits edits = new SuggestedEdits(author.user());
                    Inspector other = text.inspector;
                    suggested.put(text, edits);
                    replaced.put(text, other);
                    text.inspector = other == null ? edits : (next, runs) -> {
                        other.inspect(next, runs);
                        edits.inspect(next, runs);
                    };
                }
            }
            return ChangeRecorder.apply(edit);
        } finally {
            replaced.forEach((text, other) -> text.inspector = other);
        }
    }

    private static boolean hasScope(List<String> scopes, String prefix) {
        for (String scope : scopes) {
            if (scope.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static Decision needsSuggestion(Reason reason) {
        return new Decision.Reject(new Rejection(reason, null, Rejection.SUGGESTION_REQUIRED));
    }

    private static Decision forbidden(String part, List<String> scopes) {
        return part.isEmpty() ? needsAll("edit a data structure that belongs to no known part")
                : new Decision.Reject(Scopes.contain(scopes, WriteScopes.LOCKED) ? Reasons.partLocked(part)
                        : Reasons.partForbidden(part));
    }

    private static boolean addsPermittedPart(ReplicaOperation operation, List<String> scopes) {
        String alias = ChangeRecorder.alias(operation);
        return alias != null && alias.startsWith(ChangeRecorder.PART_ALIAS)
                && WriteScopes.allowAdding(scopes, alias.substring(ChangeRecorder.PART_ALIAS.length()));
    }

    private static Decision needsAll(String action) {
        return new Decision.Reject(Reasons.limitedToken(action));
    }
}
