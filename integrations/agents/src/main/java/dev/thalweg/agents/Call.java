package dev.thalweg.agents;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * One call of a tool: an agent, and its client for one document.
 *
 * @param scopes those of the client, which the service enforces
 */
record Call(Layout layout, ThalwegClient client, String id, Author agent, List<String> scopes) {
    private static final int WAIT_SECONDS = 60;
    /* The end of the latest call that edits, by the ids of its user and its document. */
    private static final Map<List<String>, CompletableFuture<Boolean>> EDITING = new ConcurrentHashMap<>();

    /** Opens the latest state. */
    Draft<Container> draft() {
        return prepared(await(client.draft(id, DocumentType.of(layout.type().schema()))));
    }

    Draft<Container> draft(int point) {
        return prepared(await(client.draft(id, point, DocumentType.of(layout.type().schema()))));
    }

    /* The type gives trees their initial values. */
    private Draft<Container> prepared(Draft<Container> draft) {
        Object _ = draft.read(layout.type()::in);
        return draft;
    }

    Comments comments(Container document) {
        String part = layout.comments();
        if (part == null) {
            throw Errors.invalid("These documents have no comments.");
        }
        return DocumentType.of(parts -> Comments.in(parts, part)).in(document);
    }

    /** Returns the point of the last edit, or 0. */
    int lastEdit() {
        return await(client.history(id, null, 1)).periods().stream().mapToInt(EditingPeriod::sequenceNumber).max()
                .orElse(0);
    }

    /** Returns the edits after a point. */
    List<StoredEdit> editsSince(int point) {
        int latest = lastEdit();
        return latest <= point ? List.of() : await(client.changes(id, point, latest));
    }

    /** Waits for the agent's other edits of the document in this process. Otherwise an early retry would not see them. */
    String inTurn(Supplier<String> edit) {
        List<String> key = List.of(agent.id(), id);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        CompletableFuture<Boolean> previous = EDITING.put(key, end);
        try {
            boolean _ = previous == null || previous.join();
            return edit.get();
        } finally {
            EDITING.remove(key, end);
            end.complete(true);
        }
    }

    /**
     * Stores a draft. If the document had no later edit when it was checked, the service refuses the merge after any
     * other edit, which is then checked as well. Otherwise that condition cannot hold, as it refers to the draft's point.
     *
     * @param unedited whether the checks have seen no edit after the point of the draft
     * @param recheck  throws if the edits that have arrived since forbid the merge
     */
    static int merge(Draft<Container> draft, boolean unedited, Runnable recheck) {
        // The model cannot wait for a service that defers the edit, for example because the storage is full.
        Subscription _ = draft.onDeferredEdit(edit -> {
            if (edit != null) {
                edit.discard();
            }
        });
        if (unedited) {
            try {
                return await(draft.mergeIfUnchanged());
            } catch (ServiceException e) {
                // A service that is not Thalweg's answers with 501.
                if (e.failure().code() != 409 && e.failure().code() != 501) {
                    throw e;
                }
                recheck.run();
            }
        }
        return await(draft.merge());
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw new ServiceException(Failure.temporary(0, "The service has not answered within " + WAIT_SECONDS
                        + " seconds, so an edit may have been stored. Repeat the same call, which doubles nothing."));
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
