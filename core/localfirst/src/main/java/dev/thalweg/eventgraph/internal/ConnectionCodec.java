package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The binary messages of a connection, as {@code docs/specifications/sync-api.md} specifies them. Numbers, values and
 * operations are encoded as in {@code EventFormat}.
 */
public final class ConnectionCodec implements FrameCodec {
    /* These two limit the memory of a table. Signed documents use a new name in each message. */
    private static final int MAX_AGENTS = 128;
    private static final int LONGEST_AGENT = 200;
    /*
     * Operations and signed entries wrap the values of users. They are also stored and sent as JSON, which has at most
     * twice the depth of a value, and four levels around them.
     */
    private static final int MAX_DEPTH = 2 * Nesting.MAX - 4;
    private static final int BUFFER = 64;
    private static final int LARGEST_KEPT_BUFFER = 4096;
    private static final JsonValue INSERT = JsonValue.of("insert");
    private static final JsonValue DELETE = JsonValue.of("delete");

    private final DocumentKind kind;
    private final boolean positions;
    private final Map<String, Integer> written = new HashMap<>();
    private final List<String> read = new ArrayList<>();
    private ByteSink out = new ByteSink(BUFFER);
    /* Where the previous operation of the current message ended. */
    private int cursor;

    public ConnectionCodec(DocumentKind kind) {
        this.kind = kind;
        positions = kind == DocumentKind.TEXT || kind == DocumentKind.LIST;
    }

    @Override
    public byte[] write(SyncFrame frame) {
        out.clear();
        cursor = 0;
        out.add(frame.type());
        JsonBytes.write(frame.head(), out);
        for (EventRun run : frame.runs()) {
            write(run.first());
            out.number(run.parents().size());
            for (EventId parent : run.parents()) {
                write(parent);
            }
            out.number(run.operations().size());
            for (JsonValue operation : run.operations()) {
                write(operation);
            }
        }
        byte[] bytes = out.toArray();
        if (bytes.length > LARGEST_KEPT_BUFFER) {
            out = new ByteSink(BUFFER);
        }
        return bytes;
    }

    private void write(EventId id) {
        Integer known = written.get(id.agent());
        out.number(known == null ? 0 : known);
        if (known == null) {
            JsonBytes.write(id.agent(), out);
            if (id.agent().length() <= LONGEST_AGENT) {
                if (written.size() == MAX_AGENTS) {
                    written.clear();
                }
                written.put(id.agent(), written.size() + 1);
            }
        }
        out.number(id.sequence());
    }

    private void write(JsonValue operation) {
        if (positions && operation instanceof JsonObject object && object.get("pos") instanceof JsonNumber at) {
            int position = (int) at.value();
            if (object.get("text") instanceof JsonString text) {
                cursor = OperationHead.write(out, OperationHead.INSERT, position, text.value().length(), cursor);
                JsonBytes.write(text, out);
                return;
            }
            if (object.get("slots") instanceof JsonArray slots) {
                cursor = OperationHead.write(out, OperationHead.INSERT, position, slots.size(), cursor);
                JsonBytes.write(slots, out);
                return;
            }
            if (object.get("len") instanceof JsonNumber length) {
                cursor = OperationHead.write(out, OperationHead.DELETE, position, (int) length.value(), cursor);
                return;
            }
        }
        OperationHead.write(out, OperationHead.MARK, cursor, 1, cursor);
        JsonBytes.write(operation, out);
    }

    @Override
    public SyncFrame read(byte[] bytes, int maxOperations) throws ProtocolException {
        ByteSource in = new ByteSource(bytes);
        cursor = 0;
        int type = in.next("the type of a message");
        JsonValue head = readValue(in);
        List<EventRun> runs = new ArrayList<>(1);
        int left = maxOperations;
        while (in.left() > 0) {
            EventId first = readId(in);
            List<EventId> parents = new ArrayList<>(2);
            for (int i = in.number("the number of parents", in.left()); i > 0; i--) {
                parents.add(readId(in));
            }
            int count = in.number("the number of operations", in.left());
            if (count == 0 || count > left) {
                throw new ProtocolException(count == 0 ? "a run of " + first.agent() + " has no operations"
                        : "a message must have at most " + maxOperations + " operations");
            }
            left -= count;
            List<JsonValue> operations = new ArrayList<>(1);
            for (int i = 0; i < count; i++) {
                operations.add(readOperation(in));
            }
            runs.add(new EventRun(first, parents, 1, EventCounts.measure(kind, first, operations), operations));
        }
        return new SyncFrame(type, head, runs);
    }

    private static JsonValue readValue(ByteSource in) throws ProtocolException {
        return JsonBytes.read(JsonBytes.readHead(in), in, MAX_DEPTH);
    }

    private EventId readId(ByteSource in) throws ProtocolException {
        int known = in.number("the number of an agent", read.size());
        if (known > 0) {
            return new EventId(read.get(known - 1), in.number("a sequence number", EventGraph.MAX_EVENTS));
        }
        EventId id = JsonBytes.readId(in);
        if (id.agent().length() <= LONGEST_AGENT) {
            if (read.size() == MAX_AGENTS) {
                read.clear();
            }
            read.add(id.agent());
        }
        return id;
    }

    private JsonValue readOperation(ByteSource in) throws ProtocolException {
        int head = in.next("an operation");
        int type = head >> 6;
        int count = OperationHead.readLength(head, in);
        int position = cursor + OperationHead.readMove(head, in);
        if (type == OperationHead.MARK && count == 1 && position == cursor) {
            return readValue(in);
        }
        if (!positions || type != OperationHead.INSERT && type != OperationHead.DELETE || position < 0
                || position > EventGraph.MAX_EVENTS) {
            throw new ProtocolException("invalid operation of kind " + type + " on " + count + " units at " + position
                    + " in a document of kind " + kind.label());
        }
        if (type == OperationHead.DELETE) {
            cursor = position;
            return JsonObject.builder().put("type", DELETE).put("pos", position).put("len", count).build();
        }
        cursor = position + count;
        JsonObject insertion = JsonObject.builder().put("type", INSERT).put("pos", position)
                .put(kind == DocumentKind.TEXT ? "text" : "slots", readValue(in)).build();
        if (EventCounts.events(kind, insertion) != count) {
            throw new ProtocolException(
                    "an insertion of " + count + " units has " + EventCounts.events(kind, insertion));
        }
        return insertion;
    }
}
