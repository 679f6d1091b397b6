package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** A local id of a revision, which Fluid calls a change atom id. It names a detached tree, an empty cell, or both. */
final class Name {
    final Revision revision;
    final int id;
    /** What has this name in the current state. */
    @Nullable
    Node tree;
    @Nullable
    Place place;
    /** What the revision creates under this name. Every encoding of a commit refers to the same objects. */
    @Nullable
    Node built;
    @Nullable
    Cell created;

    Name(Revision revision, int id) {
        this.revision = revision;
        this.id = id;
    }
}
