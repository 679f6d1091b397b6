package dev.thalweg.container.internal.edits;

import dev.thalweg.dds.internal.FieldWrite;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the service rejects one key after the other in a text, or in fields of a tree. From then on, the keys that
 * were typed at one place are sent as one batch, which is accepted or rejected as a whole. Otherwise each key would cost a
 * round trip, a reload of the service's replica, and a rebase of all later edits.
 *
 * <p>With a typing interval, the first rejection is enough. A later and shorter burst could still fit into a maximum length,
 * and would be saved behind a gap. So a rejected burst is sent again with the keys that continue it, until the service
 * accepts them all, or the user pauses or edits another place. Only then are they withdrawn.
 */
/*
 * Joining begins after 16 rejections in a row with the same reason in one string or tree. If the joined batch is
 * rejected with that reason, all its parts are withdrawn. If it is rejected with another one, they are sent separately.
 * With a typing interval, a pause is one second, and the reason does not matter.
 */
public final class RejectedTyping {
    /** The number of keys in a row that are decided separately. */
    public static final int SEPARATE_KEYS = 16;

    /* The end of the type of a SharedString, whose class the smaller module does not contain. */
    private static final String TEXT = "/mergeTree";
    /* The types of Fluid's operations on texts. */
    private static final int INSERT = 0;
    private static final int REMOVE = 1;
    private static final int ANNOTATE = 2;

    /** The series whose rejected batch is sent again with the next resubmission, or 0. */
    public int retry;
    private @Nullable Channel text;
    private String reason = "";
    private int rejections;
    /* The range that the keys so far have typed. The start is -1 before the first key. */
    private int start;
    private int end;
    /* Whether a batch has operations that touch that range, whether it has others, and whether these have moved it. */
    private boolean near;
    private boolean far;
    private boolean moved;
    /* In a tree, the field that they have written, or null before the first key. */
    private @Nullable Object field;

    public static boolean editsText(PendingOp operation) {
        return operation instanceof PendingOp.Edit edit && edit.owner().attributes().type().endsWith(TEXT);
    }

    /** Called when an edit was accepted, or none is pending. */
    public void reset() {
        rejections = 0;
    }

    /** Counts a rejection. Returns whether it has the same reason as those before. */
    public boolean rejected(PendingBatch batch, String why) {
        int first = 0;
        while (first < batch.operations.size() && batch.operations.get(first) instanceof PendingOp.Allocate) {
            first++;
        }
        Channel edited = first < batch.operations.size() && batch.operations.get(first) instanceof PendingOp.Edit edit
                && (editsText(edit) || edit.operation() instanceof FieldWrite write && write.field() != null)
                        ? edit.owner() : null;
        boolean same = edited != null && edited == text && why.equals(reason);
        rejections = same ? rejections + 1 : 1;
        text = edited;
        reason = why;
        return same;
    }

    /** Returns how many of the oldest batches are to be decided together, which may be 0. */
    public int together(List<PendingBatch> batches) {
        start = -1;
        field = null;
        int count = 0;
        while ((retry != 0 || rejections >= SEPARATE_KEYS) && count < batches.size() && continues(batches.get(count))) {
            count++;
        }
        return count;
    }

    private boolean continues(PendingBatch batch) {
        near = start < 0;
        far = false;
        moved = false;
        for (PendingOp operation : batch.operations) {
            if (!(operation instanceof PendingOp.Allocate
                    || operation instanceof PendingOp.Edit edit && edit.owner() == text && follow(edit))) {
                return false;
            }
        }
        // A burst cannot be divided, and the user may have moved the caret during it.
        return retry == 0 ? !far : batch.series == retry && (near || !far);
    }

    /* Returns false for an edit of another field. */
    private boolean follow(PendingOp.Edit edit) {
        if (!(edit.operation() instanceof FieldWrite write)) {
            follow(edit.operation().toJson());
            return true;
        }
        field = field == null ? write.field() : field;
        return field != null && field.equals(write.field());
    }

    /* Extends the range by an operation, or moves it to the operation's place. */
    private void follow(JsonValue value) {
        JsonObject operation = value instanceof JsonObject object ? object : JsonObject.EMPTY;
        if (operation.get("ops") instanceof JsonArray members) {
            for (JsonValue member : members.values()) {
                follow(member);
            }
            return;
        }
        int type = number(operation, "type");
        int from = number(operation, "pos1");
        int to = type == INSERT ? from : number(operation, "pos2");
        boolean valid = type >= INSERT && type <= ANNOTATE && from >= 0 && to >= 0;
        boolean touches = valid && (start < 0 || from <= end && to >= start);
        near |= touches && !moved;
        far |= !touches;
        if (touches || valid && type != ANNOTATE) {
            moved |= !touches;
            boolean begins = start < 0 || !touches;
            end = begins ? to : Math.max(end, to);
            start = begins ? from : Math.min(start, from);
            end += type == INSERT ? length(operation.get("seg")) : type == REMOVE ? from - to : 0;
        }
    }

    /* A segment is a string, an object with a text and properties, or a marker. */
    private static int length(@Nullable JsonValue segment) {
        JsonValue content = segment instanceof JsonObject object ? object.get("text") : segment;
        return content instanceof JsonString string ? string.value().length() : 1;
    }

    private static int number(JsonObject operation, String name) {
        return operation.get(name) instanceof JsonNumber number ? (int) number.value() : -1;
    }
}
