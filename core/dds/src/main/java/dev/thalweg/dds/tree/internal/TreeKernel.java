package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.RepeatedContent;
import dev.thalweg.dds.internal.RepeatingKernel;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a tree.
 *
 * <p>Fluid rebases changes over each other. This class gets the same results without that: {@link Timeline} shows the
 * view in which an operation was written, {@link ChangeReader} turns it into a {@link Change} without positions, and
 * {@link Forest} applies that to whatever state there is. An own edit is encoded and then read like anybody's, so this
 * client shows what the others will see.
 */
public final class TreeKernel
        implements
        IndependentKernel<ChannelOperation, TreeEvent>,
        UndoKernel<TreeEvent>,
        RepeatingKernel,
        RemovingKernel,
        PlacingKernel,
        Describer.Source,
        DeletingKernel.Source,
        EarlierView.Source {
    /** What the kernel needs of its channel. */
    public interface Host {
        /** Returns whether other clients can see the channel. */
        boolean attached();

        /** Returns the reference sequence number of a new operation. */
        int reference();

        /** Submits an operation. */
        void submit(ChannelOperation operation);

        /** Makes edits as the application does. */
        void edit(Listener<Editor> edits);

        /** Lets the container call {@link TreeKernel#close}. */
        void submitHeld();

        /** Called when the open commit could not be submitted, and has been taken back. */
        void refused(ChannelOperation operation);

        /** Called before something other than an edit changes what this client shows. */
        void changing();

        /** Called after a message or a resubmission has. */
        void received();

        /** Called after a rollback has. */
        void rolledBack();

        /** Called for a commit of another client, while the tree shows that client's view with the commit. */
        void applied(Commit commit, String clientId);

        /** Returns the restores of the channel. */
        Restores restores();

        /** Returns why the present edit is made. */
        EditContext context();

        /** Returns whether the present edit is no step of undo. */
        boolean offStack();

        /** Returns the {@link Marks} that all its edits get. */
        JsonObject marks();

        /** Returns the public form of a node. */
        TreeNode wrap(Node node);
    }

    private static final String NO_IDS = "a tree needs the ID compressor, which ChannelTypes.withoutIdCompressor omits";

    private final Forest forest = new Forest();
    /** The changes of what this client shows. */
    public final TreeJournal journal = new TreeJournal(this, forest);
    private final Revisions revisions;
    final Timeline timeline;
    final Retention retention;
    private final Repetition repetition;
    final Contents contents;
    final Duplicates duplicates;
    final CommitCodec codec;
    final PendingCommits pending;
    final InitialContent initial;
    final Summaries summaries = new Summaries();
    final Reinsertions reinsertions;
    private final OwnEdits edits = new OwnEdits(this);
    private @Nullable Host host;
    /* Null until the application asks. */
    private @Nullable PendingNodes pendingNodes;
    private @Nullable Runnable pendingListener;
    /* Whether the forest shows this client's view of the whole trunk. */
    private boolean settled;
    /* What learns the effects of the next commit of another client. */
    private @Nullable Effects receiving;

    /**
     * Creates an empty tree.
     *
     * @throws IllegalArgumentException if the program has no ID compressor
     */
    public TreeKernel(DocumentIds ids) {
        FinalSpace space = ids.space();
        if (space == null) {
            throw new IllegalArgumentException(NO_IDS);
        }
        revisions = new Revisions(ids, space);
        timeline = new Timeline(forest, revisions);
        retention = new Retention(timeline);
        repetition = new Repetition(timeline);
        contents = new Contents(forest, revisions);
        duplicates = new Duplicates(timeline, retention);
        reinsertions = new Reinsertions(forest, duplicates);
        codec = new CommitCodec(timeline, repetition);
        pending = new PendingCommits(this, timeline, repetition, codec);
        initial = new InitialContent(timeline, contents, duplicates);
    }

    /**
     * Loads a tree.
     *
     * @throws ProtocolException if its schema or its trees are invalid or of an unknown version
     */
    public static TreeKernel load(SummaryNode.Tree summary, DocumentIds ids) throws ProtocolException {
        if (ids.space() == null) {
            throw new ProtocolException(NO_IDS);
        }
        return Summaries.load(summary, ids);
    }

    /** Returns a tree that throws an exception with a message when it is read or edited. */
    public static TreeKernel unreadable(DocumentIds ids, String message) {
        TreeKernel kernel = new TreeKernel(ids);
        kernel.summaries.setUnreadable(message);
        return kernel;
    }

    /** Sets the channel. */
    public void connect(Host channel) {
        host = channel;
    }

    /** Makes the nodes show this client's view. Must be called before they are read. */
    public void settle() {
        if (!settled && edits.editor == null) {
            if (!summaries.readable) {
                throw new IllegalStateException(summaries.unread);
            }
            // While a grouped batch is processed, the view ends before it, as new operations will claim.
            int reference = host().attached() ? host().reference() : Commit.TRUNK - 1;
            timeline.showOwn(reference);
            settled = timeline.after(reference) == timeline.end();
        }
        if (edits.editor == null) {
            initial.show();
        }
    }

    /** Called when the forest is about to show another view than this client's. */
    void unsettle() {
        settled = false;
    }

    /** Sets what the tree shows while it is not initialized, and stores with its first edit. */
    public void initializeOnWrite(TreeSchema schema, TreeContent root) {
        if (summaries.readable) {
            initial.declare(schema, root);
            settle();
        }
    }

    /** Returns whether the nodes and the schema are those of {@link #initializeOnWrite}, and not stored. */
    public boolean showsInitial() {
        settle();
        return timeline.initial != null;
    }

    /** Returns about how many commits {@link #settle} has to revert or apply. */
    public int concurrent() {
        return settled ? 0 : timeline.concurrent();
    }

    /** Returns how many commits have been applied so far to change the view. */
    public int applications() {
        return timeline.applications;
    }

    /** Makes the nodes show all sequenced commits, without the pending ones. */
    void showTrunk() {
        edits.finish();
        settled = false;
        timeline.showTrunk(timeline.end());
    }

    /** Runs a task for which the nodes show all sequenced commits, also in the middle of a batch. It must not edit. */
    public void readSequenced(Runnable reader) {
        showTrunk();
        settled = true;
        try {
            reader.run();
        } finally {
            settled = false;
        }
    }

    /** Returns the stored schema. */
    public TreeSchema schema() {
        settle();
        return forest.schema.schema();
    }

    /** Returns the root, or null. */
    public @Nullable Node root() {
        settle();
        return forest.root.node;
    }

    /** Returns whether a node is a part of the tree. */
    public TreeNode.Status status(Node node) {
        settle();
        return forest.status(node);
    }

    /** Returns what the pending commits have changed in this client's view. */
    public PendingNodes pendingNodes() {
        settle();
        if (pendingNodes == null) {
            pendingNodes = new PendingNodes(timeline, edits);
        }
        return pendingNodes;
    }

    /**
     * Sets what is called when a commit is about to be acknowledged or withdrawn, if {@link #pendingNodes} has been called. It must
     * not use the tree.
     */
    public void onPendingEnd(Runnable listener) {
        pendingListener = listener;
    }

    private void pendingEnds() {
        if (pendingNodes != null && pendingListener != null) {
            pendingListener.run();
        }
    }

    /** Returns a new UUID. */
    public String newIdentifier() {
        return contents.newIdentifier();
    }

    /** Keeps what is needed to undo a commit. */
    public void retain(Commit commit) {
        commit.firstOrder = commit.firstOrder == 0 ? commit.revision.order : commit.firstOrder;
        if (commit != edits.open) {
            Inverse.of(commit);
        }
        retention.retained.add(commit);
    }

    /** Takes back {@link #retain}. */
    public void release(Commit commit) {
        retention.retained.remove(commit);
    }

    @Override
    public Reconciled<TreeEvent> reconcile() {
        if (!duplicates.due || timeline.pending.isEmpty()) {
            return new Reconciled<>(false, List::of);
        }
        duplicates.due = false;
        host().changing();
        showTrunk();
        boolean changed = new Counterparts(timeline, duplicates, host().restores()).apply();
        changed |= new Parents(this, timeline.pending).leaveOut();
        if (changed) {
            pending.early.clear();
            pending.encodeAll(false);
            timeline.pending.forEach(Inverse::renew);
        }
        host().received();
        return new Reconciled<>(changed, List::of);
    }

    /** Returns whether a container checks the new commits. Without one, the last move wins, as in Fluid. */
    boolean followsParents() {
        return repetition.listener != null && !host().marks().has(Marks.REPEATED);
    }

    /** Returns whether a transaction is running. */
    public boolean editing() {
        return edits.editor != null && edits.editor.running();
    }

    /** Makes edits. Returns the submitted commit, or null if they change nothing or are a part of a transaction. */
    public @Nullable Commit edit(Listener<Editor> task) {
        return edits.edit(task);
    }

    /** Returns whether the next edit can be made with {@link #join}. */
    public boolean mayJoin() {
        return !edits.createsNext && !showsInitial();
    }

    /** Returns whether a commit waits for {@link #close}. */
    public boolean isOpen() {
        return edits.open != null;
    }

    /** Adds edits of the data to the open commit. Returns that if they are its first ones. */
    public @Nullable Commit join(Listener<Editor> task) {
        return edits.join(task);
    }

    /** Submits the open commit. */
    public void close() {
        edits.close();
    }

    /**
     * Makes several edits of a tree that take effect together or not at all. Unlike a transaction, they can share their commit with
     * others, so they must not run code of the application that adds constraints.
     */
    public static void asOneEdit(SharedObject<?, ?> tree, Runnable edits) {
        ((TreeKernel) Objects.requireNonNull(ChannelDriver.positional(tree))).host().edit(editor -> edits.run());
    }

    /**
     * Sets whether the next edit creates an object or an empty array only to hold content. That goes to the node of the same
     * type that another client has created there first.
     */
    public void createNext(boolean creates) {
        edits.createsNext = creates;
    }

    @Override
    public ChannelOperation read(JsonValue contents) throws ProtocolException {
        JsonObject json = JsonCasts.object(contents, "the operation of a tree");
        TreeSummary.requireVersion(json, "the operation of a tree");
        return new TreeOperation(json, null);
    }

    @Override
    public ChannelOperation restore(JsonValue contents, int reference) throws ProtocolException {
        JsonObject json = JsonCasts.object(contents, "the operation of a tree");
        pending.lazy.finish();
        host().changing();
        if (!CommitCodec.STALE_VERSION.equals(json.get("version"))) {
            TreeSummary.requireVersion(json, "the operation of a tree");
            if (repetition.anyStale()) {
                repetition.hide();
                settled = false;
            }
        }
        settle();
        Commit commit;
        try {
            commit = codec.decode(json, reference, true);
            if (followsParents()) {
                Parents.noteOriginsOfLast(timeline, commit);
            }
        } finally {
            revisions.withAdopted = false;
            settled &= !repetition.keep();
        }
        TreeOperation operation = new TreeOperation(json, commit);
        commit.operation = operation;
        commit.readYields(json);
        // A later undo from the store needs what its user has seen.
        Inverse.of(commit);
        if (operation.has("refreshers")) {
            duplicates.restored();
        }
        edits.made(commit);
        pending.add(commit);
        host().received();
        return operation;
    }

    @Override
    public List<TreeEvent> detached(ChannelOperation operation) {
        edits.submitting = null;
        initial.sequenced();
        timeline.acknowledge(0);
        timeline.trim();
        return List.of();
    }

    /** Allocates the ids of an operation. It has already been applied. */
    @Override
    public List<TreeEvent> local(ChannelOperation operation) {
        edits.submitting = null;
        // While a grouped batch is processed, an edit can be concurrent to a schema change that has arrived already.
        Commit commit = commitOf(operation);
        timeline.findConflicts(commit, timeline.end());
        timeline.pendingDropped |= commit.droppedAt != Commit.NEVER;
        settled &= !repetition.keep();
        revisions.ids.allocate();
        return List.of();
    }

    @Override
    public List<TreeEvent> sequenced(ChannelOperation operation, OperationContext context, boolean own) {
        pending.early.clear();
        Commit commit = own ? commitOf(operation) : null;
        boolean known = commit != null && !commit.stale && commit.sentAs == null;
        if (!pending.lazy.isEmpty() && !known && (own || ((TreeOperation) operation).has("schema"))) {
            pending.lazy.finish();
        }
        pending.lazy.finishBefore(context.minimumSequenceNumber());
        if (commit != null && commit.undoable != null) {
            commit.undoable.sequenced(context.sequenceNumber());
        }
        if (own) {
            pendingEnds();
        }
        if (known) {
            Commit first = timeline.pending.peekFirst();
            PendingOperations.requireDue(first == null ? null : first.operation, operation);
            timeline.acknowledge(context.sequenceNumber());
        } else {
            host().changing();
            receive(commit != null && commit.sentAs != null ? commit.sentAs : operation.toJson(), context, commit);
        }
        initial.sequenced();
        timeline.minimum = Math.max(timeline.minimum, context.minimumSequenceNumber());
        timeline.trim();
        if (!known || retention.due()) {
            host().received();
        }
        return List.of();
    }

    @Override
    public List<TreeEvent> rollback(ChannelOperation operation) {
        pendingEnds();
        Commit last = timeline.pending.peekLast();
        PendingOperations.requireDue(last == null ? null : last.operation, operation);
        host().changing();
        timeline.pending.getLast().rollBack();
        timeline.rollback();
        host().rolledBack();
        return List.of();
    }

    @Override
    public boolean prepareResubmission(Predicate<JsonValue> more) {
        int reference = host().reference();
        tidy();
        return pending.prepare(reference, more);
    }

    @Override
    public ChannelOperation resubmit(ChannelOperation operation) {
        Commit commit = commitOf(operation);
        if (commit == timeline.pending.peekFirst()) {
            pending.rewrite();
        }
        revisions.ids.allocate();
        return Objects.requireNonNull(commit.operation);
    }

    @Override
    public boolean encodesLazily() {
        return !pending.lazy.isEmpty();
    }

    @Override
    public Withdrawal<ChannelOperation, TreeEvent> withdrawal() {
        pendingEnds();
        host().changing();
        settled = false;
        pending.early.clear();
        pending.lazy.clear();
        timeline.pending.forEach(commit -> duplicates.due |= commit.undoesSequenced() || !commit.origins.isEmpty());
        return new TreeWithdrawal(this, timeline, repetition);
    }

    @Override
    public boolean isIndependent(ChannelOperation operation) {
        host().changing();
        showTrunk();
        return encodesLazily() && commitOf(operation).reference >= timeline.lastRemote
                && IndependentCommits.isIndependent(timeline, commitOf(operation));
    }

    @Override
    public List<TreeEvent> dropOldest(ChannelOperation operation) {
        pendingEnds();
        showTrunk();
        IndependentCommits.dropOldest(timeline);
        pending.lazy.renew();
        host().received();
        return List.of();
    }

    @Override
    public void keepCancelledEdits(Runnable cancelled) {
        repetition.listener = cancelled;
    }

    @Override
    public void setBatch(ChannelOperation operation, int batch) {
        commitOf(operation).batch = batch;
    }

    @Override
    public boolean mustRepeat(ChannelOperation operation) {
        return commitOf(operation).repeats;
    }

    @Override
    public @Nullable String takeRefusal(ChannelOperation operation) {
        String refusal = commitOf(operation).refusal;
        commitOf(operation).refusal = null;
        return refusal;
    }

    @Override
    public void sentAs(ChannelOperation operation, JsonValue contents) {
        commitOf(operation).sentAs = contents;
    }

    @Override
    public SummaryNode.Tree summarize() {
        edits.finish();
        if (edits.editor != null) {
            throw new IllegalStateException("a tree cannot be summarized during a transaction");
        }
        settled = false;
        return new TreeSummary(timeline).write(retention);
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        return new EarlierTree(this, timeline, sequenceNumber);
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        describe(List.of(new Effects.Of(operation, effects)));
    }

    @Override
    public void describe(List<Effects.Of> operations) {
        showTrunk();
        CommitEffects.ofPending(this, operations, !duplicates.due);
    }

    @Override
    public void receiving(ChannelOperation operation, Effects effects) {
        receiving = effects;
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        settle();
        return CommitEffects.targets(this, commitOf(operation));
    }

    @Override
    public void addIdentifiers(Set<String> identifiers) {
        duplicates.addIdentifiers(summaries.readable ? root() : null, identifiers);
    }

    @Override
    public void addIdentifiers(ChannelOperation operation, Set<String> identifiers) {
        for (Step step : commitOf(operation).steps()) {
            duplicates.addIdentifiers(step.target == null ? null : step.node, identifiers);
        }
    }

    @Override
    public List<EditPlace> places(ChannelOperation operation) {
        edits.finish();
        return TreePlaces.of(this, (TreeOperation) operation);
    }

    @Override
    public @Nullable Runnable again(List<EditPlace> places) {
        return new RepeatedEdits(this).of(places);
    }

    @Override
    public DeletingKernel deletions() {
        return new Removals(this, timeline);
    }

    @Override
    public @Nullable String prepareSummary(int minimumSequenceNumber) {
        edits.finish();
        settled = false;
        pending.lazy.finishBefore(minimumSequenceNumber);
        timeline.minimum = Math.max(timeline.minimum, minimumSequenceNumber);
        return summaries.obstacle(timeline);
    }

    @Override
    public boolean forgetEdits(int minimum) {
        return summaries.forgetsCommits(timeline, minimum);
    }

    @Override
    public RepeatedContent watchRepetitions() {
        RepeatedTrees trees = new RepeatedTrees(this);
        forest.reading = trees;
        return trees;
    }

    @Override
    public void restart() {
        summaries.unreadUntil = 0;
        settled = false;
        timeline.restart();
    }

    @Override
    public Describer describe(SharedObject<?, ?> object, ChangeSink sink) {
        return new TreeChanges(this, forest, host()::wrap, object, sink);
    }

    @Override
    public JsonValue snapshot() {
        Node root = summaries.readable && !showsInitial() ? root() : null;
        return root == null ? JsonNull.NULL : Contents.toJson(root);
    }

    @Override
    public JsonValue typedSnapshot() {
        Node root = summaries.readable && !showsInitial() ? root() : null;
        return root == null ? JsonNull.NULL : Contents.toTypedJson(root);
    }

    @Override
    public void check() {
        Node root = summaries.readable ? root() : null;
        if (root != null) {
            root.check();
        }
    }

    /** Frees what is no longer needed, from time to time. Must not be called while a message is processed. */
    public void tidy() {
        if (retention.due() && edits.editor == null) {
            settle();
            if (settled) {
                timeline.trim();
                pending.early.clear();
                retention.sweep();
                duplicates.sweep();
            }
        }
    }

    static Commit commitOf(ChannelOperation operation) {
        return Objects.requireNonNull(((TreeOperation) operation).commit);
    }

    /* `own` is the pending commit for which the operation was sent, or null. */
    private void receive(JsonValue operation, OperationContext context, @Nullable Commit own) {
        settled = false;
        try {
            TreeOperation received = (TreeOperation) read(operation);
            JsonObject json = received.json;
            int reference = context.referenceSequenceNumber();
            Session author = revisions.session(json.string("originatorId"));
            if (author == revisions.local() && own == null) {
                throw new ProtocolException("another client uses the session " + author.uuid);
            }
            if (reference < summaries.unreadUntil) {
                throw Fault.UNSUPPORTED.exception(summaries.unread);
            }
            TreeSchema previous = null;
            // The author's view can have an upgrade that was dropped.
            if (!timeline.pending.isEmpty() && received.has("schema")) {
                showTrunk();
                previous = forest.schema.schema();
            }
            timeline.show(author, reference);
            boolean local = own != null && repetition.identify(own, json, author, reference);
            forest.expiredOrder = timeline.after(context.minimumSequenceNumber());
            forest.adopting = own == null && initial.uninitialized() ? initial : null;
            Commit commit = codec.decode(json, reference, false);
            commit.local = local;
            if (receiving != null && receiving.isLate()) {
                Parents.noteOriginsOfLast(timeline, commit);
            }
            if (own == null) {
                host().applied(commit, context.clientId());
                duplicates.received(commit);
            }
            timeline.receive(commit, context.sequenceNumber());
            if (receiving != null) {
                CommitEffects.ofReceived(this, commit, receiving);
            }
            repetition.keep(previous);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } finally {
            forest.adopting = null;
            receiving = null;
        }
    }

    Host host() {
        return Objects.requireNonNull(host);
    }
}
