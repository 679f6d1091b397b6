package dev.thalweg.container.internal.edits;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.internal.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operation of a {@code StoredBatch}. */
public final class StoredOperation {
    /** It means the same in every state of the document. */
    public static final int REPEATABLE = 0;
    /** It is valid only in the state in which it was made, or its author waited for a result. */
    public static final int DEPENDENT = 1;
    /** It is not applied or sent any more. It becomes an unsent edit unless it turns out to have been sequenced. */
    public static final int WITHHELD = 2;

    private static final String REPEATED = "\"" + Marks.REPEATED + "\":true";
    /* The marks end an envelope. */
    private static final int MAX_MARKS = 2000;

    public final int kind;
    /** The envelope as JSON. It is sent on another connection, and so lacks the mark of a repetition. */
    public final String text;
    final @Nullable JsonObject metadata;
    /** The content of a blob that may have to be uploaded, in Base64. */
    public final @Nullable String bytes;
    /** See {@link PendingOp#automatic}. */
    public final boolean automatic;
    /** See {@link PendingOp.Edit#undoes}. */
    public final int undoes;
    /* See EditIds. 0.1.0 has stored neither. */
    private String id = "";
    private boolean secret;

    public StoredOperation(int kind, String text, @Nullable JsonObject metadata, @Nullable String bytes) {
        this(kind, text, metadata, bytes, false, 0);
    }

    private StoredOperation(int kind, String text, @Nullable JsonObject metadata, @Nullable String bytes,
            boolean automatic, int undoes) {
        this.undoes = undoes;
        this.kind = kind;
        this.text = text.indexOf(REPEATED, text.length() - MAX_MARKS) < 0 ? text
                : EditMarks.withoutRepeated(parse(text)).toJson();
        this.metadata = metadata;
        this.bytes = bytes;
        this.automatic = automatic || isAllocation();
    }

    public static StoredOperation of(PendingOp operation) {
        if (operation instanceof PendingOp.Stored stored) {
            return stored.operation();
        }
        StoredOperation stored = new StoredOperation(isDependent(operation) ? DEPENDENT : REPEATABLE, operation.text(),
                operation.metadata(), null, operation.automatic(),
                operation instanceof PendingOp.Edit edit ? edit.undoes() : 0);
        PendingOp.Edit edit = PendingOp.editOf(operation);
        return edit == null ? stored : stored.identified(edit.marks().id, edit.marks().secret);
    }

    private StoredOperation identified(String editId, boolean withSecret) {
        id = editId;
        secret = withSecret;
        return this;
    }

    /** Returns the marks of the edit that is restored from it. */
    EditMarks marks() {
        EditMarks marks = EditMarks.in(text);
        marks.id = id;
        marks.secret = secret;
        return marks;
    }

    public static boolean isDependent(PendingOp operation) {
        return operation instanceof PendingOp.Edit edit && !edit.operation().repeatable(false);
    }

    public static StoredOperation read(JsonValue value) throws ProtocolException {
        JsonObject json = JsonCasts.object(value, "operation");
        return new StoredOperation(json.integer("kind", REPEATABLE, WITHHELD), json.string("contents"),
                json.optionalObject("metadata"), json.optionalString("bytes"), json.optionalBool("automatic", false),
                json.optionalInteger("undoes", 0, Integer.MAX_VALUE, 0))
                .identified(string(json, "id"), json.has(UnsentEdits.SECRET));
    }

    public void write(JsonWriter writer) {
        writer.beginObject().name("kind").number(kind).name("contents").string(text);
        if (metadata != null) {
            writer.name("metadata").value(metadata);
        }
        if (bytes != null) {
            writer.name("bytes").string(bytes);
        }
        if (automatic) {
            writer.name("automatic").bool(true);
        }
        if (undoes > 0) {
            writer.name("undoes").number(undoes);
        }
        if (!id.isEmpty()) {
            writer.name("id").string(id);
        }
        if (secret) {
            writer.name(UnsentEdits.SECRET).bool(true);
        }
        writer.endObject();
    }

    /** Returns the operation for a state other than the one in which it was made. */
    public StoredOperation withoutState() {
        return kind == DEPENDENT
                ? new StoredOperation(WITHHELD, text, metadata, bytes, automatic, 0).identified(id, secret) : this;
    }

    public StoredOperation undoing(int sequenceNumber) {
        return new StoredOperation(kind, text, metadata, bytes, automatic, sequenceNumber).identified(id, secret);
    }

    /** Returns the envelope, or an empty object if it is invalid. */
    public JsonObject envelope() {
        return parse(text);
    }

    private static JsonObject parse(String text) {
        try {
            return JsonCasts.object(JsonValue.parse(text, MessageBody.CONTENTS), "envelope");
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }

    /** Returns whether it allocates compressed ids, which is no edit of its own. */
    public boolean isAllocation() {
        return text.startsWith("{\"type\":\"idAllocation\"");
    }

    /** Returns the id that handles of its blob contain, or an empty string if it adds none. */
    public String localId() {
        return string(metadata, "localId");
    }

    /** Returns the path of the channel or data store that an envelope edits or creates, or an empty string. */
    public static String path(JsonValue envelope) {
        JsonValue contents = member(envelope, "contents");
        JsonValue content = member(member(contents, "contents"), "content");
        return switch (string(envelope, "type")) {
            case "attach" -> "/" + string(contents, "id");
            case "component" ->
                    "/" + string(contents, "address") + "/" + string(content, "address") + string(content, "id");
            default -> "";
        };
    }

    /** Returns the operation of a DDS in an envelope, or null if it has none. */
    public static @Nullable JsonValue edit(JsonObject envelope) {
        return member(member(member(member(envelope, "contents"), "contents"), "content"), "contents");
    }

    /** See {@link PendingOp#path}. */
    String path() {
        return localId().isEmpty() ? path(envelope()) : Handle.blob(localId()).path();
    }

    /** Describes it for a reason that only developers read. */
    public UnsentEdit unsent(String reason) {
        return unsent(ReturnReasons.unsendable(reason));
    }

    public UnsentEdit unsent(Rejection reason) {
        JsonValue edit = bytes == null ? edit(envelope()) : JsonObject.of("bytes", JsonValue.of(bytes));
        return UnsentEdits.of(path(), edit == null ? JsonNull.NULL : edit, reason, List.of(), id, secret);
    }

    public static String string(@Nullable JsonValue object, String name) {
        return member(object, name) instanceof JsonString string ? string.value() : "";
    }

    private static @Nullable JsonValue member(@Nullable JsonValue value, String name) {
        return value instanceof JsonObject object ? object.get(name) : null;
    }
}
