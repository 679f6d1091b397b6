package dev.thalweg.container;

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
 */
final class RejectedTyping {
    /** The number of keys in a row that are decided separately. */
    static final int SEPARATE_KEYS = 16;

    /* The end of the type of a SharedString, whose class the smaller module does not contain. */
    private static final String TEXT = "/mergeTree";
    /* The types of Fluid's operations on texts. */
    private static final int INSERT = 0;
    private static final int REMOVE = 1;
    private static final int ANNOTATE = 2;

    private @Nullable Channel text;
    private String reason = "";
    private int rejections;
    /* The range that the keys so far have typed. The start is -1 before the first key. */
    private int start;
    private int end;
    /* In a tree, the field that they have written, or null before the first key. */
    private @Nullable Object field;

    static boolean editsText(PendingOp operation) {
        return operation instanceof PendingOp.Edit edit && edit.owner().attributes().type().endsWith(TEXT);
    }

    /** Called when an edit was accepted, or none is pending. */
    void reset() {
        rejections = 0;
    }

    /** Counts a rejection. Returns whether it has the same reason as those before. */
    boolean rejected(PendingBatch batch, String why) {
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

    /** Returns how many of the oldest batches are to be decided together, which is 0 until enough were rejected. */
    int together(List<PendingBatch> batches) {
        start = -1;
        field = null;
        int count = 0;
        while (rejections >= SEPARATE_KEYS && count < batches.size() && continues(batches.get(count))) {
            count++;
        }
        return count;
    }

    private boolean continues(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            if (!(operation instanceof PendingOp.Allocate
                    || operation instanceof PendingOp.Edit edit && edit.owner() == text && continues(edit))) {
                return false;
            }
        }
        return true;
    }

    private boolean continues(PendingOp.Edit edit) {
        if (!(edit.operation() instanceof FieldWrite write)) {
            return continues(edit.operation().toJson());
        }
        field = field == null ? write.field() : field;
        return field != null && field.equals(write.field());
    }

    private boolean continues(JsonValue value) {
        if (!(value instanceof JsonObject operation)) {
            return false;
        }
        if (operation.get("ops") instanceof JsonArray members) {
            boolean all = true;
            for (JsonValue member : members.values()) {
                all = all && continues(member);
            }
            return all;
        }
        int type = number(operation, "type");
        int from = number(operation, "pos1");
        int to = type == INSERT ? from : number(operation, "pos2");
        if (type < INSERT || type > ANNOTATE || from < 0 || to < 0 || start >= 0 && (from > end || to < start)) {
            return false;
        }
        end = start < 0 ? to : Math.max(end, to);
        start = start < 0 ? from : Math.min(start, from);
        end += type == INSERT ? length(operation.get("seg")) : type == REMOVE ? from - to : 0;
        return true;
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
