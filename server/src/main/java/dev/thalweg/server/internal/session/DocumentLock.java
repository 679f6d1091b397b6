package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.DraftClients;
import dev.thalweg.protocol.internal.MigrationClients;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.server.storage.internal.StoredLock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lock of an open document, and the conditions on its last edit. Used by the rounds of its {@link Ordering} only. */
/*
 * A lock applies from its step on, which is between two batches. It is stored by the write of that round, together with
 * the edits before it, and only then confirmed.
 */
final class DocumentLock {
    private static final int REMEMBERED = 64;

    /**
     * The result of a request, which holds when its round is written.
     *
     * @param changed whether it has changed the lock
     */
    record Result(Newcomer caller, ConnectError response, StoredLock lock, boolean changed) {}

    private final int loadedAt;
    private final Deque<String> requests = new ArrayDeque<>();
    private StoredLock lock;
    private int lastEdit;
    private String lastEditor = "";
    /* The last edit of another client than the last editor. */
    private int lastOtherEdit;

    /**
     * @param lock as it is stored
     * @param loadedAt the last stored sequence number
     */
    DocumentLock(StoredLock lock, int loadedAt) {
        this.lock = lock;
        this.loadedAt = loadedAt;
    }

    /** Returns the claims of a new connection under a lock. Called on any thread. */
    static TokenClaims granted(StoredLock lock, Newcomer newcomer) {
        TokenClaims claims = newcomer.claims();
        return lock.locked() && !MigrationClients.ignoresLocks(newcomer.request().client(), claims.scopes())
                ? WriteScopes.locked(claims, lock.except())
                : claims;
    }

    /** Returns the decision on a batch that cannot be stored now, or null. Its scopes are checked later. */
    @Nullable
    Decision obstacle(Member author, int referenceSequenceNumber) {
        Client client = author.client();
        if (lock.locked() && !MigrationClients.ignoresLocks(client, client.scopes()) && exceedsLock(client.scopes())) {
            return new Decision.Defer(Reasons.documentLocked(), 1);
        }
        if ((author.clientId().equals(lastEditor) ? lastOtherEdit : lastEdit) <= referenceSequenceNumber) {
            return null;
        }
        // A migration overwrites values that it has read.
        if (MigrationClients.isMigration(client)) {
            return new Decision.Defer(Reasons.editedDuringMigration(), 1);
        }
        return DraftClients.isConditional(client) ? new Decision.Reject(DraftClients.CHANGED) : null;
    }

    /* A client that has connected before the lock still has its former scopes. */
    private boolean exceedsLock(List<String> scopes) {
        return lock.except().isEmpty() || Scopes.contain(scopes, Scopes.WRITE)
                || scopes.stream().map(WriteScopes::part)
                        .anyMatch(part -> part != null && !lock.except().contains(part));
    }

    /** Records that an edit has been sequenced. */
    void edited(String clientId, int sequenceNumber) {
        if (!clientId.equals(lastEditor)) {
            lastEditor = clientId;
            lastOtherEdit = lastEdit;
        }
        lastEdit = sequenceNumber;
    }

    /** Applies or refuses a request, after the message with a sequence number. */
    Result request(LockRequest request, Newcomer caller, int sequenceNumber) {
        StoredLock before = lock;
        ConnectError response = apply(request, sequenceNumber);
        return new Result(caller, response, lock, !lock.equals(before));
    }

    private ConnectError apply(LockRequest request, int sequenceNumber) {
        if (requests.contains(request.id())) {
            // A repetition could undo a later request.
            return new ConnectError(503, "The request was received twice", 1);
        }
        requests.addLast(request.id());
        if (requests.size() > REMEMBERED) {
            requests.removeFirst();
        }
        if (lastEdit > request.checked()) {
            return new ConnectError(LockRequest.EDITED, String.valueOf(lastEdit));
        }
        if (loadedAt > request.checked()) {
            return new ConnectError(LockRequest.UNCHECKED, "");
        }
        StoredLock wanted = request.lock() ? new StoredLock(sequenceNumber, request.except()) : StoredLock.NONE;
        if (wanted.locked() != lock.locked() || !wanted.except().equals(lock.except())) {
            lock = wanted;
        }
        return new ConnectError(LockRequest.DONE, String.valueOf(lock.locked() ? lock.at() : sequenceNumber));
    }

    /** Returns the checkpoint of a sequencer with this lock. */
    String checkpoint(Sequencer sequencer) {
        return lock.addTo(sequencer.checkpoint().toJson()).toJson();
    }
}
