package dev.thalweg.dds.tree;

import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.dds.internal.Undoable;
import dev.thalweg.dds.tree.internal.Commit;
import dev.thalweg.dds.tree.internal.Editor;
import dev.thalweg.dds.tree.internal.IdentifierIndex;
import dev.thalweg.dds.tree.internal.Node;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative tree of objects, maps, arrays and leaves, with a schema that is stored in the document. Edits apply
 * optimistically. They refer to nodes and not to paths, so an edit reaches its node wherever other clients move it.
 *
 * <p>{@link #initialize} a new tree once, then read and edit it from its {@link #root}. Every edit is checked against
 * the stored schema. Edits throw an {@link IllegalStateException} if the channel does not accept them. Reads do so
 * as well if the tree is quarantined because its summary is invalid or has an unknown version.
 *
 * <p>Compatible with Fluid's SharedTree.
 *
 * <p>An edit takes time in proportion to the depth of its node, times the logarithm of the lengths of the arrays on the
 * way. A concurrent operation also takes time for the commits that its sender had not seen and for the receiver's
 * pending ones, once for a series of operations of one sender. A summary takes time for the whole tree and for the
 * commits after the minimum sequence number.
 *
 * <p>Removed nodes and their empty places in arrays are freed some time after the minimum sequence number has passed
 * the last commit that uses them, unless an older commit of this client can still be undone.
 */
public final class SharedTree extends SharedObject<ChannelOperation, TreeEvent> {
    /** The channel type. It needs a container with an ID compressor. */
    public static final ChannelType<SharedTree> TYPE = new Type();

    final TreeKernel kernel;
    private final TreeEvents events;
    private final JoinedEdits joined = new JoinedEdits(this);
    private @Nullable IdentifierIndex index;

    private SharedTree(String id, TreeKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
        events = new TreeEvents(this);
        kernel.connect(new Host());
    }

    @Override
    public ChannelType<SharedTree> type() {
        return TYPE;
    }

    /** Returns the stored schema. It is the same object until the schema changes. */
    public TreeSchema schema() {
        return kernel.schema();
    }

    /** Returns whether some client has initialized the tree, or it shows the content of {@link #initializeOnWrite}. */
    public boolean initialized() {
        return !schema().nodes().isEmpty() || schema().root().kind() != FieldSchema.Kind.FORBIDDEN;
    }

    /** Returns the root, or null if the tree is not initialized or its optional root is empty. */
    public @Nullable TreeNode root() {
        return wrapOrNull(kernel.root());
    }

    /**
     * Sets the first schema and content. If several clients do so concurrently, the first one wins. The others keep
     * the edits that they have made meanwhile if their content was the same, apart from generated identifiers, and
     * otherwise lose them. It is best done before the document is attached.
     *
     * @param root null if the root is optional and empty
     * @throws IllegalStateException    if the tree is initialized, or during a transaction
     * @throws IllegalArgumentException if the content violates the schema
     */
    public void initialize(TreeSchema schema, @Nullable TreeContent root) {
        if (initialized() && !kernel.showsInitial()) {
            throw new IllegalStateException("tree " + ChannelDriver.name(this) + " is already initialized");
        }
        editAlone(editor -> editor.initialize(schema, root));
    }

    /**
     * Lets this client see a schema and a content for as long as the document has none for the tree, also without the right
     * to write. The first edit stores them, unless {@link #initialize} stores others. Of clients that declare the same
     * content, only the first stores it, and all keep their edits. Only the first call has an effect.
     *
     * <p>Rules see the first edit as a change of this content. If that edit is rejected, its author's other pending
     * edits of the tree are returned with it.
     *
     * @throws IllegalArgumentException if the tree is not initialized, and the content violates the schema
     */
    public void initializeOnWrite(TreeSchema schema, TreeContent root) {
        kernel.initializeOnWrite(schema, root);
    }

    /**
     * Replaces the schema by one that allows more. Does nothing if they are equal. An upgrade and the concurrent edits
     * of other clients exclude each other: what is sequenced later has no effect, and its author's client makes it again.
     * If that is impossible, because two upgrades contradict each other, it is reported as an unsent edit.
     *
     * @throws IllegalArgumentException if the stored schema allows something that the new one does not
     * @throws IllegalStateException    if the tree is not initialized, or during a transaction
     */
    public void upgradeSchema(TreeSchema schema) {
        if (!initialized()) {
            throw new IllegalStateException("tree " + ChannelDriver.name(this) + " is not initialized");
        }
        editAlone(editor -> editor.upgrade(schema));
    }

    /**
     * Replaces the root.
     *
     * @param root null to clear an optional root
     * @throws IllegalArgumentException if the content violates the schema
     */
    public void setRoot(@Nullable TreeContent root) {
        edit(editor -> editor.setRoot(root));
    }

    /**
     * Makes several edits as one commit, which other clients apply and which is undone as a whole. If {@code edits}
     * throws, its edits are reverted and nothing is sent. Transactions can be nested. In a transaction of the container,
     * consecutive edits are one commit anyway, and this method keeps its edits apart from them.
     */
    public void transaction(Runnable edits) {
        transaction(List.of(), edits);
    }

    /**
     * Makes a {@linkplain #transaction(Runnable) transaction} that has no effect on any client if a concurrent edit
     * that is sequenced before it removes one of some nodes.
     *
     * @param required the nodes, which must be in the document now
     */
    public void transaction(List<TreeNode> required, Runnable edits) {
        Subscription hold = holdMessages();
        try {
            editAlone(editor -> {
                required.forEach(node -> editor.require(own(node)));
                edits.run();
            });
        } finally {
            hold.cancel();
        }
    }

    /**
     * Starts to record this client's edits for undo and redo, on a stack that is separate from that of the document.
     * Unlike the undo of a document, its undo overwrites the later values of other users, as Fluid's does.
     *
     * @param limit the number of edits that can be undone, at least 1
     */
    public TreeHistory history(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit must be at least 1, was " + limit);
        }
        return new TreeHistory(this, limit);
    }

    /** Returns a new UUID, like those that identifier fields get by default. */
    public String newIdentifier() {
        return kernel.newIdentifier();
    }

    /** {@inheritDoc} Notifies listeners of the messages that were applied before. Not API. */
    @Override
    protected void closed(String reason) {
        events.afterMessages();
    }

    TreeNode wrap(Node node) {
        TreeNode wrapper = node.wrapper;
        if (wrapper == null) {
            wrapper = new TreeNode(this, node);
            node.wrapper = wrapper;
        }
        return wrapper;
    }

    @Nullable
    TreeNode wrapOrNull(@Nullable Node node) {
        return node == null ? null : wrap(node);
    }

    Node own(TreeNode node) {
        if (node.tree() != this) {
            throw new IllegalArgumentException("the node of type " + node.type() + " belongs to another tree");
        }
        return node.current();
    }

    IdentifierIndex index() {
        if (index == null) {
            index = new IdentifierIndex(kernel);
        }
        return index;
    }

    Subscription counted(Subscription subscription) {
        return events.counted(subscription);
    }

    void edit(Listener<Editor> edits) {
        commit(edits, true, TreeCommit.Kind.EDIT, null, () -> {});
    }

    /* A transaction can get constraints at any time, which must not drop the edits before it. */
    private void editAlone(Listener<Editor> edits) {
        commit(edits, false, TreeCommit.Kind.EDIT, null, () -> {});
    }

    void revert(Commit commit, TreeCommit.Kind kind, Runnable done) {
        Undoable undoable = commit.undoable;
        CurrentEdit edit = ChannelDriver.currentEdit(this);
        edit.undoing(undoable == null ? 0 : undoable.start(),
                () -> commit(editor -> editor.revert(commit, edit), false, kind, undoable, done));
    }

    void announce(List<TreeEvent> changes) {
        tell(changes);
    }

    boolean subscribed() {
        return hasListeners();
    }

    private void commit(Listener<Editor> edits, boolean joins, TreeCommit.Kind kind, @Nullable Undoable reverted,
            Runnable done) {
        if (kernel.editing()) {
            kernel.edit(edits);
            return;
        }
        events.beforeEdit();
        Commit commit = joins ? joined.edit(edits) : kernel.edit(edits);
        done.run();
        TreeCommit made = commit == null || !commit.revertible() || !hasListeners() ? null
                : new TreeCommit(this, commit, kind);
        if (made != null && reverted != null) {
            made.undoable().reverts(reverted);
        }
        events.afterEdit(made);
    }

    private final class Host implements TreeKernel.Host {
        @Override
        public boolean attached() {
            return SharedTree.this.attached();
        }

        @Override
        public int reference() {
            return SharedTree.this.reference();
        }

        @Override
        public void submit(ChannelOperation operation) {
            SharedTree.this.submit(operation);
        }

        @Override
        public void edit(Listener<Editor> edits) {
            SharedTree.this.edit(edits);
        }

        @Override
        public void submitHeld() {
            if (ChannelDriver.host(SharedTree.this) instanceof JoiningHost host) {
                host.submitHeld();
            }
        }

        @Override
        public void refused(ChannelOperation operation) {
            ChannelDriver.dropped(SharedTree.this, operation);
            rolledBack();
        }

        @Override
        public void changing() {
            events.watch();
        }

        @Override
        public void received() {
            if (events.schedule()) {
                afterMessage(events::afterMessage);
            }
        }

        @Override
        public void rolledBack() {
            events.afterEdit(null);
        }

        @Override
        public void applied(Commit commit, String clientId) {
            Restores restores = ChannelDriver.restores(SharedTree.this);
            Restore restore = restores.by(clientId);
            if (restore != null && commit.revertible()) {
                TreeCommit recorded = new TreeCommit(SharedTree.this, commit, TreeCommit.Kind.EDIT);
                restores.record(recorded, clientId);
                recorded.announced();
            }
            restores.received(clientId, commit.undoable);
        }

        @Override
        public Restores restores() {
            return ChannelDriver.restores(SharedTree.this);
        }

        @Override
        public EditContext context() {
            return ChannelDriver.currentEdit(SharedTree.this).context();
        }

        @Override
        public boolean offStack() {
            ChannelHost host = ChannelDriver.host(SharedTree.this);
            return host != null && host.offStack();
        }

        @Override
        public JsonObject marks() {
            return ChannelDriver.marks(SharedTree.this);
        }

        @Override
        public TreeNode wrap(Node node) {
            return SharedTree.this.wrap(node);
        }
    }

    private static final class Type implements TreeChannelType<SharedTree> {
        @Override
        public ChannelAttributes attributes() {
            return ChannelAttributes.of("https://graph.microsoft.com/types/tree", "0.0.0");
        }

        @Override
        public SharedTree create(String id, String replica) {
            return create(id, DocumentIds.alone(replica));
        }

        @Override
        public SharedTree create(String id, DocumentIds ids) {
            return new SharedTree(id, new TreeKernel(ids));
        }

        @Override
        public SharedTree load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException {
            return load(id, summary, DocumentIds.alone(replica));
        }

        @Override
        public SharedTree load(String id, SummaryNode.Tree summary, DocumentIds ids) throws ProtocolException {
            return new SharedTree(id, TreeKernel.load(summary, ids));
        }

        @Override
        public @Nullable SharedTree unreadable(String id, DocumentIds ids, String reason) {
            return ids.space() == null ? null
                    : new SharedTree(id, TreeKernel.unreadable(ids, "tree " + id + " cannot be read: " + reason));
        }
    }
}
