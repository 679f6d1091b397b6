package dev.thalweg.container.internal.edits;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Describes operations that are not added to the document. {@code storage.md} has the members of their JSON. */
public final class UnsentEdits {
    /** The index of an edit in its withdrawn transaction. Others have lost their place, or could not be sent. */
    public static final String STEP = "step";
    public static final String SECRET = "secret";
    /** Its author has saved later values for all its places, or has answered for it in a form. */
    public static final String SETTLED = "settled";
    /** It cannot be repeated any more. */
    public static final String FINAL = "final";
    /** The member of a place with those whose work it has met. */
    public static final String USERS = "users";

    /** The members of a refused blob: the status of the refusal, and whether the blob is uploaded again. */
    public static final String STATUS = "status";
    public static final String RETRY = "retry";

    /** When an edit is described: in the present view, in a withdrawal that has changed it, or as its place is deleted. */
    static final int PRESENT = 0;
    public static final int WITHDRAWAL = 1;
    public static final int DELETION = 2;

    private UnsentEdits() {}

    /** Describes an operation for a reason that only developers read. */
    public static UnsentEdit of(PendingOp operation, String reason) {
        return of(operation, ReturnReasons.unsendable(reason));
    }

    /** Describes an operation in the present view. */
    public static UnsentEdit of(PendingOp operation, Rejection reason) {
        return of(operation, reason, PRESENT);
    }

    public static UnsentEdit of(PendingOp operation, Rejection reason, int moment) {
        if (operation instanceof PendingOp.Stored stored) {
            return stored.operation().unsent(reason);
        }
        PendingOp.Edit edit = PendingOp.editOf(operation);
        if (edit == null) {
            return of(operation.path(), JsonNull.NULL, reason);
        }
        EditDescriptions descriptions = edit.owner().descriptions();
        return of(operation.path(), edit.operation().toJson(), reason,
                descriptions == null ? List.of() : descriptions.places(edit, moment), edit.marks().id,
                edit.marks().secret);
    }

    /** Describes what is no operation of a DDS. */
    public static UnsentEdit of(String path, JsonValue operation, Rejection reason) {
        return of(path, operation, reason, List.of(), "", false);
    }

    public static UnsentEdit of(String path, JsonValue operation, Rejection reason, List<EditPlace> places, String id,
            boolean secret) {
        JsonObject labels = id.isEmpty() ? reason.labels() : reason.labels().with("id", JsonValue.of(id));
        return !secret ? new UnsentEdit(path, operation, reason.reason(), places, labels)
                : new UnsentEdit(path, JsonObject.EMPTY, reason.reason(), places,
                        labels.with(SECRET, JsonValue.of(true)));
    }

    /** Returns a blob with the status of its refusal, or 0 if that is unknown, and whether it is uploaded again. */
    public static UnsentEdit refusedBlob(UnsentEdit blob, int status, boolean retry, Reason reason) {
        return new UnsentEdit(blob.path(), JsonObject.builder()
                .put("bytes", StoredOperation.string(blob.operation(), "bytes"))
                .put(STATUS, JsonValue.of(status)).put(RETRY, JsonValue.of(retry)).build(), reason.sentence(),
                List.of(), reason.addTo(blob.labels()));
    }

    /** Returns those whose work some edits have met. */
    public static Set<JsonValue> usersOf(List<UnsentEdit> edits) {
        Set<JsonValue> all = new LinkedHashSet<>();
        edits.forEach(edit -> edit.places().forEach(place -> {
            if (place.toJson().get(USERS) instanceof JsonArray users) {
                all.addAll(users.values());
            }
        }));
        return all;
    }

    /** Returns an edit whose places name neither users nor the nodes of its container. */
    public static UnsentEdit withoutUsers(UnsentEdit edit, JsonObject labels) {
        List<EditPlace> places = new ArrayList<>();
        edit.places().forEach(place -> places.add(new EditPlace(EditMarks.without(place.toJson(), USERS))));
        return with(edit, places, labels);
    }

    /** Returns whether it only changes the schema of a tree. A view does that before it writes, so it is no work of the user. */
    public static boolean isUpgrade(UnsentEdit edit) {
        if (!(edit.operation() instanceof JsonObject commit && commit.get("changeset") instanceof JsonArray changes)) {
            return false;
        }
        for (JsonValue change : changes.values()) {
            if (!(change instanceof JsonObject json && json.has("schema"))) {
                return false;
            }
        }
        return true;
    }

    public static UnsentEdit with(UnsentEdit edit, List<EditPlace> places, JsonObject labels) {
        return new UnsentEdit(edit.path(), edit.operation(), edit.reason(), places, labels);
    }

    /** Returns the JSON for a store. It lacks the places that {@code ReturnedPiece.withPlaces} can read from the operation. */
    public static JsonObject write(UnsentEdit edit) {
        boolean needed = edit.labels().has(SECRET);
        for (EditPlace place : edit.places()) {
            needed |= place.toJson().has("identifiers") || place.toJson().has(USERS);
        }
        return (needed ? edit : with(edit, List.of(), edit.labels())).toJson();
    }

    /** Reads that, or an edit that 0.1.0 has stored. */
    public static UnsentEdit read(JsonValue value) throws ProtocolException {
        JsonObject json = JsonCasts.object(value, "unsent");
        List<EditPlace> places = new ArrayList<>();
        for (JsonValue place : json.optionalArray("places").values()) {
            places.add(new EditPlace(JsonCasts.object(place, "place")));
        }
        JsonObject labels = json;
        for (String name : List.of("path", "operation", "reason", "places")) {
            labels = EditMarks.without(labels, name);
        }
        String reason = json.string("reason");
        return new UnsentEdit(json.string("path"), json.require("operation"), reason, places,
                json.has("places") ? labels : ReturnReasons.labelsOf(reason));
    }
}
