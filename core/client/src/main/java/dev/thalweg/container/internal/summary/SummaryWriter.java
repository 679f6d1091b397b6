package dev.thalweg.container.internal.summary;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.DocumentParts;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.IdCompressor;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the runtime's summary tree. Parts that have not changed since the previous summary are handles to it. Parts
 * that this program does not support are reused as well. If an operation has changed one of them, no summary can be
 * written, because it would lose the change.
 */
/*
 * The failure names the part and the operation. After a client that knows the part has written a summary, others can
 * write summaries again. The same applies to quarantined channels and to documents with unknown features. After an
 * operation that could not be decompressed or attached, although other clients may have been able to, a client writes
 * no more summaries.
 *
 * `.metadata`, `.blobs`, `.chunks`, `.recentBatchInfo` and `.aliases` are read and written. So is `.idCompressor`,
 * which a new document lacks until a client needs it. Programs can omit the compressor (see ChannelTypes), and then
 * treat it as unknown.
 *
 * Of Fluid's garbage collection, only the list of deleted objects is kept. Fluid's clients then read the handles of all
 * channels again, and the time until an unreferenced object is collected starts anew. With a copy of the old
 * references, they would collect what only newer handles refer to. After a sweep, which deletes objects, Thalweg writes
 * no summary until one of Fluid's clients has.
 */
public final class SummaryWriter {
    public static final String DELETED_NODES = "__deletedNodes";

    /** The summary that the container was loaded from, if that is not one of the service. */
    public @Nullable SummaryBase loaded;

    /** Whether the container is the service's replica. */
    public boolean ofService;

    private final DataStores stores;
    private final DocumentParts parts;
    private final Map<String, Integer> unsupportedChanges = new LinkedHashMap<>();
    private @Nullable String unreadable;

    public SummaryWriter(DataStores stores, DocumentParts parts) {
        this.stores = stores;
        this.parts = parts;
    }

    /**
     * Records an operation that changed an unsupported part of the document.
     *
     * @param part the name of the part in the root of the summary
     */
    public void unsupportedChange(String part, int sequenceNumber) {
        unsupportedChanges.put(part, sequenceNumber);
    }

    /** Records an operation whose effect is unknown. */
    public void unreadable(int sequenceNumber, String reason) {
        if (unreadable == null) {
            unreadable = "operation " + sequenceNumber + " could not be decoded: " + reason;
        }
    }

    /** Returns false after an operation that can have changed, added or deleted any channel without being applied. */
    public boolean knowsAllChannels() {
        return unreadable == null && unsupportedChanges.isEmpty() && parts.metadata.unknownFeature() == null;
    }

    /** Returns why no summary can be written that is based on another one, or null if it can. */
    public @Nullable String refusal(SummaryBase base) {
        if (unreadable != null) {
            return unreadable;
        }
        for (Map.Entry<String, Integer> part : unsupportedChanges.entrySet()) {
            int changedAt = part.getValue();
            if (changedAt > base.sequenceNumber()) {
                return part.getKey() + " was changed by operation " + changedAt + " and is not supported here";
            }
        }
        String feature = parts.metadata.unknownFeature();
        if (feature != null) {
            return "the document schema requires " + feature + ", which is not supported here";
        }
        for (DataStore store : stores.all().values()) {
            if (store.unsupportedChangeAt() > base.sequenceNumber()) {
                return "data store /" + store.id() + " was changed by operation " + store.unsupportedChangeAt()
                        + " in a way that is not supported here";
            }
            for (Channel channel : store.channels().values()) {
                if (channel.attachedAt() >= 0 && !writable(channel) && !unchanged(channel, base)
                        && channel.hasChanged()) {
                    return "channel " + channel.path() + " of type " + channel.attributes().type()
                            + " was changed by operation " + channel.changedAt() + " and cannot be summarized here"
                            + channel.whyUnreadable();
                }
            }
        }
        return null;
    }

    /** Returns the tree of a new document, without handles. */
    public SummaryNode.Tree create() {
        SummaryBuilder channels = new SummaryBuilder();
        for (DataStore store : stores.all().values()) {
            SummaryBuilder inStore = new SummaryBuilder();
            for (Channel channel : store.channels().values()) {
                inStore.put(channel.id(), changed(channel));
            }
            channels.put(store.id(), new SummaryBuilder().put(DocumentFormat.CHANNELS, inStore.build())
                    .text(DocumentFormat.COMPONENT, store.component()).build());
        }
        return new SummaryBuilder().put(DocumentFormat.CHANNELS, channels.build())
                .text(DocumentFormat.METADATA, parts.metadata.value().toJson())
                .text(DocumentFormat.ALIASES, stores.writeAliases())
                .text(DocumentFormat.ELECTED_SUMMARIZER, DocumentFormat.electedSummarizer()).build();
    }

    /**
     * Returns the tree of a further summary.
     *
     * @param last the last message that the summary covers, or null if there was none since the document was loaded
     */
    public SummaryNode.Tree write(SummaryBase base, @Nullable SequencedMessage last) {
        SummaryBuilder channels = new SummaryBuilder();
        for (DataStore store : stores.all().values()) {
            if (store.attached()) {
                channels.put(store.id(), write(store, base));
            }
        }
        SummaryBuilder root = new SummaryBuilder().put(DocumentFormat.CHANNELS, channels.build())
                .text(DocumentFormat.METADATA, parts.metadata.next(last).toJson())
                .text(DocumentFormat.ALIASES, stores.writeAliases());
        put(root, DocumentFormat.RECENT_BATCHES, parts.recent.write(ofService));
        put(root, DocumentFormat.CHUNKS, parts.chunks.write());
        IdCompressor ids = parts.ids;
        boolean allocated = ids != null && ids.changedAt() > base.sequenceNumber();
        if (ids != null && allocated) {
            root.text(DocumentFormat.ID_COMPRESSOR, ids.write());
        }
        boolean attached = parts.blobs.changedAt() > base.sequenceNumber();
        if (attached) {
            root.put(DocumentFormat.BLOBS, parts.blobs.write());
        }
        for (Map.Entry<String, SummaryNode> entry : base.tree().entries().entrySet()) {
            String part = entry.getKey();
            boolean same = switch (part) {
                case DocumentFormat.CHANNELS, DocumentFormat.METADATA, DocumentFormat.ALIASES,
                        DocumentFormat.RECENT_BATCHES, DocumentFormat.CHUNKS -> false;
                // It can name a client that has left. Without it, Fluid's clients elect the eldest one of the quorum.
                case DocumentFormat.ELECTED_SUMMARIZER -> false;
                case DocumentFormat.GC -> false;
                case DocumentFormat.ID_COMPRESSOR -> !allocated;
                case DocumentFormat.BLOBS -> !attached;
                default -> !ProtocolState.ofService(part);
            };
            if (same) {
                root.put(part, handle("", part, entry.getValue()));
            }
        }
        SummaryNode deleted = deletedNodes(base.tree());
        if (deleted != null) {
            root.put(DocumentFormat.GC, collected(handle("/" + DocumentFormat.GC, DELETED_NODES, deleted)));
        }
        if (loaded != null && loaded.sequenceNumber() > base.sequenceNumber()) {
            // These parts may have changed between the two summaries.
            keep(root, loaded, DocumentFormat.ID_COMPRESSOR, allocated);
            keep(root, loaded, DocumentFormat.BLOBS, attached);
        }
        return root.build();
    }

    /**
     * Returns the list of what Fluid's garbage collection has deleted, or null. The rest of its state must not be
     * copied: Fluid's clients would take the references in it for those of all channels that they have not seen change,
     * and collect what only newer handles refer to. Without it, they read the handles of all channels.
     */
    public static @Nullable SummaryNode deletedNodes(SummaryNode.Tree summary) {
        SummaryNode.Tree state = summary.tree(DocumentFormat.GC);
        return state == null ? null : state.get(DELETED_NODES);
    }

    /** Returns a state of Fluid's garbage collection that has only {@link #deletedNodes}. */
    public static SummaryNode collected(SummaryNode deleted) {
        return new SummaryBuilder().put(DELETED_NODES, deleted).build();
    }

    private static void keep(SummaryBuilder root, SummaryBase source, String part, boolean written) {
        SummaryNode node = source.tree().get(part);
        if (node != null && !written) {
            root.put(part, node);
        }
    }

    private static void put(SummaryBuilder root, String part, @Nullable String text) {
        if (text != null) {
            root.text(part, text);
        }
    }

    private SummaryNode write(DataStore store, SummaryBase base) {
        String path = "/" + DocumentFormat.CHANNELS + "/" + Percent.encode(store.id());
        boolean whole = store.changedAt() <= base.sequenceNumber()
                && base.has(DocumentFormat.CHANNELS, store.id(), DocumentFormat.COMPONENT);
        SummaryBuilder channels = new SummaryBuilder();
        for (Channel channel : store.channels().values()) {
            if (channel.attachedAt() < 0) {
                continue;
            }
            boolean same = unchanged(channel, base);
            whole &= same;
            channels.put(channel.id(), same
                    ? new SummaryNode.Handle(path + "/" + DocumentFormat.CHANNELS + "/" + Percent.encode(channel.id()),
                            false)
                    : changed(channel));
        }
        if (whole) {
            return new SummaryNode.Handle(path, false);
        }
        return new SummaryBuilder().put(DocumentFormat.CHANNELS, channels.build())
                .text(DocumentFormat.COMPONENT, store.component()).build();
    }

    private static boolean unchanged(Channel channel, SummaryBase base) {
        return channel.changedAt() <= base.sequenceNumber()
                && base.has(DocumentFormat.CHANNELS, channel.dataStoreId(), DocumentFormat.CHANNELS, channel.id());
    }

    private static boolean writable(Channel channel) {
        return channel.object() != null && channel.quarantine() == null;
    }

    public static SummaryNode.Tree changed(Channel channel) {
        SharedObject<?, ?> object = channel.object();
        if (object != null && channel.quarantine() == null) {
            return written(channel, object);
        }
        SummaryNode.Tree unread = channel.unread();
        return unread == null ? SummaryNode.Tree.EMPTY : unread;
    }

    public static SummaryNode.Tree written(Channel channel, SharedObject<?, ?> object) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(ChannelDriver.of(object).summarize().entries());
        entries.put(DocumentFormat.ATTRIBUTES, SummaryNode.Blob.of(channel.attributes().toJson().toJson()));
        return new SummaryNode.Tree(entries);
    }

    private static SummaryNode handle(String folder, String name, SummaryNode node) {
        boolean blob = switch (node) {
            case SummaryNode.Blob ignored -> true;
            case SummaryNode.Tree ignored -> false;
            case SummaryNode.Handle handle -> handle.blob();
            case SummaryNode.Attachment ignored -> true;
        };
        return new SummaryNode.Handle(folder + "/" + Percent.encode(name), blob);
    }
}
