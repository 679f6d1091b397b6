package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import dev.thalweg.server.storage.DocumentKey;
import java.util.HashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Applies the application's rules to batches and to new documents. Thread-safe. */
public final class RuleCheck implements BatchCheck {
    private static final int RETRY_SECONDS = 1;
    /* The number of threads that checks of new documents can occupy, including those that were given up. */
    private static final int MAX_CREATING = 64;
    /* The check of a new document also loads it and lists its whole content. */
    private static final int CREATION_TIME_FACTOR = 5;

    private final Rules rules;
    private final Replicas replicas;
    private final ServerMonitor monitor;
    private final Semaphore creating = new Semaphore(MAX_CREATING);

    private RuleCheck(Rules rules, Replicas replicas, ServerMonitor monitor) {
        this.rules = rules;
        this.replicas = replicas;
        this.monitor = monitor;
    }

    /** Makes a service apply rules to batches and summaries. Returns null if there are none. */
    public static @Nullable RuleCheck install(Rules rules, Replicas replicas, ServerMonitor monitor) {
        if (rules.isEmpty()) {
            return null;
        }
        RuleCheck check = new RuleCheck(rules, replicas, monitor);
        replicas.addCheck(check);
        // Equal values can hide different merge state, so no comparison makes a client's summary safe.
        replicas.summaries().reserve(check::applies);
        return check;
    }

    /** Returns whether a document has rules. If a rule cannot tell, it has, and all its edits are deferred. */
    public boolean applies(DocumentKey document) {
        try {
            return !rules.of(document.documentId()).isEmpty();
        } catch (RuntimeException e) {
            return true;
        }
    }

    @Override
    public void prepare(Submission submission) {
        ReplicaBatch edit = submission.edit();
        if (edit != null) {
            rules.of(submission.document().documentId()).prepare(edit);
        }
    }

    @Override
    public Decision check(Submission submission) {
        Rules own = rules.of(submission.document().tenantId(), submission.document().documentId());
        ReplicaBatch edit = submission.edit();
        Decision unreadable = submission.unreadable();
        if (own.isEmpty() || edit == null) {
            return own.isEmpty() || unreadable == null ? Decision.ACCEPT : unreadable;
        }
        EditAuthor author = new EditAuthor(submission.client().user(), submission.claims().scopes());
        return isRefresh(submission.document(), author) ? Decision.ACCEPT : own.check(edit, author);
    }

    private boolean isRefresh(DocumentKey document, EditAuthor author) {
        return replicas.writeThroughOf(document) != null && WriteThrough.isRefresh(author.scopes());
    }

    /** Decides on the first summary of a document. Blocks for a limited time. */
    public Decision checkNew(DocumentKey document, StoredSummary summary, EditAuthor author) {
        if (isRefresh(document, author)) {
            return Decision.ACCEPT;
        }
        if (!creating.tryAcquire()) {
            return defer(document, "More than " + MAX_CREATING + " new documents are being checked");
        }
        FutureTask<@Nullable Reason> task = new FutureTask<>(
                () -> rules.of(document.tenantId(), document.documentId()).checkNew(
                        Replicas.TYPES,
                        new ReplicaSource(document.documentId(), summary, replicas.maxBytes(), new HashMap<>()),
                        author));
        replicas.threads().execute(() -> {
            try {
                task.run();
            } finally {
                creating.release();
            }
        });
        long millis = CREATION_TIME_FACTOR * replicas.limits().get(Limit.CHECK_TIME);
        try {
            Reason reason = task.get(millis, TimeUnit.MILLISECONDS);
            if (reason == null) {
                return Decision.ACCEPT;
            }
            RejectionLog.creation(document, Credential.user(author.user()));
            monitor.rejected(document, reason.sentence());
            return new Decision.Reject(reason);
        } catch (ExecutionException e) {
            monitor.failed(document, "cannot check the new document " + document, e);
            return defer(document, "The document could not be checked");
        } catch (TimeoutException e) {
            monitor.failed(document, "the check of the new document " + document + " is too slow", e);
            return defer(document, "The document could not be checked within " + millis + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return defer(document, "The server is stopping");
        } finally {
            task.cancel(true);
        }
    }

    private Decision defer(DocumentKey document, String reason) {
        monitor.deferred(document, reason);
        return new Decision.Defer(reason, RETRY_SECONDS);
    }
}
