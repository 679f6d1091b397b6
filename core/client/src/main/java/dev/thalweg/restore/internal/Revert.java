package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.restore.internal.StructureRevert.Made;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.BatchChanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A restore that takes back some changes in the present state, and keeps all others. A replica, the follower, begins before
 * the first of them. What each later message does to it tells what is left of them, and what others have built on them.
 */
public final class Revert {
    /** The key of the omission for what a later change has set. */
    private static final String LATER = "historyLater";

    /** A data structure with a chosen change. */
    private record Target(String part, Handle handle, StructureRevert revert) {}

    private final ChosenChanges chosen;
    private final Container follower;
    private final boolean confirmed;
    private final LaterWork later;
    private final Map<SharedObject<?, ?>, StructureRevert> followed = new HashMap<>();
    private final Map<SharedObject<?, ?>, Target> targets = new LinkedHashMap<>();
    /* The structures that other edits have changed between the first chosen edit and the last. */
    private final Set<SharedObject<?, ?>> interleaved = new HashSet<>();
    private final Set<Reason> unsupported = new LinkedHashSet<>();
    /* For a link: the present state after the revert, and what that has found in each part. */
    private @Nullable Container wanted;
    private final Map<Target, RevertedPlace> drafted = new HashMap<>();
    /* What the latest edit has found, by users and places. */
    private final Map<List<Object>, Work> kept = new LinkedHashMap<>();
    private final Map<List<Object>, Work> discarded = new LinkedHashMap<>();

    /** @param confirmed whether the request has the digest of a preview */
    public Revert(ChosenChanges chosen, ContainerReplica follower, boolean confirmed) {
        this.chosen = chosen;
        this.follower = follower.container();
        this.confirmed = confirmed;
        later = new LaterWork(this.follower);
        follower.observe(later);
    }

    /** Called before the follower applies a message. */
    public void expect(int sequenceNumber) {
        later.next();
        for (Selection place : chosen.places(sequenceNumber)) {
            if (place.in(follower) instanceof SharedString string) {
                ((TextRevert) followed.computeIfAbsent(string, absent -> new TextRevert(string))).expectChosen();
            }
        }
    }

    /**
     * Receives what that message has done.
     *
     * @throws RestoreRefused if it lacks a chosen change
     */
    public void follow(Work.Edit edit, BatchChanges batch) {
        IdentityHashMap<Object, List<List<String>>> found = chosen.find(edit.sequenceNumber(), batch, follower);
        Map<SharedObject<?, ?>, List<Made>> changes = new HashMap<>();
        // A structure with several places has its changes once for each.
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Change change : batch.changes()) {
            BatchChanges.Source source = batch.source(change);
            if (change.listsContent() || !seen.add(source.identity())) {
                continue;
            }
            List<List<String>> paths = found.getOrDefault(source.identity(), List.of());
            Made made = new Made(change, source, Work.of(edit, change),
                    paths.isEmpty() || choose(source.object(), change) ? paths : List.of());
            if (paths.isEmpty()) {
                later.add(source.object(), made.work());
            }
            if (found.isEmpty() && edit.sequenceNumber() < chosen.last()) {
                interleaved.add(source.object());
            }
            changes.computeIfAbsent(source.object(), absent -> new ArrayList<>()).add(made);
        }
        changes.forEach((structure, own) -> {
            StructureRevert revert = followed.get(structure);
            if (revert != null) {
                revert.follow(own);
            }
        });
    }

    /* Returns whether a change can be reverted. */
    private boolean choose(SharedObject<?, ?> structure, Change change) {
        boolean isContent = change.kind() != Change.Kind.OTHER && change.kind() != Change.Kind.SCHEMA
                && change.kind() != Change.Kind.INTERVAL;
        StructureRevert revert = !isContent ? null
                : followed.computeIfAbsent(structure, absent -> structure instanceof SharedTree tree
                        ? new TreeRevert(tree) : ValueRevert.supports(structure, change) ? new ValueRevert() : null);
        if (revert == null || revert instanceof ValueRevert && !ValueRevert.supports(structure, change)) {
            unsupported.add(Omissions.inexact(change.part(), "", "the change of the kind " + change.kind() + " at "
                    + change.path() + ", which cannot be reverted"));
            return false;
        }
        targets.computeIfAbsent(structure, absent -> new Target(change.part(), follower.handle(structure), revert));
        return true;
    }

    /**
     * Returns the client of its edit. Other clients no longer undo the edits in the range that it names, so that is empty
     * unless their undo would repeat the revert, and it has no other edits.
     */
    Client announce(Client client) {
        int point = chosen.first() - 1;
        boolean blocks = targets.values().stream().anyMatch(target -> target.revert.conflictsWithUndo())
                && Collections.disjoint(targets.keySet(), interleaved);
        // The first message is a join, so the point 0 can stand for 1.
        return RestoreClient.single(client, point, blocks ? chosen.last() : Math.max(1, point));
    }

    /** Reverts the changes of parts in a draft of the follower's state. A link then restores that like a version. */
    public void draft(SimulatedEdit draft) {
        wanted = draft.container();
        drafted.clear();
        var _ = draft.edit(() -> targets.values().forEach(target -> {
            SharedObject<?, ?> structure = in(draft.container(), target);
            if (structure != null && structure.equals(draft.container().initialObjects().get(target.part))) {
                RevertedPlace place = new RevertedPlace(target.part, later, value -> value);
                target.revert.apply(structure, place);
                drafted.put(target, place);
            }
        }), draft.container());
    }

    private static @Nullable SharedObject<?, ?> in(Container state, Target target) {
        return state.resolve(target.handle) instanceof Resolved.Structure found ? found.object() : null;
    }

    /**
     * Makes the edits in a document that is in the state of the follower.
     *
     * @param values  returns an earlier value of a part with handles that are valid now
     * @param preview whether the document is a draft
     * @throws RestoreRefused if later work would go that no preview has named
     */
    void apply(Container present, LinkedParts link, BiFunction<String, JsonValue, JsonValue> values,
            Consumer<Reason> omit, boolean preview) {
        kept.clear();
        discarded.clear();
        unsupported.forEach(omit);
        for (Target target : targets.values()) {
            SharedObject<?, ?> structure = in(present, target);
            if (structure == null) {
                omit.accept(Omissions.inexact(target.part, "", "the changed data structure, which has been removed"));
                continue;
            }
            // The service returns such a write if another one overtakes it, and the revert begins again.
            JsonObject marks = ChannelDriver.mark(structure,
                    structure instanceof SharedString ? JsonObject.EMPTY : Marks.OF_FORM);
            try {
                RevertedPlace place = new RevertedPlace(target.part, later, value -> values.apply(target.part, value));
                if (!applyLinked(target, structure, present, link, place)) {
                    target.revert.apply(structure, place);
                }
                place.omitted.forEach(omit);
                place.kept.forEach(work -> note(kept, work));
                place.discarded.forEach(each -> note(discarded, each.work()));
            } finally {
                ChannelDriver.mark(structure, marks);
            }
        }
        kept.values().forEach(work -> omit.accept(omission(work)));
        if (!discarded.isEmpty() && !confirmed && !preview) {
            Work first = discarded.values().iterator().next();
            throw new RestoreRefused(409, "The revert would discard later work, such as that of the edit "
                    + first.edit().sequenceNumber() + " at " + first.path() + " in '" + first.part()
                    + "'. Repeat it with the digest of a preview");
        }
    }

    /* Returns false, without edits, if the link leaves the structure to the revert. */
    private boolean applyLinked(Target target, SharedObject<?, ?> structure, Container present, LinkedParts link,
            RevertedPlace place) {
        RevertedPlace planned = drafted.get(target);
        if (planned == null) {
            return false;
        }
        List<@Nullable TreeNode> rows = new ArrayList<>();
        planned.discarded.forEach(
                each -> rows.add(structure instanceof SharedTree tree ? TreeRevert.at(tree, each.path()) : null));
        if (!link.restore(target.part, null, Objects.requireNonNull(wanted), present, place.omitted::add)) {
            return false;
        }
        place.omitted.addAll(planned.omitted);
        place.kept.addAll(planned.kept);
        for (int i = 0; i < rows.size(); i++) {
            // The link keeps a row that may not be deleted.
            TreeNode row = rows.get(i);
            if (row != null && row.status() != TreeNode.Status.IN_DOCUMENT) {
                place.discarded.add(planned.discarded.get(i));
            }
        }
        return true;
    }

    private static void note(Map<List<Object>, Work> all, Work work) {
        all.merge(List.of(work.userId(), work.part(), work.path(), work.identifiers(), String.valueOf(work.after())),
                work, (one, other) -> one.edit().sequenceNumber() < other.edit().sequenceNumber() ? other : one);
    }

    private static Reason omission(Work work) {
        String path = String.join(".", work.path());
        String name = work.edit().user().get("name") instanceof JsonString text ? text.value() : "";
        String what = work.kind() == Change.Kind.FORMAT ? "a format" : path.isEmpty() ? "the value" : "the field";
        return Reason.of(work.part() + ": " + what + (path.isEmpty() ? "" : work.kind() == Change.Kind.FORMAT
                ? " in " + path : " " + path) + ", which " + (name.isEmpty() ? "a user" : name) + " has changed since",
                LATER, work.part(), path);
    }

    /** Returns whether an omission is one of those for {@link #kept}. */
    public static boolean isKept(Reason omission) {
        return LATER.equals(omission.key());
    }

    /** Returns the later changes because of which its latest edit has left something as it is. */
    public List<Work> kept() {
        return List.copyOf(kept.values());
    }

    /** Returns the later work that its latest edit has removed. */
    public List<Work> discarded() {
        return List.copyOf(discarded.values());
    }
}
