package dev.thalweg.history.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.restore.internal.Revert;
import dev.thalweg.restore.internal.Work;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.List;

/** What the preview of a revert has beyond that of a restore. */
final class RevertAnswer {
    private RevertAnswer() {}

    /** Adds the later changes that the latest edit of a revert has met. */
    static JsonObject complete(JsonObject preview, Revert revert) {
        return preview.with("kept", json(revert.kept())).with("discarded", json(revert.discarded()));
    }

    private static JsonArray json(List<Work> all) {
        return new JsonArray(all.stream().<JsonValue>map(work -> JsonObject.builder()
                .put("sequenceNumber", work.edit().sequenceNumber()).put("user", work.edit().user())
                .put("change", HistoryReplicas.json(work)).build()).toList());
    }

    /**
     * Returns what its digest stands for. That has no positions and indexes, which edits elsewhere shift. The request tells
     * which places are meant.
     */
    static JsonValue essence(List<Change> changes, List<Reason> omitted, Revert revert) {
        List<JsonValue> essence = new ArrayList<>();
        for (Change change : changes) {
            // A row takes its content along when it moves.
            boolean moves = change.kind() == Change.Kind.MOVE;
            essence.add(place(change).put("kind", HistoryReplicas.name(change.kind()))
                    .putIfPresent("before", moves ? null : change.before())
                    .putIfPresent("after", moves ? null : change.after()).build());
        }
        omitted.stream().filter(each -> !Revert.isKept(each))
                .forEach(each -> essence.add(JsonValue.of(each.sentence())));
        revert.kept().forEach(work -> essence.add(place(work).put("user", work.edit().user()).build()));
        essence.add(json(revert.discarded()));
        return new JsonArray(essence);
    }

    private static JsonObject.Builder place(Change change) {
        return JsonObject.builder().put("part", change.part())
                .put("keys", JsonArray.ofStrings(change.path().stream()
                        .filter(key -> !key.chars().allMatch(digit -> digit >= '0' && digit <= '9')).toList()))
                .put("identifiers", JsonArray.ofStrings(change.identifiers()));
    }
}
