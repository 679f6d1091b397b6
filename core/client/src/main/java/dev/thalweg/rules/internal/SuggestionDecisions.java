package dev.thalweg.rules.internal;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.text.internal.DecisionChecksum;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a batch that accepts or declines a suggestion which is no longer what its author saw, whatever the token is.
 * Otherwise, if one user accepts a replacement while another declines it, the old and the new words would both be removed.
 * It also rejects a suggested format that would replace one which another user has suggested concurrently.
 */
final class SuggestionDecisions {
    /** Characters that a decision names. */
    private record Named(JsonObject attributes, int length) {}

    private final List<Sequence> strings = new ArrayList<>(1);
    /* For each value of the key, the characters that the batch has given it, by their position. */
    private final Map<JsonObject, Map<Integer, Named>> named = new HashMap<>();
    /* The ids of the tags that the batch has written together with the key, as the undo of a decision does. */
    private final Set<String> restored = new HashSet<>();
    private boolean outdated;

    private SuggestionDecisions() {}

    /** Starts to watch a batch that has not been applied, or returns null if it decides on no suggestion. */
    static @Nullable SuggestionDecisions watch(ReplicaBatch batch) {
        SuggestionDecisions decisions = null;
        for (ReplicaOperation operation : batch.operations()) {
            Sequence string = needsCheck(operation.edit(), batch) ? EditedStrings.of(batch.replica(), operation) : null;
            if (string != null) {
                decisions = decisions == null ? new SuggestionDecisions() : decisions;
                decisions.strings.add(string);
                SuggestionDecisions watching = decisions;
                string.inspector = (edit, runs) -> watching.inspect(string, edit, runs);
            }
        }
        return decisions;
    }

    private static boolean needsCheck(@Nullable JsonValue operation, ReplicaBatch batch) {
        if (!(operation instanceof JsonObject edit)) {
            return false;
        }
        if (edit.get("ops") instanceof JsonArray group) {
            for (int i = 0; i < group.size(); i++) {
                if (needsCheck(group.get(i), batch)) {
                    return true;
                }
            }
        }
        JsonObject values = edit.get("props") instanceof JsonObject props ? props : JsonObject.EMPTY;
        for (int i = 0; i < values.size(); i++) {
            if (values.name(i).equals(SuggestionKeys.DECIDED)
                    || values.name(i).startsWith(SuggestionKeys.FORMAT) && batch.concurrent()) {
                return true;
            }
        }
        return false;
    }

    private void inspect(Sequence string, SequenceEdit edit, List<Run> runs) {
        if (edit instanceof SequenceEdit.Insert insert && insert.properties().has(SuggestionKeys.DECIDED)) {
            addRestored(insert.properties());
        } else if (edit instanceof SequenceEdit.Annotate annotate
                && annotate.values().get(SuggestionKeys.DECIDED) instanceof JsonObject decided) {
            if (annotate.values().size() > 1) {
                addRestored(annotate.values());
            }
            int position = annotate.start();
            for (Run run : runs) {
                outdated |= run.removed() || !SuggestionKeys.hasTag(Properties.apply(run.properties(), annotate),
                        SuggestionKeys.id(decided));
                named.computeIfAbsent(decided, absent -> new HashMap<>()).put(position,
                        new Named(run.properties(), run.length()));
                position += run.length();
            }
        } else if (edit instanceof SequenceEdit.Annotate annotate && annotate.values().has(SuggestionKeys.DECIDED)) {
            runs.forEach(run -> outdated |= namesReplacedUser(annotate.values(), run.properties()));
        } else if (edit instanceof SequenceEdit.Annotate annotate && !string.copies.restoring) {
            runs.forEach(run -> outdated |= !run.removed() && replacesFormat(annotate.values(), run.properties()));
        }
    }

    private void addRestored(JsonObject written) {
        for (int i = 0; i < written.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(written, written.name(i));
            if (tag != null) {
                restored.add(SuggestionKeys.id(tag));
            }
        }
    }

    private static boolean replacesFormat(JsonObject written, JsonObject attributes) {
        for (int i = 0; i < written.size(); i++) {
            String key = written.name(i);
            JsonObject tag = key.startsWith(SuggestionKeys.FORMAT) ? SuggestionKeys.tag(written, key) : null;
            JsonObject earlier = tag == null ? null : SuggestionKeys.pendingTag(attributes, key);
            if (tag != null && earlier != null && !SuggestionKeys.author(tag).equals(SuggestionKeys.author(earlier))) {
                return true;
            }
        }
        return false;
    }

    /* A client that has not loaded the document since a user was replaced removes the key with the former id. */
    private static boolean namesReplacedUser(JsonObject written, JsonObject attributes) {
        for (int i = 0; i < written.size(); i++) {
            String key = written.name(i);
            if (key.startsWith(SuggestionKeys.DELETION) && written.value(i) instanceof JsonNull && !attributes.has(key)
                    && attributes.get(SuggestionKeys.DECIDED) instanceof JsonObject decided
                    && SuggestionKeys.hasTag(attributes, SuggestionKeys.id(decided))) {
                return true;
            }
        }
        return false;
    }

    /* An undo repeats the length and the checksum of its decision, which do not count then. */
    private boolean hasChanged(JsonObject decided, Map<Integer, Named> byPosition) {
        String id = SuggestionKeys.id(decided);
        if (restored.contains(id)) {
            return false;
        }
        JsonArray given = decided.get("checksum") instanceof JsonArray array && array.size() > 0 ? array : null;
        DecisionChecksum checksum = new DecisionChecksum(id,
                given != null && given.get(0) instanceof JsonNumber factor ? (int) factor.value() : 0);
        List<Map.Entry<Integer, Named>> inOrder = new ArrayList<>(byPosition.entrySet());
        inOrder.sort((one, other) -> one.getKey() - other.getKey());
        int characters = 0;
        for (Map.Entry<Integer, Named> each : inOrder) {
            checksum.add(each.getValue().attributes(), each.getValue().length());
            characters += each.getValue().length();
        }
        // A client that sends a decision again leaves out the characters that were removed meanwhile.
        return decided.get("length") instanceof JsonNumber length && characters < length.value()
                || given != null && !given.equals(checksum.finish());
    }

    /**
     * Ends the watch, and returns the decision on the batch.
     *
     * @param others that of the other checks, after {@link Decision#conclude}
     */
    Decision conclude(Decision others) {
        strings.forEach(string -> string.inspector = null);
        named.forEach((decided, characters) -> outdated |= hasChanged(decided, characters));
        // This reason also explains why another check has rejected the batch.
        return outdated && (others instanceof Decision.Accept || others instanceof Decision.Reject)
                ? new Decision.Reject(new Rejection(Reasons.suggestionDecided(), null,
                        Rejection.SUGGESTION_DECIDED))
                : others;
    }
}
