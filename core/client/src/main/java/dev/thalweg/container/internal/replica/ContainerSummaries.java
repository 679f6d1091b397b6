package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.IdCompressor;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the summaries of a {@link ContainerReplica}, and compares those of clients with it. */
public final class ContainerSummaries {
    /** A data store, or one of its channels. */
    public record Part(String store, @Nullable String channel) {
        @Override
        public String toString() {
            return "/" + store + (channel == null ? "" : "/" + channel);
        }
    }

    /**
     * The content of some parts of a document. It does not change with the replica.
     *
     * @param parts          those that were asked for; all others are left out
     * @param values         by the name of a part. Those that the document lacks are missing
     * @param complete       false if the replica has ignored operations that can have changed any part
     * @param sequenceNumber of the last applied message
     */
    public record Content(Set<Part> parts, Map<String, JsonValue> values, boolean complete, int sequenceNumber) {}

    private static final String TYPE = "type";
    private static final String VALUE = "value";
    private static final String QUARANTINE = "quarantine";
    private static final String DAMAGED = "damaged";

    private final ContainerRuntime container;
    private final SummaryBase loaded;
    private final Garbage garbage;

    ContainerSummaries(ContainerRuntime container, SummaryBase loaded, Garbage garbage) {
        this.container = container;
        this.loaded = loaded;
        this.garbage = garbage;
    }

    /** Returns the commit of the summary from which the replica was loaded. */
    public String loadedFrom() {
        return loaded.handle();
    }

    /*
     * A later summary of a client does not help, although it has the changes that this replica has ignored: the replica
     * would write data stores again that Fluid's garbage collection has deleted.
     */
    /** Returns why a summary of this replica would lose a part that it cannot read, or null if none would. */
    public @Nullable String unreadable() {
        return container.writer.refusal(loaded);
    }

    /**
     * Prepares a summary.
     *
     * @param previous the sequence number of the summary that it follows
     * @return why none can be written before further messages have been applied, or null if one can
     */
    public @Nullable String prepare(int previous) {
        return previous > container.sequenceNumber() ? "there is a newer one"
                : container.operations.insideBatch() ? "a batch has been sequenced only partially"
                        : container.stores.prepareSummary(previous);
    }

    /**
     * Returns a summary whose unchanged parts are handles. Requires that {@link #unreadable} and {@link #prepare} have
     * returned null.
     *
     * @param outline the root of the previous summary, with handles in the place of data stores and other large parts
     */
    public SummaryNode.Tree write(int previous, SummaryNode.Tree outline) {
        return garbage.addTo(container.writer.write(new SummaryBase("", previous, outline), container.history.last()));
    }

    /** Returns the blob with the {@linkplain ContainerReplica#keepPlaces last places}, or null if a summary needs none. */
    public @Nullable String places() {
        return garbage.writePlaces();
    }

    /** Returns the content of some parts, of their data stores, and of all that have changed after a sequence number. */
    public Content content(Set<Part> parts, int changedAfter) {
        Set<Part> all = new LinkedHashSet<>(parts);
        boolean complete = container.writer.knowsAllChannels();
        for (DataStore store : container.stores.all().values()) {
            complete &= store.unsupportedChangeAt() == 0;
            if (store.changedAt() > changedAfter) {
                all.add(new Part(store.id(), null));
            }
            for (Channel channel : store.channels().values()) {
                if (channel.changedAt() > changedAfter) {
                    all.add(new Part(store.id(), channel.id()));
                }
            }
        }
        for (Part part : Set.copyOf(all)) {
            all.add(new Part(part.store(), null));
        }
        return new Content(all, values(all), complete, container.sequenceNumber());
    }

    /**
     * Compares this replica with the content of another one at the same sequence number. It needs only the parts of
     * that content.
     *
     * @return the first difference, or null. Formats that Thalweg does not know never differ
     */
    public @Nullable String difference(Content expected) {
        if (!expected.complete()) {
            return null;
        }
        Map<String, JsonValue> actual = values(expected.parts());
        for (Map.Entry<String, JsonValue> part : expected.values().entrySet()) {
            String difference = difference(part.getKey(), part.getValue(), actual.remove(part.getKey()));
            if (difference != null) {
                return part.getKey() + " " + difference;
            }
        }
        actual.remove(DocumentFormat.ID_COMPRESSOR);
        return actual.isEmpty() ? null : actual.keySet().iterator().next() + " is no part of the document";
    }

    private @Nullable String difference(String name, JsonValue expected, @Nullable JsonValue actual) {
        if (actual == null) {
            return "is missing or cannot be read";
        }
        if (expected instanceof JsonArray removed && actual instanceof JsonArray listed) {
            // The service would reject all edits of further parts. Fluid's clients drop the list if they collect nothing.
            return Set.copyOf(removed.values()).containsAll(listed.values()) ? null
                    : "lists parts that are not deleted";
        }
        if (expected instanceof JsonObject wanted && actual instanceof JsonObject found) {
            if (name.equals(DocumentFormat.METADATA)) {
                return container.parts.metadata.sameDocument(wanted) ? null : "belongs to another document";
            }
            if (name.startsWith("/") && !wanted.has(VALUE)) {
                // A data store, or a structure that only other programs can read.
                return null;
            }
            if (name.startsWith("/") && found.get(QUARANTINE) instanceof JsonString reason) {
                return found.has(DAMAGED) ? "cannot be read: " + reason.value() : null;
            }
        }
        return expected.equals(actual) ? null : "differs from the result of the operations";
    }

    private Map<String, JsonValue> values(Set<Part> parts) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        values.put(DocumentFormat.METADATA, container.parts.metadata.value());
        values.put(DocumentFormat.ALIASES, strings(container.stores.aliases()));
        values.put(DocumentFormat.BLOBS, strings(container.parts.blobs.storageIds()));
        values.put(DocumentFormat.GC, garbage.removed());
        IdCompressor ids = container.parts.ids;
        String allocations = ids == null ? null : ids.allocations();
        if (allocations != null) {
            values.put(DocumentFormat.ID_COMPRESSOR, JsonValue.of(allocations));
        }
        for (Part part : parts) {
            DataStore store = container.stores.all().get(part.store());
            Channel channel = store == null || part.channel() == null ? null : store.channel(part.channel());
            if (channel != null) {
                values.put(part.toString(), value(channel));
            } else if (store != null && part.channel() == null) {
                values.put(part.toString(), JsonObject.EMPTY);
            }
        }
        return values;
    }

    private static JsonObject value(Channel channel) {
        SharedObject<?, ?> object = channel.object();
        return JsonObject.builder().put(TYPE, channel.attributes().type())
                .putIfPresent(QUARANTINE, channel.quarantine())
                .putIfPresent(DAMAGED, channel.damaged() ? JsonValue.of(true) : null)
                .putIfPresent(VALUE, object == null || channel.quarantine() != null ? null : object.snapshot()).build();
    }

    private static JsonObject strings(Map<String, String> strings) {
        JsonObject.Builder object = JsonObject.builder();
        strings.forEach(object::put);
        return object.build();
    }
}
