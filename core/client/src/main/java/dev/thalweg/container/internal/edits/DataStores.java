package dev.thalweg.container.internal.edits;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.format.AttachSnapshot;
import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The data stores of a document, by id and alias. Dispatches operations to their channels. */
/*
 * Strings, maps, directories and cells behind handles are decoded when they are first used or edited, so that a
 * document with many of them opens quickly. `observeObjects` and `quarantined` decode all of them, and so does opening
 * a document of ThalwegClient on the JVM.
 */
public final class DataStores implements PendingOp.Owner {
    private static final ChannelAttributes NO_ATTRIBUTES = new ChannelAttributes("", "", "");

    /** Whether the channels that are added now may be loaded when they are first used. */
    public boolean lazy;
    public final ChannelIds channelIds;
    public final ChannelNeighbours neighbours;
    private final ChannelTypes types;
    private final Events events;
    private final DeltaManager deltas;
    private final Submissions submissions;
    /* A unique id for this replica; see `ChannelType.create`. */
    private final String replica;
    private final IdAllocations ids;
    private final Map<String, DataStore> stores = new LinkedHashMap<>();
    private final Map<String, String> aliases = new LinkedHashMap<>();
    private final Map<SharedObject<?, ?>, Channel> byObject = new HashMap<>();
    private final Listeners<SharedObject<?, ?>> observers = new Listeners<>();
    private @Nullable String connectedAs;
    private @Nullable String closedBecause;
    /* The attributes that were read last, and their text. Most channels of a large document have the same. */
    private ChannelAttributes lastAttributes = NO_ATTRIBUTES;
    private @Nullable String lastAttributesText;

    public DataStores(Ids random, ChannelTypes types, Events events, QuorumState quorum, DeltaManager deltas,
            Connection connection, ContainerState state, DelayedTasks tasks, Submissions submissions,
            IdAllocations ids) {
        this.types = types;
        this.events = events;
        this.deltas = deltas;
        this.submissions = submissions;
        neighbours = new ChannelNeighbours(events, quorum, deltas, connection, state, tasks, submissions, this);
        replica = random.uuid();
        this.ids = ids;
        channelIds = new ChannelIds(random);
    }

    /** Returns the data stores by id, in the order in which they were added. */
    public Map<String, DataStore> all() {
        return stores;
    }

    /** Returns the ids of data stores by alias. */
    public Map<String, String> aliases() {
        return aliases;
    }

    public void add(DataStore store) {
        stores.put(store.id(), store);
    }

    public void add(DataStore store, Channel channel) {
        store.add(channel);
        if (!channel.isDeferred()) {
            loaded(channel);
        }
    }

    /** Called when a channel has its DDS, if it gets one. */
    void loaded(Channel channel) {
        SharedObject<?, ?> object = channel.object();
        if (object != null) {
            byObject.put(object, channel);
            try {
                submissions.notifyOfEdit(() -> observers.tell(object));
            } catch (Throwable e) {
                events.failed(e);
            }
        }
        if (connectedAs != null) {
            channel.connectionChanged(true, connectedAs);
        }
        if (closedBecause != null) {
            channel.close(closedBecause);
        }
    }

    /** See {@link Container#observeObjects}. */
    public Subscription observe(Listener<? super SharedObject<?, ?>> listener) {
        for (Channel channel : channels()) {
            SharedObject<?, ?> object = channel.object();
            if (object != null) {
                listener.on(object);
            }
        }
        return observers.add(listener);
    }

    public @Nullable Channel of(@Nullable SharedObject<?, ?> object) {
        return byObject.get(object);
    }

    /**
     * Assigns an alias to a data store. The first assignment of an alias wins.
     *
     * @throws ProtocolException if there is no such data store
     */
    public void alias(String alias, String storeId, int sequenceNumber) throws ProtocolException {
        DataStore store = stores.get(storeId);
        if (store == null) {
            throw new ProtocolException("alias " + alias + " for data store " + storeId + ", which does not exist");
        }
        assign(alias, store, sequenceNumber);
    }

    private void assign(String alias, @Nullable DataStore store, int sequenceNumber) {
        if (store != null && !aliases.containsKey(alias)) {
            aliases.put(alias, store.id());
            store.makeRoot(sequenceNumber);
            neighbours.initial.aliased(alias, store);
        }
    }

    /** Returns the channel at a handle's path, or null if there is none. */
    public @Nullable Channel resolve(String path) {
        int slash = path.indexOf('/', 1);
        if (!path.startsWith("/") || slash < 0) {
            return null;
        }
        String first = path.substring(1, slash);
        String storeId = aliases.getOrDefault(first, first);
        DataStore store = stores.get(storeId);
        return store == null ? null : store.channel(path.substring(slash + 1));
    }

    /** Adds a data store from a summary or an attach message. */
    public void load(String id, SummaryNode.Tree tree, int sequenceNumber) throws ProtocolException {
        String component = tree.requireText(".component", "data store " + id);
        DataStore store = new DataStore(id, component, sequenceNumber);
        add(store);
        SummaryNode.Tree channels = tree.tree(".channels");
        if (channels != null) {
            for (Map.Entry<String, SummaryNode> entry : channels.entries().entrySet()) {
                if (entry.getValue() instanceof SummaryNode.Tree channel) {
                    load(store, entry.getKey(), channel, sequenceNumber);
                }
            }
        }
    }

    /**
     * Applies another client's operation to a data store.
     *
     * @throws ProtocolException if the operation is invalid or refers to an unknown data store or channel
     */
    public void process(JsonValue contents, OperationContext context) throws ProtocolException {
        JsonObject outer = JsonCasts.object(contents, "component");
        String address = outer.string("address");
        DataStore store = requireStore(address);
        JsonObject inner = outer.object("contents");
        JsonObject content = inner.object("content");
        String type = inner.string("type");
        switch (type) {
            case "op" -> channel(address, content.string("address")).process(content.require("contents"), context);
            case "attach" -> {
                try {
                    attachChannel(store, content, context.sequenceNumber());
                } catch (ProtocolException e) {
                    store.unsupportedChange(context.sequenceNumber());
                    throw e;
                }
            }
            default -> {
                store.unsupportedChange(context.sequenceNumber());
                throw Fault.UNSUPPORTED.exception("unknown operation " + type + " on data store " + address);
            }
        }
    }

    /** Returns the channel that a received operation names. */
    public Channel channel(String storeId, String channelId) throws ProtocolException {
        Channel channel = requireStore(storeId).channel(channelId);
        if (channel == null) {
            throw Fault.MISSING.exception("no channel /" + storeId + "/" + channelId);
        }
        return channel;
    }

    private DataStore requireStore(String id) throws ProtocolException {
        DataStore store = stores.get(id);
        if (store == null) {
            throw Fault.MISSING.exception("no data store " + id);
        }
        return store;
    }

    /** Adds another client's new data store. */
    public void attach(JsonValue contents, OperationContext context) throws ProtocolException {
        JsonObject attach = JsonCasts.object(contents, "attach");
        String id = attach.string("id");
        if (stores.containsKey(id)) {
            throw new ProtocolException("data store " + id + " already exists");
        }
        load(id, AttachSnapshot.read(attach.object("snapshot")), context.sequenceNumber());
        events.tell(new ContainerEvent.DataStoreAttached(id, false));
    }

    /** Submits a data store that was created here. */
    public void submit(DataStore store, String envelope) {
        submissions.submit(new PendingOp.AttachStore(this, store, envelope));
        events.tell(new ContainerEvent.DataStoreAttached(store.id(), true));
    }

    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        switch (operation) {
            case PendingOp.AttachStore attach -> attach.store().attachedAt(context.sequenceNumber());
            case PendingOp.Attach attach -> attach.channel().attachedAt(context.sequenceNumber());
            case PendingOp.Alias alias -> assign(alias.alias(), stores.get(alias.storeId()), context.sequenceNumber());
            case PendingOp.Edit ignored -> {}
            case PendingOp.Allocate ignored -> {}
            case PendingOp.AttachBlob ignored -> {}
            case PendingOp.Repeated ignored -> {}
            case PendingOp.Stored ignored -> {}
        }
    }

    @Override
    public void resubmit(PendingOp operation) {
        submissions.submit(operation);
    }

    @Override
    public void rollback(PendingOp operation) {
        switch (operation) {
            case PendingOp.AttachStore attach -> {
                stores.remove(attach.store().id());
                attach.store().channels().values().forEach(this::creationRolledBack);
            }
            case PendingOp.Attach attach -> {
                attach.store().remove(attach.channel());
                creationRolledBack(attach.channel());
            }
            case PendingOp.Alias ignored -> {}
            case PendingOp.Edit ignored -> {}
            case PendingOp.Allocate ignored -> {}
            case PendingOp.AttachBlob ignored -> {}
            case PendingOp.Repeated ignored -> {}
            case PendingOp.Stored ignored -> {}
        }
    }

    /** Removes a channel that nothing refers to, see {@code Garbage}. */
    public void remove(Channel channel) {
        DataStore store = stores.get(channel.dataStoreId());
        if (store != null) {
            store.remove(channel);
            // No summary so far can stand for the data store.
            store.attachedAt(deltas.sequenceNumber() + 1);
        }
        byObject.remove(channel.object());
    }

    /** Removes a data store that nothing refers to. */
    public void remove(DataStore store) {
        stores.remove(store.id());
        store.channels().values().forEach(this::remove);
    }

    /** Puts the placeholder of an initial object in the place of the channel that was added for it. */
    void replace(DataStore store, Channel added, Channel placeholder) {
        stores.remove(placeholder.dataStoreId());
        creationRolledBack(added);
        placeholder.takePlaceOf(added);
        store.add(placeholder);
    }

    private void creationRolledBack(Channel channel) {
        if (channel.object() != null) {
            byObject.remove(channel.object());
        }
        channel.creationRolledBack();
    }

    /** Returns what a handle refers to. */
    public Resolved find(Handle handle, AttachmentBlobs blobs) {
        String blob = handle.blobName();
        if (blob != null) {
            String storageId = blobs.find(blob);
            return storageId == null ? new Resolved.Missing(handle.path()) : new Resolved.Attachment(storageId);
        }
        Channel channel = resolve(handle.path());
        if (channel != null) {
            SharedObject<?, ?> object = channel.object();
            return object == null || channel.quarantine() != null
                    ? new Resolved.Foreign(channel.path(), channel.attributes().type())
                    : new Resolved.Structure(object);
        }
        String name = handle.path().substring(1);
        DataStore store = stores.get(aliases.getOrDefault(name, name));
        return store == null ? new Resolved.Missing(handle.path()) : new Resolved.Store(store.id());
    }

    /** Adds an empty channel that was created here. */
    public <C extends SharedObject<?, ?>> Channel create(DataStore store, String channelId, ChannelType<C> type,
            int attachedAt) {
        Channel channel = new Channel(neighbours, store.id(), channelId, type.attributes(),
                ids.create(type, channelId, replica),
                null, attachedAt);
        add(store, channel);
        return channel;
    }

    /** Returns the comparable state of a DDS without its pending edits, or null if it cannot be computed. */
    public @Nullable JsonValue sequencedSnapshot(SharedObject<?, ?> object) {
        try {
            return PositionalKernel
                    .comparable(ids.load(object.type(), object.id(), replica, ChannelDriver.of(object).summarize()));
        } catch (ProtocolException | IllegalStateException e) {
            return null;
        }
    }

    /** Notifies all channels. Channels that are added later are notified when they are added. */
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        connectedAs = connected ? clientId : null;
        if (!connected) {
            // This client no longer learns which ids others take.
            channelIds.endSeries();
        }
        for (Channel channel : channels()) {
            channel.connectionChanged(connected, clientId);
        }
    }

    public void memberLeft(String clientId, int sequenceNumber) {
        for (Channel channel : channels()) {
            channel.memberLeft(clientId, sequenceNumber);
        }
    }

    /** Notifies all channels that the document is about to be attached. */
    public void attaching() {
        channels().forEach(Channel::attaching);
    }

    /** Closes all channels. */
    public void close(String reason) {
        closedBecause = reason;
        for (Channel channel : channels()) {
            channel.close(reason);
        }
    }

    /** Returns the reasons why channels are quarantined, by path. */
    public Map<String, String> quarantined() {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (Channel channel : channels()) {
            if (channel.quarantine() != null) {
                reasons.put(channel.path(), channel.quarantine());
            }
        }
        return reasons;
    }

    /**
     * Lets channels forget the edits that all clients have seen. Returns why a channel that has changed after a summary
     * cannot be summarized now, or null if all can.
     */
    public @Nullable String prepareSummary(int previous) {
        for (Channel channel : channels()) {
            if (channel.isDeferred()) {
                continue;
            }
            SharedObject<?, ?> object = channel.object();
            PositionalKernel kernel = channel.quarantine() == null ? ChannelDriver.positional(object) : null;
            if (kernel != null && kernel.forgetEdits(deltas.minimumSequenceNumber())) {
                channel.changed();
            }
            String refusal = object == null || channel.quarantine() != null || channel.changedAt() <= previous ? null
                    : ChannelDriver.prepareSummary(object, deltas.minimumSequenceNumber());
            if (refusal != null) {
                return "channel " + channel.path() + ": " + refusal;
            }
        }
        return null;
    }

    /** Returns the content of {@code .aliases}. */
    public String writeAliases() {
        List<JsonValue> pairs = new ArrayList<>();
        aliases.forEach((alias, id) -> pairs.add(JsonArray.of(JsonValue.of(alias), JsonValue.of(id))));
        return new JsonArray(pairs).toJson();
    }

    public List<Channel> channels() {
        List<Channel> all = new ArrayList<>();
        for (DataStore store : stores.values()) {
            all.addAll(store.channels().values());
        }
        return all;
    }

    private void attachChannel(DataStore store, JsonObject content, int sequenceNumber) throws ProtocolException {
        String id = content.string("id");
        Channel existing = store.channel(id);
        // A pending creation comes second. The service rejects it, and what refers to it is withdrawn with it.
        if (existing != null && (existing.attachedAt() >= 0 || sequenceNumber < 0)) {
            throw new ProtocolException("channel /" + store.id() + "/" + id + " already exists");
        }
        Channel channel = load(store, id, AttachSnapshot.read(content.object("snapshot")), sequenceNumber);
        events.tell(new ContainerEvent.ChannelAttached(store.id(), id, channel.attributes().type(), false));
    }

    /* An unreadable channel is added as well, and quarantined, so that operations can refer to it. */
    private Channel load(DataStore store, String id, SummaryNode.Tree tree, int sequenceNumber) {
        ChannelAttributes attributes = NO_ATTRIBUTES;
        SharedObject<?, ?> object = null;
        LazyChannelType<?> deferred = null;
        ProtocolException unreadable = null;
        try {
            attributes = attributes(store, id, tree);
            ChannelType<?> type = types.find(attributes.type());
            if (lazy && type instanceof LazyChannelType<?> waiting && waiting.canWait(tree)) {
                deferred = waiting;
            } else if (type != null) {
                object = load(type, id, tree);
            }
        } catch (ProtocolException e) {
            unreadable = e;
            if (types.find(attributes.type()) instanceof TreeChannelType<?> trees) {
                object = (SharedObject<?, ?>) trees.unreadable(id, ids, e.getMessage());
            }
        }
        Channel channel = new Channel(neighbours, store.id(), id, attributes, object, tree, sequenceNumber);
        if (deferred != null) {
            channel.loadLater(deferred);
        }
        add(store, channel);
        if (unreadable != null) {
            channel.quarantine(sequenceNumber, unreadable);
        }
        return channel;
    }

    /** Loads the DDS of a channel. */
    SharedObject<?, ?> load(ChannelType<?> type, String id, SummaryNode.Tree tree) throws ProtocolException {
        return ids.load(type, id, replica, tree);
    }

    private ChannelAttributes attributes(DataStore store, String id, SummaryNode.Tree tree) throws ProtocolException {
        String text = tree.text(".attributes");
        if (text == null || !text.equals(lastAttributesText)) {
            text = tree.requireText(".attributes", "channel /" + store.id() + "/" + id);
            lastAttributes = ChannelAttributes.read(JsonCasts.object(JsonValue.parse(text), ".attributes"));
            lastAttributesText = text;
        }
        return lastAttributes;
    }
}
