package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the edits of one commit. Each one is checked and applied at once, so that the next one sees it. In the end they
 * are taken back, and their net effect becomes the commit.
 */
public final class Editor {
    /* The commit that the edits undo or redo, or null. */
    private @Nullable Commit reverted;
    /* See Commit.yields. */
    private boolean yields;
    /** The nodes that stand for the content of the next edit, or null to build them. */
    @Nullable
    Node reused;
    /** Whether the commit initializes the tree. */
    boolean initializes;
    /** How often edits have thrown and were taken back. */
    int failures;
    private final Forest forest;
    private final Contents contents;
    private final Duplicates duplicates;
    final Revision revision;
    final Log log = new Log();
    final Change draft = new Change();
    /* The schemas before and after the draft, if the commit changes the schema. */
    private @Nullable StoredSchema before;
    private @Nullable StoredSchema after;
    private int edits;
    private int depth;

    Editor(Forest forest, Contents contents, Duplicates duplicates, Revision revision) {
        this.forest = forest;
        this.contents = contents;
        this.duplicates = duplicates;
        this.revision = revision;
    }

    /** Sets the first schema and root. */
    public void initialize(TreeSchema schema, @Nullable TreeContent root) {
        requireAlone("a tree cannot be initialized");
        if (schema.root().kind() == FieldSchema.Kind.FORBIDDEN) {
            throw new IllegalArgumentException("the schema allows no root");
        }
        // The root field is empty at first, so it can only become required afterwards.
        boolean optional = schema.root().kind() == FieldSchema.Kind.OPTIONAL;
        if (root == null && !optional) {
            throw new IllegalArgumentException("the root is required");
        }
        before = StoredSchema.of(optional ? schema
                : new TreeSchema(new FieldSchema(FieldSchema.Kind.OPTIONAL, schema.root().types()), schema.nodes()));
        after = optional ? null : StoredSchema.of(schema);
        initializes = true;
        forest.apply(Change.of(before), false, log);
        if (root != null) {
            setRoot(root);
        }
    }

    /** Applies the schema that follows the root of {@link #initialize}, which otherwise only the commit does. */
    void showFinalSchema() {
        if (after != null) {
            forest.apply(Change.of(after), false, log);
        }
    }

    /** Replaces the schema by one that allows more. */
    public void upgrade(TreeSchema schema) {
        requireAlone("the schema cannot be upgraded");
        TreeSchema stored = forest.schema.schema();
        String missing = SchemaRules.missing(schema, stored);
        if (missing != null) {
            throw new IllegalArgumentException("the new schema does not allow " + missing);
        }
        if (SchemaRules.missing(stored, schema) != null) {
            before = StoredSchema.of(schema);
        }
    }

    /**
     * Replaces the schema by one that may allow less. The content must fit it. Rules refuse such an edit, so only the link
     * of a row makes it.
     */
    public void replaceSchema(TreeSchema schema) {
        requireAlone("the schema cannot be replaced");
        if (!schema.equals(forest.schema.schema())) {
            before = StoredSchema.of(schema);
        }
    }

    /** Replaces or clears the root. */
    public void setRoot(@Nullable TreeContent content) {
        if (forest.schema.schema().root().kind() == FieldSchema.Kind.FORBIDDEN) {
            throw new IllegalStateException("the tree is not initialized");
        }
        set(forest.top, Forest.ROOT_KEY, content);
    }

    /** Replaces or clears the child under a key. */
    public void set(Node owner, String key, @Nullable TreeContent content) {
        owner.requireKeys();
        requireInDocument(owner);
        List<String> allowed;
        if (forest.schemaOf(owner.type()) instanceof NodeSchema.MapNode map) {
            allowed = map.types();
        } else {
            FieldSchema field = forest.fieldOf(owner, key);
            if (field == null || field.kind() == FieldSchema.Kind.FORBIDDEN) {
                throw new IllegalArgumentException(owner.type() + " has no field \"" + key + "\"");
            }
            if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
                throw new IllegalArgumentException(Contents.where(owner.type(), key) + " cannot change");
            }
            if (content == null && field.kind() == FieldSchema.Kind.REQUIRED) {
                throw new IllegalArgumentException(Contents.where(owner.type(), key) + " is required");
            }
            if (content == null && owner.child(key) == null) {
                // As in Fluid, only a map's removal is sent in this case, and wins over a concurrent value.
                return;
            }
            allowed = field.types();
        }
        Node node = content == null || reused != null ? reused : contents.build(content, allowed, owner.type(), key);
        Slot slot = owner.slot(key);
        if (node != null) {
            Depth.require(owner, node);
            build(node, slot, revision.fresh());
        }
        edits++;
        apply(new Step(Step.SET, node, slot, revision.fresh()));
    }

    /** Inserts new elements, and adds their nodes to a list. */
    public void insert(Node array, int index, List<? extends TreeContent> elements, List<Node> inserted) {
        Cell anchor = anchor(array, index);
        List<String> allowed = elementTypes(array);
        for (TreeContent element : elements) {
            Node node = contents.build(element, allowed, array.type(), null);
            Depth.require(array, node);
            inserted.add(node);
        }
        edits++;
        for (Node node : inserted) {
            Name name = revision.fresh();
            anchor = create(Change.NewCell.of(array, anchor, name));
            build(node, anchor, name);
            apply(new Step(Step.PLACE, node, anchor, name));
        }
    }

    /** Removes a range of elements. */
    public void remove(Node array, int start, int end) {
        edits++;
        for (Node node : range(array, start, end)) {
            apply(new Step(Step.DETACH, node, null, revision.fresh()));
        }
    }

    /** Moves a range of elements. */
    public void move(Node array, int index, Node source, int start, int end) {
        Cell anchor = anchor(array, index);
        List<Node> nodes = range(source, start, end);
        if (source != array) {
            List<String> allowed = elementTypes(array);
            for (Node node : nodes) {
                Contents.allow(node.type(), allowed, array.type(), null);
                if (node.contains(array)) {
                    throw new IllegalArgumentException("a node of type " + node.type() + " cannot move into itself");
                }
                Depth.require(array, node);
            }
        }
        edits++;
        // The ids of the move and of its cells are two ranges, so that each end is one mark.
        int first = revision.maxId + 1;
        for (int i = 0; i < nodes.size(); i++) {
            anchor = create(Change.NewCell.of(array, anchor, revision.name(first + nodes.size() + i)));
            apply(new Step(Step.PLACE, nodes.get(i), anchor, revision.name(first + i)));
        }
    }

    /** Adds the constraint that a node is in the document. */
    public void require(Node node) {
        requireInDocument(node);
        draft.require(node);
    }

    /** Undoes a commit. */
    public void revert(Commit commit, CurrentEdit edit) {
        reverted = commit;
        yields = edit.context().yields();
        requireAlone("an edit cannot be undone");
        List<Inverse> steps = commit.droppedAt == Commit.NEVER ? Inverse.of(commit) : List.of();
        if (yields) {
            int all = steps.size();
            steps = keepingOthers(commit, steps);
            if (steps.size() < all) {
                edit.yielded();
            }
        }
        List<Node> returning = new ArrayList<>();
        for (Inverse inverse : steps) {
            if (inverse.node() != null && inverse.place() != null && !forest.inDocument(inverse.node())) {
                returning.add(inverse.node());
            }
        }
        Set<Node> endangered = boundForRemoved(steps);
        for (boolean again = true; again;) {
            back(0, 0, 0, 0, 0);
            for (Inverse inverse : steps) {
                Place place = inverse.place();
                Node array = place instanceof Cell ? duplicates.mergedInto(place.owner) : null;
                if (array != null) {
                    place = create(Change.NewCell.of(array,
                            array.size() == 0 ? null : array.cells().filled(array.size() - 1), revision.fresh()));
                } else if (place instanceof Cell cell && cell.name != null) {
                    Change.NewCell created = duplicates.beforeCopies(inverse.node(), cell, cell.name, revision);
                    place = created == null ? cell : create(created);
                } else if (place instanceof Slot slot) {
                    place = current(slot);
                }
                int kind = place == null ? Step.DETACH : place instanceof Cell ? Step.PLACE : Step.SET;
                Node node = inverse.node();
                if (node != null && place instanceof Slot && !node.exists()) {
                    build(node, place, revision.fresh());
                }
                apply(new Step(kind, place == null && node != null ? duplicates.current(node) : node, place,
                        revision.fresh()));
            }
            // The old place of a node may have been moved into the node since. The node stays where it is then.
            // So does one that has a copy, also if its place is removed.
            List<Inverse> possible = new ArrayList<>();
            Set<Node> doubled = duplicates.among(returning);
            for (Inverse inverse : steps) {
                Node parent = inverse.node() == null ? null : inverse.node().above();
                if (parent == null || inverse.node() == null
                        || !inverse.node().contains(parent) && !doubled.contains(inverse.node())
                                && (inverse.place() == null || duplicates.current(inverse.node()) == inverse.node())) {
                    possible.add(inverse);
                }
            }
            for (Node node : doubled) {
                if (node.place instanceof Cell) {
                    apply(new Step(Step.DETACH, node, null, revision.fresh()));
                }
            }
            // The same undo may have brought back the destination.
            List<Node> hidden = new ArrayList<>(endangered);
            hidden.removeIf(forest::inDocument);
            if (!hidden.isEmpty()) {
                hidden.forEach(endangered::remove);
                keepInPlace(hidden, possible);
                edit.yielded();
            }
            again = !hidden.isEmpty() || possible.size() < steps.size();
            steps = possible;
        }
    }

    /* Returns the nodes of the document that would move into an array which is removed. */
    private Set<Node> boundForRemoved(List<Inverse> steps) {
        Set<Node> nodes = new HashSet<>();
        for (Inverse inverse : steps) {
            if (inverse.node() != null && inverse.place() instanceof Cell cell && !forest.inDocument(cell.owner)
                    && forest.inDocument(inverse.node())) {
                nodes.add(inverse.node());
            }
        }
        return nodes;
    }

    /* Takes back all steps, and leaves out those that move some nodes or remove what contains them. */
    private void keepInPlace(List<Node> nodes, List<Inverse> steps) {
        back(0, 0, 0, 0, 0);
        Set<@Nullable Node> staying = new HashSet<>(nodes);
        Set<@Nullable Node> around = new HashSet<>();
        for (Node node : nodes) {
            Node above = node.above();
            while (above != null && around.add(above)) {
                above = above.above();
            }
        }
        steps.removeIf(step -> staying.contains(step.node()) || step.place() == null && around.contains(step.node()));
    }

    /*
     * Leaves out the slots that have another value by now, and the moved elements that have another parent. The other slots get
     * what the commit has really replaced. The redo of a creation fills the blank fields of the object that another client has
     * created since.
     */
    private List<Inverse> keepingOthers(Commit commit, List<Inverse> steps) {
        Map<@Nullable Place, Step> writes = new LinkedHashMap<>();
        commit.steps().forEach(step -> writes.put(step.target, step));
        Set<@Nullable Node> taken = takenAway(commit, steps);
        List<Inverse> kept = new ArrayList<>();
        for (Inverse inverse : steps) {
            Step write = writes.get(inverse.place());
            if (write == null || !(inverse.place() instanceof Slot slot)) {
                if (inverse.place() == null || !taken.contains(inverse.node())) {
                    kept.add(inverse);
                }
            } else if (duplicates.overwrites.isUnchanged(current(slot).node, write.node, commit)) {
                kept.add(commit.compacted != null ? inverse : inverse.reallyReplaced(write));
            } else if (write.node == null && commit.creates) {
                Change fields = new Change();
                var _ = new Creations(duplicates, duplicates.merged).merge(inverse.node(), current(slot).node,
                        fields, revision, true);
                fields.steps.forEach(step -> kept.add(new Inverse(step.node, step.target)));
            }
        }
        return kept;
    }

    /* Returns the elements that a commit has moved, and that have been removed or given another parent since. */
    private Set<@Nullable Node> takenAway(Commit commit, List<Inverse> steps) {
        Set<@Nullable Node> returning = new HashSet<>();
        Set<@Nullable Node> removed = new HashSet<>();
        for (Inverse inverse : steps) {
            (inverse.place() == null ? removed : returning).add(inverse.node());
            if (inverse.place() instanceof Slot slot) {
                removed.add(slot.node);
            }
        }
        Set<@Nullable Node> taken = new HashSet<>();
        for (Step step : commit.steps()) {
            Node node = step.node;
            if (node == null || step.target == null || !step.moves() || step.removedAs != null) {
                continue;
            }
            Node top = node.climb(null, false);
            Node parent = node.above();
            boolean stayed = (parent == step.target.owner || parent == duplicates.current(step.target.owner))
                    && (top == forest.top || returning.contains(top));
            // One that the undo would otherwise remove is moved back all the same.
            for (; top == forest.top && parent != null && !stayed; parent = parent.above()) {
                stayed = removed.contains(parent);
            }
            if (!stayed) {
                taken.add(node);
            }
        }
        return taken;
    }

    private Slot current(Slot slot) {
        return slot.owner == forest.top ? slot : duplicates.current(slot.owner).slot(slot.key);
    }

    /** Runs edits, and takes them back if they throw. */
    void run(Listener<Editor> body) {
        int logged = log.size;
        int builds = draft.builds.size();
        int cells = draft.cells.size();
        int steps = draft.steps.size();
        int required = draft.required.size();
        boolean done = false;
        depth++;
        try {
            body.on(this);
            done = true;
        } finally {
            depth--;
            if (!done) {
                failures++;
                back(logged, builds, cells, steps, required);
            }
        }
    }

    /** Returns whether {@link #run} is in progress. */
    boolean running() {
        return depth > 0;
    }

    /** Returns whether no edit has changed the data so far. */
    boolean isEmpty() {
        return draft.steps.isEmpty();
    }

    /** Ends the edits, and gives them to a commit. */
    void finish(Commit commit) {
        commit.changes = finish();
        commit.reverts = reverted;
        commit.yields = yields;
        commit.creates = reverted != null && reverted.creates;
    }

    /** Takes the edits back and returns their net effect. */
    List<Change> finish() {
        forest.revert(log, 0);
        if (edits > 1) {
            keepLastSteps();
        }
        if (before == null) {
            return draft.steps.isEmpty() ? List.of() : List.of(draft);
        }
        List<Change> changes = new ArrayList<>();
        changes.add(Change.of(before));
        if (!draft.steps.isEmpty()) {
            changes.add(draft);
        }
        if (after != null) {
            changes.add(Change.of(after));
        }
        return changes;
    }

    /* A step names where its node ends or what its slot holds, so the last one for each says everything. */
    private void keepLastSteps() {
        Map<@Nullable Object, Step> last = new LinkedHashMap<>();
        for (Step step : draft.steps) {
            last.put(step.subject(), step);
        }
        draft.steps.clear();
        draft.steps.addAll(last.values());
    }

    private void back(int logged, int builds, int cells, int steps, int required) {
        forest.revert(log, logged);
        truncate(draft.builds, builds);
        truncate(draft.cells, cells);
        truncate(draft.steps, steps);
        truncate(draft.required, required);
    }

    private static void truncate(List<?> list, int size) {
        while (list.size() > size) {
            list.remove(list.size() - 1);
        }
    }

    private void apply(Step step) {
        draft.steps.add(step);
        forest.apply(step, log);
    }

    private void build(Node node, Place place, Name name) {
        node.place = place;
        name.built = node;
        draft.builds.add(name);
        forest.build(name, log);
    }

    private Cell create(Change.NewCell created) {
        draft.cells.add(created);
        forest.create(created, log);
        return created.cell();
    }

    private List<String> elementTypes(Node array) {
        return forest.schemaOf(array.type()) instanceof NodeSchema.ArrayNode schema ? schema.types() : List.of();
    }

    private @Nullable Cell anchor(Node array, int index) {
        Cells cells = array.cells();
        requireInDocument(array);
        if (index < 0 || index > cells.size()) {
            throw new IndexOutOfBoundsException("the index must be from 0 to " + cells.size() + ", was " + index);
        }
        return index == 0 ? null : cells.filled(index - 1);
    }

    private List<Node> range(Node array, int start, int end) {
        int size = array.cells().size();
        requireInDocument(array);
        if (start < 0 || end < start || end > size) {
            throw new IndexOutOfBoundsException(
                    "the range from " + start + " to " + end + " is not in an array of size " + size);
        }
        List<Node> nodes = new ArrayList<>(end - start);
        for (int i = start; i < end; i++) {
            nodes.add(array.element(i));
        }
        return nodes;
    }

    private void requireInDocument(Node node) {
        if (!forest.inDocument(node)) {
            throw new IllegalStateException("the node of type " + node.type() + " is not in the document");
        }
    }

    private void requireAlone(String what) {
        if (depth > 1) {
            throw new IllegalStateException(what + " during a transaction");
        }
    }
}
