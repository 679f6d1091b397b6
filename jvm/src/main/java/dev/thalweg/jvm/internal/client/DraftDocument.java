package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A service document whose container is a draft. */
final class DraftDocument<T> extends ContainerDocument<T> implements Draft<T> {
    private final OpenDraft copy;
    /* Lets the calls of close() continue that wait for the end of a merge. */
    private final List<Runnable> closing = new ArrayList<>();

    DraftDocument(ClientThread platform, OpenDraft copy, Keeper.OfContainer keeper, DocumentType<T> type,
            Runnable onEnd) {
        super(platform, copy.container(), keeper, type, onEnd);
        this.copy = copy;
    }

    @Override
    public CompletableFuture<Integer> merge() {
        return merge(false);
    }

    @Override
    public CompletableFuture<Integer> mergeIfUnchanged() {
        return merge(true);
    }

    private CompletableFuture<Integer> merge(boolean ifUnchanged) {
        return future(answer -> copy.merge(ifUnchanged, new Outcome<>() {
            @Override
            public void succeeded(Integer sequenceNumber) {
                keepReadable(Failure.permanent(0, "the draft was merged"));
                answer.succeeded(sequenceNumber);
                releaseClosing();
                end(null);
                left(true);
            }

            @Override
            public void failed(Failure failure) {
                if (!ended() && (copy.merging() || copy.container().disposed())) {
                    keepReadable(failure);
                }
                answer.failed(failure);
                releaseClosing();
            }
        }));
    }

    private void releaseClosing() {
        while (!closing.isEmpty()) {
            closing.remove(0).run();
        }
    }

    @Override
    void whenDecided(PendingAnswer<@Nullable Void> answer) {
        if (copy.merging()) {
            closing.add(() -> answer.succeeded(null));
        } else {
            answer.succeeded(null);
        }
    }

    @Override
    boolean isDraft() {
        return true;
    }

    @Override
    boolean rejectsEdits() {
        return copy.merging() || super.rejectsEdits();
    }
}
