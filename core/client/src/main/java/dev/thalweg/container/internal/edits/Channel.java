package dev.thalweg.container.internal.edits;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.format.DeepContents;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.Roster;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.PostponingHost;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.RepeatingKernel;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.UserHost;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel of a data store. If this program knows the channel's type, it contains the DDS, otherwise the unread
 * summary tree, which is written to the next summary again. A {@linkplain #loadLater deferred} DDS is loaded from that tree
 * by the first call that needs it.
 */
public final class Channel implements ChannelHost, PostponingHost, JoiningHost, UserHost, PendingOp.Owner {
    /** A restored operation that another client has sent in another form, and the batch that had it. */
    private record Sent(PendingOp.Edit edit, PendingBatch batch) {}

    /** An operation that is about to be resubmitted, and its envelope. */
    private record Prepared(JsonValue contents, String text) {}

    /** Whether it is the placeholder of an initial object that the document lacks, see {@link InitialObjects}. */
    public boolean missing;
    /** The recent edits of other clients, see {@code ReceivedEdits}. */
    public @Nullable EditTimes edits;
    /** Whether an undo or a redo may be among its pending edits. */
    public boolean undoing;
    /** The latest sequence number at which a search has found no handle in its sequenced state, or 0. */
    public int withoutHandlesAt;
    private final ChannelNeighbours neighbours;

    private String dataStoreId;
    private final String id;
    private final ChannelAttributes attributes;
    private @Nullable SharedObject<?, ?> object;
    /* The type of the DDS until that is loaded. */
    private @Nullable LazyChannelType<?> deferred;
    private final SummaryNode.@Nullable Tree unread;
    private @Nullable String prefix;
    private @Nullable RepeatingKernel repeating;
    private @Nullable ArrayDeque<Sent> sent;
    private @Nullable ArrayDeque<Prepared> prepared;
    private @Nullable ProtocolException quarantine;
    private boolean withStore;
    /* The operations of a batch have one sequence number, so `changedAt` misses those that follow the creation. */
    private boolean operated;
    private int attachedAt;
    private int changedAt;
    private int remoteAt;
    private int pending;
    private @Nullable JsonValue checked;
    private String checkedText = "";
    /* The marks of the edit that is being resubmitted or restored, or null for a new one. */
    private @Nullable EditMarks kept;

    /**
     * Creates a channel and binds its DDS.
     *
     * @param object     the DDS, or null if its type is unknown
     * @param unread     the tree from the summary or attach message, or null for a channel that was created here
     * @param attachedAt the sequence number at which it was added to the document, or -1 if other clients cannot see it
     *                   yet
     */
    public Channel(ChannelNeighbours neighbours, String dataStoreId, String id, ChannelAttributes attributes,
            @Nullable SharedObject<?, ?> object, SummaryNode.@Nullable Tree unread, int attachedAt) {
        this.neighbours = neighbours;
        this.dataStoreId = dataStoreId;
        this.id = id;
        this.attributes = attributes;
        this.unread = unread;
        this.attachedAt = attachedAt;
        this.changedAt = attachedAt;
        this.remoteAt = attachedAt;
        bind(object);
    }

    /** Makes a channel without a DDS load one from its tree when that is first needed. */
    void loadLater(LazyChannelType<?> type) {
        deferred = type;
    }

    /** Returns whether the DDS has yet to be loaded. Nothing has used or changed it then. */
    public boolean isDeferred() {
        return deferred != null;
    }

    /* A quarantine causes no event, because the summary was unreadable before there were listeners. */
    private void load() {
        LazyChannelType<?> type = deferred;
        if (type != null && unread != null) {
            try {
                bind(neighbours.stores.load(type, id, unread));
            } catch (ProtocolException e) {
                quarantine = e;
            }
            deferred = null;
            neighbours.stores.loaded(this);
        }
    }

    private void bind(@Nullable SharedObject<?, ?> structure) {
        object = structure;
        if (object != null) {
            ChannelDriver.of(object).bind(this);
        }
        PositionalKernel positional = ChannelDriver.positional(object);
        repeating = positional instanceof RepeatingKernel kernel ? kernel : null;
        if (repeating != null) {
            repeating.keepCancelledEdits(neighbours.submissions::withhold);
        } else if (positional != null) {
            positional.onHiddenInsertion(neighbours.submissions::hold);
        }
    }

    /** Makes a placeholder the channel that another one has been so far. */
    void takePlaceOf(Channel added) {
        missing = false;
        dataStoreId = added.dataStoreId;
        prefix = null;
        attachedAt(added.attachedAt);
        remoteAt = added.remoteAt;
    }

    public Container container() {
        return neighbours.state.container;
    }

    public String id() {
        return id;
    }

    public String dataStoreId() {
        return dataStoreId;
    }

    /** Returns the path that handles use. */
    public String path() {
        return "/" + dataStoreId + "/" + id;
    }

    public ChannelAttributes attributes() {
        return attributes;
    }

    public @Nullable SharedObject<?, ?> object() {
        load();
        return object;
    }

    public int pendingCount() {
        return pending;
    }

    /** Returns why the channel is quarantined, or null if it is not. */
    public @Nullable String quarantine() {
        load();
        return quarantine == null ? null : quarantine.getMessage();
    }

    /** Returns whether the channel is quarantined because of data that no correct program writes. */
    public boolean damaged() {
        load();
        return quarantine != null && Fault.of(quarantine) == Fault.MALFORMED;
    }

    /** Returns the sequence number of the last message that changed the channel. */
    public int changedAt() {
        return changedAt;
    }

    /**
     * Returns the sequence number at which the channel was added to the document, or -1 if other clients cannot see it
     * yet.
     */
    public int attachedAt() {
        return attachedAt;
    }

    /** Returns whether it has changed since it was loaded or added to the document. */
    public boolean hasChanged() {
        return operated || changedAt > Math.max(attachedAt, 0);
    }

    /** Returns whether this program lacks its data structure. */
    public boolean isUnknown() {
        return object == null && deferred == null && quarantine == null;
    }

    /** Returns the sequence number of the last operation of another client, or of the state that was loaded. */
    public int remoteAt() {
        return remoteAt;
    }

    /** Returns the tree from which the channel was loaded, or null if it was created here. */
    public SummaryNode.@Nullable Tree unread() {
        return unread;
    }

    /** Marks the channel as a part of a new data store. It has no attach operation of its own. */
    public void attachWithStore() {
        withStore = true;
    }

    boolean withStore() {
        return withStore;
    }

    /** Sets the sequence number at which the channel was added to the document. */
    void attachedAt(int sequenceNumber) {
        attachedAt = sequenceNumber;
        changedAt = Math.max(changedAt, sequenceNumber);
    }

    /** Applies another client's operation. */
    public void process(JsonValue contents, OperationContext context) {
        load();
        changedAt = context.sequenceNumber();
        remoteAt = changedAt;
        operated = true;
        Sent own = sent == null ? null : sent.pollFirst();
        if (own == null || repeating == null) {
            neighbours.watcher.receiving(this);
            apply(contents, context, null);
            neighbours.watcher.received(this);
        } else {
            repeating.sentAs(own.edit().operation(), contents);
            neighbours.submissions.acknowledge(own.edit(), own.batch(), context);
        }
    }

    /** Returns whether the DDS can recognize its restored operations in another form, see {@link #expect}. */
    public boolean recognizes() {
        return repeating != null && quarantine == null;
    }

    /** Returns its kernel if its operations can destroy the edits of others, otherwise null. */
    public @Nullable RemovingKernel removing() {
        return quarantine() == null ? ChannelDriver.removing(object) : null;
    }

    /** See {@link Submissions#descriptions}. */
    public @Nullable EditDescriptions descriptions() {
        return neighbours.submissions.descriptions;
    }

    /** Returns the channels to which the handles in a value lead, directly or through others. */
    public List<Channel> behindHandles(JsonValue value) {
        return neighbours.handles.behindHandles(value);
    }

    /** Returns whether its container shows no handle that leads to a path, see {@code DeletedWork.isDetached}. */
    public boolean lacksHandleTo(String path) {
        Channel other = neighbours.stores.resolve(path);
        return other == null || neighbours.handles.isDetached(other);
    }

    /** See {@link RepeatingKernel#encodesLazily}. */
    public boolean encodesLazily() {
        return repeating != null && repeating.encodesLazily();
    }

    /** Makes the next operation of another client acknowledge a restored one, which is in no pending batch. */
    public void expect(PendingOp.Edit edit, PendingBatch batch) {
        if (sent == null) {
            sent = new ArrayDeque<>();
        }
        sent.add(new Sent(edit, batch));
    }

    /** Returns whether an acknowledged operation has had no effect, and must be resubmitted. */
    boolean mustRepeat(PendingOp.Edit edit) {
        return repeating != null && repeating.mustRepeat(edit.operation());
    }

    /** Applies this client's oldest pending operation, which has been sequenced. */
    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        changedAt = context.sequenceNumber();
        if (operation instanceof PendingOp.Edit edit) {
            operated = true;
            pending--;
            apply(JsonNull.NULL, context, edit.operation());
            pending += mustRepeat(edit) ? 1 : 0;
            JsonValue renamed = neighbours.comments.sentFor(edit);
            if (renamed != null) {
                apply(renamed, context, null);
            }
        }
    }

    /** Encodes pending operations for their resubmission until none is left, or returns false when {@code more} does. */
    public boolean prepareResubmission(BooleanSupplier more) {
        if (repeating == null || pending == 0 || quarantine != null) {
            return true;
        }
        ArrayDeque<Prepared> texts = prepared == null ? new ArrayDeque<>() : prepared;
        prepared = texts;
        try {
            return repeating.prepareResubmission(contents -> {
                texts.add(new Prepared(contents, envelope(contents)));
                return more.getAsBoolean();
            });
        } catch (RuntimeException e) {
            // The resubmission fails in the same way, and reports it.
            return true;
        }
    }

    /** Frees what {@link #prepareResubmission} has kept and the resubmission has not used. */
    public void forgetPrepared() {
        prepared = null;
    }

    /** Resubmits a pending operation. Operations of a quarantined channel are dropped. */
    @Override
    public void resubmit(PendingOp operation) {
        if (operation instanceof PendingOp.Edit edit) {
            PendingOp renamed = quarantine == null ? neighbours.comments.rename(edit, user()) : null;
            if (renamed != null) {
                neighbours.submissions.submit(renamed);
                return;
            }
            pending--;
            if (object != null && quarantine == null) {
                PositionalKernel kernel = ChannelDriver.positional(object);
                if (kernel != null) {
                    kernel.keepHiddenEdits();
                }
                resubmit(object, edit);
            }
        }
    }

    /** Removes the newest pending operation. */
    @Override
    public void rollback(PendingOp operation) {
        if (operation instanceof PendingOp.Edit edit) {
            pending--;
            if (quarantine == null) {
                // A listener that throws must neither end the rollback nor hide the exception that has caused it.
                notifyObject(structure -> ChannelDriver.of(structure).rollback(edit.operation()));
            }
        }
    }

    /** Called for each pending operation that is withdrawn. */
    public void withdrawn() {
        pending--;
    }

    /** Closes the channel because its creation was rolled back. */
    void creationRolledBack() {
        quarantine = new ProtocolException("its creation was rolled back");
        close(quarantine.getMessage());
    }

    /** Stops applying operations to the channel. The rest of the document is not affected. */
    void quarantine(int sequenceNumber, ProtocolException cause) {
        if (quarantine == null) {
            quarantine = cause;
            String reason = cause.getMessage();
            close(reason);
            if (neighbours.state.interceptor != null) {
                neighbours.state.interceptor.quarantined(cause.in(path()));
            }
            neighbours.events.tell(new ContainerEvent.ChannelQuarantined(dataStoreId, id, sequenceNumber, reason));
        }
    }

    /** Closes the DDS. */
    void close(String reason) {
        notifyObject(known -> ChannelDriver.of(known).close(reason));
    }

    void attaching() {
        notifyObject(SharedObject::attaching);
    }

    void connectionChanged(boolean connected, @Nullable String clientId) {
        if (quarantine == null) {
            notifyObject(known -> known.connectionChanged(connected, clientId));
        }
    }

    void memberLeft(String clientId, int sequenceNumber) {
        if (isUnknown() && UnknownChannels.mayChangeAtLeave(this, clientId)) {
            changedAt = sequenceNumber;
        } else if (quarantine == null) {
            notifyObject(known -> known.memberLeft(clientId, sequenceNumber));
        }
    }

    @Override
    public void submit(JsonValue contents, ChannelOperation operation) {
        int undoes = ChannelDriver.currentEdit(Objects.requireNonNull(object)).takeUndoes();
        // The other data structures with undos write their own marks.
        JsonValue marked = undoes > 0 && operation.repeatable(false) && contents instanceof JsonObject json
                ? json.with(EditContext.UNDOES, JsonValue.of(undoes)) : contents;
        EditMarks marks = kept != null ? kept
                : new EditMarks(neighbours.watcher.marks(this, operation, ChannelDriver.marks(object)));
        kept = null;
        PendingOp.Edit edit = new PendingOp.Edit(this, operation, envelope(marked), undoes, false, marks);
        if (marks.id.isEmpty()) {
            EditIds ids = neighbours.submissions.ids;
            marks.id = ids.next();
            marks.secret = ids.secret != null && ids.secret.test(edit);
        }
        add(edit);
    }

    private void add(PendingOp.Edit edit) {
        undoing = undoing && pending > 0 || edit.undoes() > 0 || edit.marks().value.has(Marks.AGAIN);
        if (pending++ == 0) {
            neighbours.watcher.edited(this);
        }
        if (repeating != null) {
            repeating.setBatch(edit.operation(), neighbours.submissions.batchNumber());
        }
        neighbours.submissions.submit(edit);
    }

    @Override
    public @Nullable String documentId() {
        return neighbours.state.attachState() == AttachState.ATTACHED ? neighbours.state.documentId() : null;
    }

    @Override
    public @Nullable String key() {
        for (Map.Entry<String, SharedObject<?, ?>> initial : neighbours.initial.known().entrySet()) {
            if (initial.getValue().equals(object)) {
                return initial.getKey();
            }
        }
        return null;
    }

    @Override
    public boolean attached() {
        return neighbours.state.attached();
    }

    @Override
    public boolean offStack() {
        return neighbours.state.offStack;
    }

    @Override
    public boolean writable() {
        return quarantine == null && !missing && neighbours.state.writable();
    }

    @Override
    public void requireWritable() {
        neighbours.state.requireWritable();
        if (neighbours.state.draft && object instanceof Coordinating) {
            throw new IllegalStateException("a draft cannot edit channel " + ChannelDriver.name(object)
                    + ", whose operations need a connection");
        }
        if (quarantine != null || missing) {
            throw new IllegalStateException("channel " + (object == null ? path() : ChannelDriver.name(object))
                    + " does not accept edits: " + (missing ? "it has not been added to the document" : quarantine));
        }
    }

    @Override
    public void requireWritable(JsonValue contents) {
        requireWritable();
        submitHeld();
        kept = null;
        String text = envelope(contents);
        neighbours.submissions.requireFits(text);
        // The same contents are submitted next, so the encoded text is kept.
        checked = contents;
        checkedText = text;
    }

    @Override
    public int reference() {
        return neighbours.submissions.reference();
    }

    @Override
    public @Nullable String clientId() {
        return neighbours.connection.clientId();
    }

    @Override
    public JsonObject user() {
        return neighbours.connection.user;
    }

    @Override
    public boolean mayEdit() {
        return neighbours.initial.canEdit(Objects.requireNonNullElse(key(), ""));
    }

    @Override
    public Roster roster() {
        return neighbours.quorum;
    }

    @Override
    public void afterMessage(Runnable work) {
        neighbours.tasks.afterMessage(() -> {
            if (quarantine == null) {
                work.run();
            }
        });
    }

    @Override
    public void afterMessages(Runnable work) {
        neighbours.deltas.runs.postpone(() -> notifyObject(known -> work.run()));
    }

    @Override
    public boolean mayHoldBack() {
        return attached() && writable() && neighbours.submissions.mayHoldBack();
    }

    @Override
    public void holdBack(BooleanSupplier submit) {
        neighbours.submissions.holdBack(submit);
    }

    @Override
    public void submitHeld() {
        neighbours.submissions.submitHeld();
    }

    @Override
    public void changed() {
        changedAt = neighbours.deltas.sequenceNumber();
    }

    @Override
    public Subscription holdMessages() {
        Subscription hold = neighbours.deltas.hold();
        boolean[] released = {false};
        return () -> {
            if (!released[0]) {
                released[0] = true;
                // Bursts and compositions that overlap would hold the messages for as long as the user types.
                neighbours.submissions.sendTyping();
                neighbours.submissions.afterEdit(hold::cancel);
            }
        };
    }

    @Override
    public void notifyOfEdit(Runnable listeners) {
        neighbours.submissions.notifyOfEdit(listeners);
    }

    private void notifyObject(Listener<SharedObject<?, ?>> action) {
        if (object != null) {
            try {
                action.on(object);
            } catch (Throwable e) {
                neighbours.events.failed(e);
            }
        }
    }

    /**
     * Returns the DDS of a channel.
     *
     * @param what the name of the channel in error messages
     * @throws IllegalArgumentException if the channel is null or of another type
     */
    @SuppressWarnings("unchecked")
    public static <C extends SharedObject<?, ?>> C typed(@Nullable Channel channel, String what, ChannelType<C> type) {
        if (channel == null) {
            throw new IllegalArgumentException("there is no " + what);
        }
        SharedObject<?, ?> object = channel.object();
        if (object == null && channel.quarantine() != null
                && channel.attributes().type().equals(type.attributes().type())) {
            throw new IllegalArgumentException(what + " cannot be read: " + channel.quarantine());
        }
        if (object == null || !channel.attributes().type().equals(type.attributes().type())) {
            throw new IllegalArgumentException(what + " is of type " + channel.attributes().type() + ", not "
                    + type.attributes().type() + channel.whyUnreadable());
        }
        return (C) object;
    }

    /** Returns the end of an error message that says why this program cannot read the channel. It is empty if it can. */
    public String whyUnreadable() {
        load();
        return quarantine != null ? ": " + quarantine
                : isUnknown() ? UnknownChannels.HINT : "";
    }

    private void apply(JsonValue contents, OperationContext context, @Nullable ChannelOperation own) {
        if (isUnknown()) {
            neighbours.watcher.skipping(this, contents, context);
        }
        if (object == null || quarantine != null) {
            return;
        }
        try {
            DeepContents.require(contents, object);
            if (own == null) {
                neighbours.watcher.applying(this, object, contents, context);
            }
            ChannelDriver.of(object).process(contents, context, own);
            neighbours.watcher.applied(this, object);
        } catch (ProtocolException e) {
            quarantine(context.sequenceNumber(), e);
        } catch (Throwable e) {
            neighbours.events.failed(e);
        }
    }

    private void resubmit(SharedObject<?, ?> structure, PendingOp.Edit edit) {
        try {
            UndoKernel<?> kernel = ChannelDriver.undoKernel(structure);
            if (repeating != null && repeating.encodesLazily()) {
                add(new PendingOp.Edit(this, repeating.resubmit(edit.operation()), edit.knownText(), edit.undoes(),
                        true, edit.marks()));
            } else {
                int undoes = kernel == null ? edit.undoes() : kernel.undoes(edit.operation(), edit.undoes());
                kept = edit.marks();
                ChannelDriver.currentEdit(structure).undoing(undoes,
                        () -> ChannelDriver.of(structure).resubmit(edit.operation()));
            }
            String refusal = kernel == null ? null : kernel.takeRefusal(edit.operation());
            if (refusal != null) {
                neighbours.submissions.refuse(UnsentEdits.of(edit, ReturnReasons.of(refusal, "reasonMisfit", null)));
            }
        } catch (RuntimeException e) {
            quarantine(neighbours.deltas.sequenceNumber(),
                    new ProtocolException("an edit cannot be resubmitted: " + e));
        } finally {
            kept = null;
        }
    }

    /** Returns the JSON in which an operation of the DDS is sent. */
    public String envelope(JsonValue contents) {
        if (contents == checked) {
            checked = null;
            return checkedText;
        }
        if (prepared != null && !prepared.isEmpty() && prepared.getFirst().contents() == contents) {
            return prepared.removeFirst().text();
        }
        return prefix() + contents.toJson() + "},\"type\":\"op\"}}}";
    }

    /** Gives the contents that are submitted next the marks of their stored envelope, or else that envelope itself. */
    public void reuse(JsonValue contents, StoredOperation stored) {
        String text = stored.text;
        kept = stored.marks();
        if (kept.late() != null) {
            neighbours.watcher.restoredLate();
        }
        if (kept.value.size() == 0 && text.startsWith(prefix())) {
            checked = contents;
            checkedText = text;
        }
    }

    private String prefix() {
        if (prefix == null) {
            prefix = "{\"type\":\"component\",\"contents\":{\"address\":" + quoted(dataStoreId)
                    + ",\"contents\":{\"content\":{\"address\":" + quoted(id) + ",\"contents\":";
        }
        return prefix;
    }

    private static String quoted(String text) {
        return new JsonString(text).toJson();
    }
}
