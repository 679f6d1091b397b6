package dev.thalweg.jvm.internal.projection;

import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import java.util.function.Predicate;

/** Creates the projections that only Thalweg itself has. */
public final class EditProjections {
    private EditProjections() {}

    /** The superclass of {@link Projection}. */
    public abstract static class Owner {
        protected abstract Projection<?> following(EditFollower follower);
    }

    /** Returns a projection that passes on each edit instead of states. */
    public static Projection<?> ofEdits(String name, Predicate<String> documents, EditFollower follower) {
        Owner idle = Projection.of(name, DocumentOpener.ROOT, documents, state -> {});
        return idle.following(follower);
    }
}
