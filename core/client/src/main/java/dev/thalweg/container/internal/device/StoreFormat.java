package dev.thalweg.container.internal.device;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The contents of the records of a {@link StoreSlot}, as described in {@code docs/specifications/storage.md}. */
final class StoreFormat {
    private static final int VERSION = 1;
    /** Kept states beyond this many characters are not written, so that their record still has room for edits. */
    private static final int MAX_KEPT = 16 << 20;

    private final StoredCopy copy;
    private int number;
    /* Whether a record is missing since the last summary. The state after it is unknown. */
    private boolean interrupted;
    private String texts = "";
    private int position;

    /** Whether the last record had a summary. */
    boolean hadSummary;

    /** Creates a reader that adds records to a copy. */
    StoreFormat(StoredCopy copy) {
        this.copy = copy;
    }

    /** Returns the number of the last record that was read. */
    int number() {
        return number;
    }

    /** Returns whether a record is missing that the copy needs. */
    boolean isInterrupted() {
        return interrupted;
    }

    /** Notes a record that cannot be read. */
    void skip() {
        interrupted = true;
    }

    /**
     * Reads the next record.
     *
     * @return false if it has the format of a later version
     */
    boolean read(byte[] contents) throws ProtocolException {
        return read(Utf8.decode(contents));
    }

    private boolean read(String contents) throws ProtocolException {
        texts = contents;
        position = texts.indexOf('\n') + 1;
        JsonReader reader = new JsonReader(texts.substring(0, position), MessageBody.CONTENTS);
        List<SequencedMessage> messages = new ArrayList<>();
        JsonObject.Builder members = JsonObject.builder();
        reader.beginObject();
        for (String name = reader.nextName(); name != null; name = reader.nextName()) {
            if (name.equals("messages")) {
                reader.beginArray();
                while (reader.nextElement()) {
                    messages.add(SequencedMessage.read(reader));
                }
            } else {
                members.put(name, reader.value());
            }
        }
        JsonObject json = members.build();
        if (json.number("version") != VERSION) {
            return false;
        }
        int expected = number + 1;
        number = json.integer("number", 0, Integer.MAX_VALUE);
        hadSummary = json.has("summary");
        if (hadSummary) {
            StoredSummary base = new StoredSummary(json.string("handle"), tree(json.object("summary")));
            copy.messages.clear();
            copy.replaceBase(base, SummaryBase.of(base).sequenceNumber(), messages.isEmpty() ? null : messages.get(0));
            copy.replaceBatches(new ArrayList<>());
            interrupted = false;
        } else {
            // A record with returned work replaces all earlier ones.
            interrupted = !json.has("returned") && (interrupted || number != expected);
            changes(json, messages);
        }
        return true;
    }

    private void changes(JsonObject json, List<SequencedMessage> messages) throws ProtocolException {
        if (!interrupted) {
            copy.messages.addAll(messages);
        }
        if (json.optionalBool("reset", false)) {
            copy.replaceBatches(new ArrayList<>());
        }
        for (String id : json.optionalArray("withdrawn").strings()) {
            int index = copy.indexOf(id);
            if (index >= 0) {
                copy.batches.remove(index);
            }
        }
        for (JsonValue value : json.array("batches").values()) {
            StoredBatch batch = StoredBatch.read(value);
            copy.batches.add(interrupted ? withoutState(batch) : batch);
        }
        copy.rejected.addAll(json.optionalArray("rejected").strings());
        if (json.has("unsent")) {
            copy.replaceUnsent(edits(json.array("unsent")));
            copy.forget(copy.kept);
            states(json, "kept").forEach(copy::keep);
            if (json.has("returned")) {
                copy.returned = List.of();
                for (StoredCopy document : states(json, "returned")) {
                    ReturnedState state = new ReturnedState(document);
                    state.edits.addAll(document.unsent);
                    copy.addReturned(state);
                }
            }
        }
        int index = 0;
        for (JsonValue edits : json.optionalArray("continued").values()) {
            if (index == copy.returned.size()) {
                // The record with the document is damaged.
                copy.addReturned(ReturnedState.of(List.of()));
            }
            copy.returned.get(index++).edits.addAll(edits(edits));
        }
        copy.clientId = json.string("clientId");
        copy.readOnly = json.optionalBool("readOnly", false);
        copy.listening |= json.optionalBool("listening", false);
        copy.scopes = json.has("scopes") ? json.array("scopes").strings() : List.of();
        copy.user = json.get("user") instanceof JsonObject user ? user : JsonObject.EMPTY;
    }

    static List<UnsentEdit> edits(JsonValue array) throws ProtocolException {
        List<UnsentEdit> edits = new ArrayList<>();
        for (JsonValue value : JsonCasts.array(array, "unsent").values()) {
            edits.add(UnsentEdits.read(value));
        }
        return edits;
    }

    private List<StoredCopy> states(JsonObject json, String name) throws ProtocolException {
        List<StoredCopy> states = new ArrayList<>();
        for (JsonValue lengths : json.has(name) ? json.array(name).values() : List.<JsonValue>of()) {
            StoredCopy state = new StoredCopy();
            StoreFormat format = new StoreFormat(state);
            for (JsonValue length : JsonCasts.array(lengths, name).values()) {
                int from = position;
                position += JsonCasts.integer(length, "length", 0, texts.length() - position);
                format.read(texts.substring(from, position));
            }
            states.add(state);
        }
        return states;
    }

    private StoredBatch withoutState(StoredBatch batch) {
        List<StoredOperation> operations = new ArrayList<>();
        batch.operations.forEach(operation -> operations.add(operation.withoutState()));
        return batch.movedTo(copy.end(), operations);
    }

    private SummaryNode.Tree tree(JsonObject entries) throws ProtocolException {
        SummaryBuilder tree = new SummaryBuilder();
        for (int i = 0; i < entries.size(); i++) {
            JsonValue entry = entries.value(i);
            if (entry instanceof JsonObject folder) {
                tree.put(entries.name(i), tree(folder));
            } else if (entry instanceof JsonString id) {
                tree.put(entries.name(i), new SummaryNode.Attachment(id.value()));
            } else {
                int rest = texts.length() - position;
                int length = JsonCasts.integer(entry, "length", -rest, rest);
                int from = position;
                position += Math.abs(length);
                tree.put(entries.name(i), new SummaryNode.Blob(texts.substring(from, position), length < 0));
            }
        }
        return tree.build();
    }

    /** Returns a record with the summary of a copy. */
    static byte[] summary(int number, StoredSummary base, @Nullable SequencedMessage last) {
        return Utf8.encode(summaryText(number, base, last));
    }

    private static String summaryText(int number, StoredSummary base, @Nullable SequencedMessage last) {
        StringBuilder texts = new StringBuilder("\n");
        JsonWriter writer = begin(number, last == null ? List.of() : List.of(last));
        write(base.tree(), writer.name("handle").string(base.handle()).name("summary"), texts);
        return writer.endObject().toString() + texts;
    }

    /* The texts follow the JSON, so that they are neither escaped nor parsed twice. */
    private static void write(SummaryNode.Tree tree, JsonWriter writer, StringBuilder texts) {
        writer.beginObject();
        tree.entries().forEach((name, node) -> {
            if (node instanceof SummaryNode.Tree folder) {
                write(folder, writer.name(name), texts);
            } else if (node instanceof SummaryNode.Blob blob) {
                writer.name(name).number(blob.base64() ? -blob.content().length() : blob.content().length());
                texts.append(blob.content());
            } else if (node instanceof SummaryNode.Attachment attachment) {
                writer.name(name).string(attachment.id());
            }
        });
        writer.endObject();
    }

    /**
     * Returns a record with changes of a copy.
     *
     * @param messages  the number of its messages that earlier records have
     * @param batches   the same for its batches, or -1 to replace theirs
     * @param withdrawn the ids of the batches that earlier records have and the copy lacks
     * @param rejected  the number of its {@link StoredCopy#rejected} ids that earlier records have
     * @param returned  its {@link StoredCopy#returnedEdits} in earlier records, or null to replace all that it has for
     *                  the application
     */
    static byte[] changes(int number, StoredCopy copy, int messages, int batches, List<String> withdrawn,
            int rejected, @Nullable List<Integer> returned) {
        return Utf8.encode(changesText(number, copy, messages, batches, withdrawn, rejected, returned));
    }

    private static String changesText(int number, StoredCopy copy, int messages, int batches, List<String> withdrawn,
            int rejected, @Nullable List<Integer> returned) {
        StringBuilder texts = new StringBuilder("\n");
        JsonWriter writer = begin(number, Outbox.part(copy.messages, messages, copy.messages.size()));
        writer.name("clientId").string(copy.clientId).name("readOnly").bool(copy.readOnly);
        if (!copy.scopes.isEmpty()) {
            writer.name("scopes").value(JsonArray.ofStrings(copy.scopes));
        }
        if (copy.user.size() > 0) {
            writer.name("user").value(copy.user);
        }
        if (copy.listening) {
            writer.name("listening").bool(true);
        }
        if (!withdrawn.isEmpty()) {
            writer.name("withdrawn").value(JsonArray.ofStrings(withdrawn));
        }
        if (rejected < copy.rejected.size()) {
            writer.name("rejected")
                    .value(JsonArray.ofStrings(Outbox.part(copy.rejected, rejected, copy.rejected.size())));
        }
        writer.name("reset").bool(batches < 0).name("batches").beginArray();
        for (int i = Math.max(0, batches); i < copy.batches.size(); i++) {
            copy.batches.get(i).write(writer);
        }
        writer.endArray();
        if (returned == null) {
            write(copy.unsent, 0, writer.name("unsent"));
            writer.name("kept").beginArray();
            copy.kept.forEach(document -> writeState(document, List.of(), writer, texts));
            writer.endArray();
            if (copy.base == null) {
                writer.name("returned").beginArray();
                copy.returned.forEach(state -> writeState(state.document, state.edits, writer, texts));
                writer.endArray();
            }
        } else if (copy.base == null) {
            writer.name("continued").beginArray();
            for (int i = 0; i < returned.size(); i++) {
                write(copy.returned.get(i).edits, returned.get(i), writer);
            }
            writer.endArray();
        }
        return writer.endObject().toString() + texts;
    }

    static void write(List<UnsentEdit> edits, int from, JsonWriter writer) {
        writer.beginArray();
        for (UnsentEdit edit : Outbox.part(edits, from, edits.size())) {
            writer.value(UnsentEdits.write(edit));
        }
        writer.endArray();
    }

    /* A state is a summary record and a record of changes, which follow the JSON like the texts of a summary. */
    private static void writeState(StoredCopy document, List<UnsentEdit> edits, JsonWriter writer,
            StringBuilder texts) {
        StoredCopy state = document.upTo(document.end());
        state.unsent = edits;
        String summary = state.base == null ? null : summaryText(1, state.base, state.atStart);
        String changes = changesText(2, state, 0, -1, List.of(), 0, edits.isEmpty() ? List.of() : null);
        if (summary != null && texts.length() + summary.length() + changes.length() <= MAX_KEPT) {
            writer.beginArray().number(summary.length()).number(changes.length()).endArray();
            texts.append(summary).append(changes);
        } else if (!edits.isEmpty()) {
            state = new StoredCopy();
            state.unsent = edits;
            changes = changesText(1, state, 0, -1, List.of(), 0, null);
            writer.beginArray().number(changes.length()).endArray();
            texts.append(changes);
        }
    }

    private static JsonWriter begin(int number, List<SequencedMessage> messages) {
        JsonWriter writer = new JsonWriter();
        writer.beginObject().name("version").number(VERSION).name("number").number(number);
        writer.name("messages").beginArray();
        messages.forEach(message -> message.write(writer));
        return writer.endArray();
    }
}
