package dev.thalweg.rules.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.internal.EditedTree;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Parent;
import dev.thalweg.text.internal.CellKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What one batch has done to a document. */
public final class BatchChanges {
    /** What has happened in the data structure of a part itself, as opposed to those behind its handles. */
    record Written(String name, SharedObject<?, ?> object, Findings found) {}

    /**
     * The author must be permitted to edit a part, or else its alternative.
     *
     * @param part empty if it is unknown
     * @param text the sequence of a string, if the part is needed only for edits of that; these may be suggestions
     */
    record Need(String part, @Nullable String alternative, @Nullable Sequence text) {}

    /**
     * Where a change was made.
     *
     * @param identity the same object for all places of the structure
     * @param path     begins in the structure
     * @param tree     its nodes, if it is a tree whose changes are listed without repetitions
     */
    public record Source(SharedObject<?, ?> object, Object identity, List<String> path, @Nullable EditedTree tree) {}

    /** The nodes of a part that is a tree, and the places in it of the handles whose structures have changed. */
    static final class Tree {
        EditedTree edited;
        private final Set<Object> handles = new LinkedHashSet<>(0);
        private @Nullable List<EditedTree.Pair> pairs;

        private Tree(EditedTree edited) {
            this.edited = edited;
        }

        List<EditedTree.Pair> pairs() {
            pairs = pairs == null ? edited.pairs(handles) : pairs;
            return pairs;
        }
    }

    /* No editor writes a longer key, and it could carry data past a rule that limits sizes. */
    private static final int MAX_HIDDEN_KEY = 1000;

    final List<Written> written = new ArrayList<>(1);
    /** By part. */
    final Map<String, Tree> trees = new LinkedHashMap<>(2);
    /** See {@link Source#tree}. */
    final Map<Structure, EditedTree> nodes = new LinkedHashMap<>(0);
    /** Whether the batch has an operation other than an allocation of ids. */
    boolean edits;
    /** Whether only the {@linkplain Findings#outermost outermost} changes of trees are added. */
    boolean withoutRepetitions;
    private final List<Change> changes = new ArrayList<>(1);
    private final Set<Need> needs = new LinkedHashSet<>(2);
    private @Nullable Reason refusal;
    private boolean expired;

    BatchChanges() {}

    /** Returns the changes. Their values can be read until the replica applies another message. */
    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** Returns where one of these changes was made. */
    public Source source(Change change) {
        Located own = (Located) change;
        return new Source(own.structure.object, own.local, own.local.path(), nodes.get(own.structure));
    }

    /** Returns some of these changes without the {@link CellKey} of text, which a rule would take for a format. */
    List<Change> forRules(List<Change> some) {
        List<Change> shown = new ArrayList<>(some.size());
        for (Change change : some) {
            Located own = (Located) change;
            // Apart from text, only rows and columns have a position, and their values are numbers.
            shown.add(own.position() < 0 ? own : new Located(own.structure, own.location, own.local, true));
        }
        return Collections.unmodifiableList(shown);
    }

    private static @Nullable JsonValue withoutCellKey(@Nullable JsonValue value) {
        if (!(value instanceof JsonObject text && text.get("properties") instanceof JsonObject properties)) {
            return value;
        }
        String key = CellKey.in(properties);
        if (key.isEmpty() || key.length() > MAX_HIDDEN_KEY) {
            return value;
        }
        JsonObject.Builder others = JsonObject.builder();
        for (int i = 0; i < properties.size(); i++) {
            if (!properties.name(i).equals(CellKey.NAME)) {
                others.put(properties.name(i), properties.value(i));
            }
        }
        return text.with("properties", others.build());
    }

    /**
     * Returns what the author needs but may not edit. The author needs the parts with an operation, even if it has had
     * no effect, and those of the structures whose handles were stored. For an interval that belongs to a part of its
     * own, either that part or those of its string suffice.
     */
    List<Need> unmet(Predicate<String> permitted) {
        List<Need> unmet = new ArrayList<>(0);
        for (Need need : needs) {
            if ((need.part.isEmpty() || !permitted.test(need.part))
                    && (need.alternative == null || !permitted.test(need.alternative))) {
                unmet.add(need);
            }
        }
        return unmet;
    }

    /**
     * Returns why the effect of the batch cannot be described completely, or null if it can. Where rules or limited
     * tokens apply, it must be rejected then.
     */
    public @Nullable Reason refusal() {
        return refusal;
    }

    void refuse(Reason reason) {
        if (refusal == null) {
            refusal = reason;
        }
    }

    /** Notes that the author must be permitted to edit a part, or else its alternative. */
    void require(String part, @Nullable String alternative) {
        needs.add(new Need(part, alternative, null));
    }

    /** Notes that the author must be permitted to edit a part, unless the edits of a string in it are suggestions. */
    void requireForText(String part, Sequence text) {
        needs.add(new Need(part, null, text));
    }

    /** Adds a change of a structure at one of its places. */
    void add(Structure structure, HandleIndex.Location location, Findings.Local change) {
        changes.add(new Located(structure, location, change, false));
        HandleIndex.Holder holder = location.holder();
        if (holder != null && holder.part() instanceof Structure part) {
            EditedTree unchanged = trees.containsKey(location.part()) ? null : part.editedTree();
            if (unchanged != null) {
                tree(location.part(), unchanged);
            }
            Tree tree = trees.get(location.part());
            if (tree != null) {
                tree.handles.add(holder.place());
            }
        }
    }

    /** Sets what has happened to the nodes of a part. */
    void tree(String part, EditedTree edited) {
        trees.computeIfAbsent(part, _ -> new Tree(edited)).edited = edited;
    }

    /** Returns the data structure of one of these changes if it is the part itself, or null if it is behind a handle. */
    @Nullable
    SharedObject<?, ?> partOf(Change change) {
        Located located = (Located) change;
        return located.location.holder() == null && located.location.path().isEmpty() ? located.structure.object : null;
    }

    /** Throws an {@link IllegalStateException} if values can no longer be computed. */
    void requireCurrent(Object what) {
        if (expired) {
            throw new IllegalStateException("the values of " + what + " must be read before the rule returns");
        }
    }

    /** Ends the time in which values can be computed. */
    void expire() {
        expired = true;
    }

    private final class Located implements Change {
        private final Structure structure;
        private final HandleIndex.Location location;
        private final Findings.Local local;
        private final boolean hidesCellKey;
        private ChangeSink.@Nullable Value before;
        private ChangeSink.@Nullable Value after;

        Located(Structure structure, HandleIndex.Location location, Findings.Local local, boolean hidesCellKey) {
            this.structure = structure;
            this.location = location;
            this.local = local;
            this.hidesCellKey = hidesCellKey;
        }

        @Override
        public String part() {
            return location.part();
        }

        @Override
        public List<String> path() {
            return Collections.unmodifiableList(HandleIndex.join(location.path(), local.path()));
        }

        @Override
        public Handle structure() {
            return structure.handle;
        }

        @Override
        public List<String> identifiers() {
            return Collections.unmodifiableList(HandleIndex.join(location.identifiers(), local.identifiers()));
        }

        @Override
        public @Nullable Parent oldParent() {
            return local.move() == null ? null : parent(local.move().from());
        }

        @Override
        public @Nullable Parent newParent() {
            return local.move() == null ? null : parent(local.move().to());
        }

        private Parent parent(ChangeSink.Position at) {
            List<String> identifiers = HandleIndex.join(location.identifiers(), at.identifiers());
            return new Parent(HandleIndex.join(location.path(), at.path()),
                    identifiers.isEmpty() ? null : identifiers.get(identifiers.size() - 1));
        }

        @Override
        public boolean listsContent() {
            return location.fresh();
        }

        @Override
        public Kind kind() {
            return local.kind();
        }

        @Override
        public int position() {
            return local.position();
        }

        @Override
        public @Nullable JsonValue before() {
            before = before == null ? compute(local.before()) : before;
            return before.get();
        }

        @Override
        public @Nullable JsonValue after() {
            after = after == null ? compute(local.after()) : after;
            return after.get();
        }

        private ChangeSink.Value compute(ChangeSink.Value value) {
            // The changes of a string have their values, which a link reads after the rules.
            if (!(structure.object instanceof SharedString)) {
                requireCurrent(this);
            }
            return ChangeSink.Value.of(hidesCellKey ? withoutCellKey(value.get()) : value.get());
        }

        @Override
        public String toString() {
            return kind() + " " + part() + path() + (position() < 0 ? "" : " at " + position());
        }
    }
}
