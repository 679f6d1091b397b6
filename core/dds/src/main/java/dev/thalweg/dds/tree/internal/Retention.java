package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Frees the detached trees and empty cells that no commit can refer to any more without bringing them along. An
 * operation contains copies of the detached trees that its author knew of, and says where the empty cells are.
 */
final class Retention {
    private static final int MIN_GARBAGE = 64;

    /** The commits that the application may undo. */
    final Set<Commit> retained = new HashSet<>();
    private final Timeline timeline;
    /* The revisions of the latest search whose detached trees are used, and not only their empty cells. */
    private final Set<Revision> withTrees = new HashSet<>();
    private int survivors;
    private int sweptAt;
    private int search;
    private int oldest;

    Retention(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Returns whether so many commits came or went that {@link #sweep} takes constant time for each. */
    boolean due() {
        return timeline.revisions.all().size() > 2 * survivors + MIN_GARBAGE
                || timeline.start() - sweptAt > survivors / 2 + MIN_GARBAGE;
    }

    /** Returns the revisions whose detached trees the trunk uses. The forest must show all of it. */
    List<Revision> usedByTrunk() {
        markTrunk();
        List<Revision> used = new ArrayList<>();
        for (Revision revision : timeline.revisions.all()) {
            if (withTrees.contains(revision)) {
                used.add(revision);
            }
        }
        return used;
    }

    /** Frees what is unused. The forest must show the whole trunk and the pending commits. */
    void sweep() {
        markTrunk();
        timeline.pending.forEach(this::mark);
        for (Commit commit : retained) {
            oldest = Math.min(oldest, commit.firstOrder);
            for (Inverse inverse : Inverse.of(commit)) {
                mark(inverse.node());
                mark(inverse.place());
            }
        }
        List<Revision> kept = new ArrayList<>();
        List<Revision> unused = new ArrayList<>();
        for (Revision revision : timeline.revisions.all()) {
            // An operation that names an empty cell must also name the newer ones; see `MarkWriter`.
            (revision.mark == search || revision.order >= oldest && !revision.superseded ? kept : unused).add(revision);
        }
        for (Revision revision : unused) {
            for (Name name : revision.names()) {
                free(name);
            }
        }
        timeline.revisions.keep(kept, unused);
        survivors = kept.size();
        sweptAt = timeline.start();
    }

    private void free(Name name) {
        if (name.tree != null) {
            timeline.forest.set(name.tree, null, null);
        }
        Place place = name.place;
        if (place != null) {
            timeline.forest.set(place, null, null);
            place.owner.discard(place);
        }
    }

    private void markTrunk() {
        search++;
        withTrees.clear();
        oldest = Integer.MAX_VALUE;
        for (int i = timeline.start(); i < timeline.end(); i++) {
            mark(timeline.get(i));
        }
    }

    private void mark(Commit commit) {
        mark(commit.revision);
        withTrees.add(commit.revision);
        commit.mentions.forEach(this::mark);
        for (int i = 0; i < commit.log.size; i++) {
            Object entry = commit.log.entries[i];
            if (entry instanceof Name name) {
                mark(name.revision);
            } else if (entry instanceof Node node) {
                mark(node);
            } else if (entry instanceof Place place) {
                mark(place);
            }
        }
        commit.changes.forEach(this::mark);
        if (commit.loaded != null) {
            commit.loaded.forEach(this::mark);
        }
    }

    private void mark(Change change) {
        change.required.forEach(this::mark);
        for (Change.NewCell created : change.cells) {
            mark(created.cell());
            mark(created.anchor());
        }
        for (Step step : change.steps) {
            mark(step.node);
            mark(step.target);
        }
    }

    private void mark(@Nullable Place place) {
        if (place != null) {
            if (place.name != null) {
                mark(place.name.revision);
            }
            mark(place.owner);
        }
    }

    /* An edit inside a detached tree is written with the path to where that tree was, which may be detached, too. */
    private void mark(@Nullable Node node) {
        Node top = node == null ? null : node.climb(null, false);
        boolean reachable = top != null && top.name != null && top.climb(null, true) != null;
        while (top != null && top.name != null) {
            mark(top.name.revision);
            withTrees.add(top.name.revision);
            top = !reachable || top.place == null || Node.isGone(top.place) ? null : top.place.owner.climb(null, false);
        }
    }

    private void mark(Revision revision) {
        revision.mark = search;
        if (revision.order > 0) {
            oldest = Math.min(oldest, revision.order);
        }
    }
}
