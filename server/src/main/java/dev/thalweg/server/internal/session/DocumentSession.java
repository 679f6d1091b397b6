package dev.thalweg.server.internal.session;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.wire.internal.ServerFrames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A document with at least one connection. Used on its loop only. */
/*
 * Persist before broadcast: Ordering sequences, checks and writes messages in rounds, and those of a round are broadcast
 * when its write has completed. So no client receives a message that is not persisted. When a write fails, the sequence
 * numbers of its messages are invalid: the session closes all its connections and drops its replica, and the next session
 * continues from the log. No client has seen the numbers that are then reused. The acknowledgement of a summary and the
 * update of the ref are one write.
 */
final class DocumentSession implements Ordering.Results {
    private static final int FULL_RETRY_SECONDS = 30;
    private static final int RECONNECT_SECONDS = 1;
    private static final ConnectError RESTARTING = new ConnectError(503, "The document is being restarted", 1);

    private final SessionContext context;
    private final DocumentKey key;
    private final Loop loop;
    private final Ordering ordering;
    private final Runnable gone;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Fanout fanout = new Fanout();
    private final Backpressure backpressure = new Backpressure();
    private final ProposedSummaries proposals;
    private final SummarySchedule summaries;
    /* Requests to lock or unlock that wait for their round. */
    private final List<Newcomer> locking = new ArrayList<>();
    /* As it is stored. */
    private StoredLock lock;
    private final double created;
    private @Nullable String lastMessage;
    /* The sequence number of that message. */
    private volatile int persisted;
    private @Nullable Subscription noopTimer;
    private @Nullable Subscription evictionTimer;
    private @Nullable Subscription idleTimer;
    private @Nullable Runnable stopped;
    private boolean over;

    /**
     * @param document its persisted state
     * @param gone called once when the session has ended
     */
    DocumentSession(SessionContext context, DocumentKey key, Loop loop, LoadedDocument document, Runnable gone) {
        this.context = context;
        this.key = key;
        this.loop = new GuardedLoop(loop, this::crashed);
        this.ordering = new Ordering(context, key, this.loop, document, this);
        this.lock = document.lock();
        this.lastMessage = document.lastMessage();
        created = document.created();
        persisted = document.sequencer().sequenceNumber();
        this.gone = gone;
        proposals = new ProposedSummaries(context, key, this.loop, ordering, this::isThalweg);
        summaries = new SummarySchedule(context, key, this.loop, ordering, this::tellThalweg,
                document.tail().quorumMessages());
        // Clients that were connected when the process crashed are still in the quorum.
        for (String clientId : document.sequencer().clients()) {
            ordering.leave(clientId, true);
        }
        proposals.add(document.tail().unanswered());
        armEviction();
    }

    Loop loop() {
        return loop;
    }

    String documentId() {
        return key.documentId();
    }

    /** Returns whether a store lacks this document or its last messages. Blocks; can be called on any thread. */
    boolean isLostBy(ServerStore store) throws StoreException {
        int known = persisted;
        DocumentStore.Header header = store.header(key);
        return header == null || header.created() != created || header.headSequenceNumber() < known;
    }

    /** Disconnects all clients, because the store has lost what they have received. */
    void lost() {
        if (!over) {
            fail("document " + key + " is restarted from storage",
                    new StoreException("it was deleted, or the database has lost its last operations"),
                    "The document is being restarted");
        }
    }

    /** Accepts or rejects a connection. */
    void connect(Newcomer newcomer) {
        if (!over) {
            try {
                admit(newcomer);
                return;
            } catch (RuntimeException e) {
                crashed(e);
            }
        }
        refuse(newcomer, RESTARTING);
    }

    private void admit(Newcomer newcomer) {
        Peer peer = newcomer.peer();
        LockRequest request = LockRequest.of(newcomer.claims());
        if (request != null && stopped == null) {
            locking.add(newcomer);
            ordering.lock(request, newcomer);
            return;
        }
        ConnectError error = members.size() >= context.limits().getInt(Limit.MAX_DOCUMENT_CONNECTIONS)
                ? new ConnectError(429, "The document has " + members.size() + " connections, the limit is "
                        + context.limits().getInt(Limit.MAX_DOCUMENT_CONNECTIONS), 30)
                : stopped != null ? new ConnectError(503, "The server is stopping", 1) : null;
        if (error != null) {
            refuse(newcomer, error);
            return;
        }
        TokenClaims claims = DocumentLock.granted(lock, newcomer);
        Client client = Grants.client(newcomer.request(), claims);
        Member member = new Member(newcomer.newClientId(), client, peer, newcomer.request().client().scopes());
        Frame success = success(newcomer, claims, member);
        members.put(member.clientId(), member);
        fanout.add(peer);
        backpressure.join(peer);
        if (evictionTimer != null) {
            evictionTimer.cancel();
            evictionTimer = null;
        }
        context.monitor().joined(key, member.clientId(), client);
        Seat seat = new Seat(this, member);
        peer.loop().run(() -> {
            peer.onCongestion(begun -> loop.run(() -> {
                if (members.containsKey(member.clientId())) {
                    backpressure.congested(peer, begun, members.values());
                }
            }));
            newcomer.connected(seat);
            peer.send(success);
        });
        if (!members.containsKey(member.clientId())) {
            // Its connection was closed while it waited. A join would have no leave.
            return;
        }
        tell(Signal.join(member.clientId(), client));
        if (client.mode() == ConnectionMode.WRITE) {
            ordering.join(member, newcomer.claims());
            armIdle();
        }
    }

    /** Sequences messages of one connection, up to the first one that is rejected. */
    void submit(Member member, List<DocumentMessage> messages) {
        if (stopped != null || !members.containsKey(member.clientId())) {
            return;
        }
        Integer first = PhoenixStart.of(messages);
        if (first != null) {
            ordering.startPhoenix(member.clientId(), first);
            return;
        }
        String full = context.committer().full();
        if (full != null) {
            // Only the update is rejected. Clients keep it and try again later.
            send(member, ServerFrames.nack(key.documentId(), List.of(Nack.throttled(full, FULL_RETRY_SECONDS, null))));
            return;
        }
        ordering.submit(member, messages);
        backpressure.waiting(ordering.waiting(), members.values());
    }

    /** Runs a task between two writes. */
    <T extends @Nullable Object> void run(DocumentTask<T> task, CompletableFuture<T> result) {
        if (stopped == null) {
            ordering.run(task, result);
        } else {
            result.completeExceptionally(new StoreException(key + " is being closed"));
        }
    }

    /** Delivers a signal to its recipients. */
    void signal(Member member, Signal signal, Recipients recipients) {
        if (!members.containsKey(member.clientId())) {
            return;
        }
        if (recipients == Recipients.EVERYONE) {
            tell(signal);
            return;
        }
        Frame frame = new Frame(ServerFrames.signal(signal));
        for (Member addressed : members.values()) {
            if (recipients.include(addressed.clientId())) {
                addressed.peer().loop().run(() -> addressed.peer().send(frame));
            }
        }
    }

    /** Removes a closed connection. */
    void leave(Member member) {
        if (!members.remove(member.clientId(), member)) {
            return;
        }
        fanout.remove(member.peer());
        backpressure.leave(member.peer(), members.values());
        context.monitor().left(key, member.clientId());
        tell(Signal.leave(member.clientId()));
        ordering.leave(member.clientId(), members.isEmpty());
        if (members.isEmpty()) {
            summaries.empty();
            armEviction();
        }
    }

    /**
     * Completes accepted operations, asks all clients to reconnect, disconnects them, and calls back.
     *
     * @param delays whether writers are asked to wait before they reconnect
     */
    void stop(String reason, boolean delays, Runnable done) {
        if (over) {
            done.run();
            return;
        }
        Runnable earlier = stopped;
        if (earlier != null) {
            stopped = () -> {
                earlier.run();
                done.run();
            };
            return;
        }
        summaries.close();
        stopped = () -> {
            List<Member> all = removeAll();
            end();
            for (Member member : all) {
                // A client that may not write would close its document after a nack.
                if (delays && WriteScopes.allowAny(member.client().scopes())) {
                    send(member, ServerFrames.nack(key.documentId(),
                            List.of(Nack.throttled(reason, RECONNECT_SECONDS, null))));
                }
            }
            closeAll(all, reason);
            done.run();
        };
        for (Member member : members.values()) {
            ordering.leave(member.clientId(), true);
        }
        finishIfIdle();
    }

    private Frame success(Newcomer newcomer, TokenClaims claims, Member member) {
        List<Connected.Member> others = new ArrayList<>(members.size());
        for (Member other : members.values()) {
            others.add(new Connected.Member(other.clientId(), other.client()));
        }
        try {
            return new Frame(ServerFrames.connectSuccess(Grants.connected(newcomer.request(), claims, member, others,
                    lastMessage, summaries.joining(member.client()),
                    new ServiceConfiguration(context.blockSize(), context.limits().getInt(Limit.MAX_MESSAGE)),
                    context.now())));
        } catch (ProtocolException e) {
            throw new IllegalStateException("the last message of " + key + " in the log cannot be decoded", e);
        }
    }

    @Override
    public void written(Ordering.Round round, @Nullable StoreException failure) {
        if (failure != null) {
            fail("cannot write to " + key, failure, failure.reason());
            return;
        }
        backpressure.waiting(ordering.waiting(), members.values());
        if (!round.batch.isEmpty()) {
            broadcast(round.batch);
        }
        for (Ordering.Refusal refusal : round.refusals) {
            send(refusal.member(), ServerFrames.nack(key.documentId(), List.of(refusal.nack())));
        }
        round.locks.forEach(this::confirm);
        if (round.absorbed) {
            armNoop();
        }
        finishIfIdle();
    }

    private void confirm(DocumentLock.Result result) {
        lock = result.lock();
        if (result.changed()) {
            // Clients learn their rights when they connect.
            List<Member> all = List.copyOf(members.values());
            all.forEach(this::leave);
            closeAll(all, lock.locked() ? "The document has been locked" : "The document has been unlocked");
        }
        locking.remove(result.caller());
        refuse(result.caller(), result.response());
    }

    private static void refuse(Newcomer newcomer, ConnectError error) {
        newcomer.peer().loop().run(() -> newcomer.refused(error));
    }

    private void broadcast(OpBatch batch) {
        lastMessage = batch.last();
        persisted = batch.lastSequenceNumber();
        if (batch.operations() > 0) {
            if (!ReservedIds.isReserved(key.documentId())) {
                context.monitor().edited(batch.edits(key, context.now()));
            }
        }
        fanout.send(batch.frames(key.documentId()));
        if (batch.operations() > 0) {
            context.monitor().broadcast(key, batch.operations(), System.nanoTime() - batch.started());
        }
        context.monitor().sequenced(key, batch.lastSequenceNumber());
        if (batch.ref() != null && !batch.hasUneditedSummary()) {
            context.monitor().summarized(key, batch.ref());
        }
        proposals.add(batch.summaries());
        summaries.written(batch, members.size());
    }

    /*
     * Handles an unexpected exception, after which the state of this session is unknown. The persisted state is valid.
     */
    @Override
    public void crashed(Throwable cause) {
        if (!over) {
            fail("document " + key + " is restarted from storage after an unexpected error", cause,
                    "The document is being restarted");
        }
    }

    /* Handles a failure that leaves the log behind the sequencer. No client may see that state. */
    private void fail(String what, Throwable cause, String reason) {
        context.monitor().failed(key, what, cause);
        List<Member> all = removeAll();
        end();
        closeAll(all, reason);
        if (stopped != null) {
            stopped.run();
        }
    }

    private List<Member> removeAll() {
        List<Member> all = new ArrayList<>(members.values());
        members.clear();
        for (Member member : all) {
            context.monitor().left(key, member.clientId());
        }
        return all;
    }

    private static void closeAll(List<Member> members, String reason) {
        for (Member member : members) {
            member.peer().loop().run(() -> member.peer().close(reason));
        }
    }

    private void end() {
        if (over) {
            return;
        }
        over = true;
        for (Subscription timer : new Subscription[] {noopTimer, evictionTimer, idleTimer}) {
            if (timer != null) {
                timer.cancel();
            }
        }
        proposals.close();
        summaries.close();
        locking.forEach(caller -> refuse(caller, RESTARTING));
        ordering.close(gone);
    }

    private void finishIfIdle() {
        if (stopped != null && !over && !proposals.busy() && !summaries.storing() && ordering.idle()) {
            stopped.run();
        }
    }

    private void armNoop() {
        if (noopTimer == null) {
            noopTimer = loop.after(context.limits().getInt(Limit.NOOP_TIME), () -> {
                noopTimer = null;
                if (stopped == null) {
                    ordering.add(round -> round.append(round.sequencer().noop(round.now)));
                }
            });
        }
    }

    private void armIdle() {
        if (idleTimer == null) {
            idleTimer = loop.after(Math.max(1, context.limits().getInt(Limit.WRITER_IDLE_TIME) / 4), () -> {
                idleTimer = null;
                ordering.add(round -> {
                    for (String clientId : round.sequencer()
                            .lagging(round.now - context.limits().getInt(Limit.WRITER_IDLE_TIME))) {
                        round.append(round.sequencer().leave(clientId, round.now));
                    }
                });
                if (!members.isEmpty()) {
                    armIdle();
                }
            });
        }
    }

    private void armEviction() {
        if (evictionTimer == null) {
            evictionTimer = loop.after(context.limits().getInt(Limit.DOCUMENT_IDLE_TIME), () -> {
                evictionTimer = null;
                if (!members.isEmpty() || stopped != null) {
                    return;
                }
                if (proposals.busy() || summaries.busy() || !ordering.idle()) {
                    armEviction();
                } else {
                    end();
                }
            });
        }
    }

    private void tell(Signal signal) {
        fanout.send(List.of(new Frame(ServerFrames.signal(signal))));
    }

    private boolean isThalweg(String clientId) {
        Member member = members.get(clientId);
        return member != null && SummarySchedule.understands(member.client());
    }

    private void tellThalweg(Signal signal) {
        for (Member member : members.values()) {
            if (SummarySchedule.understands(member.client())) {
                send(member, ServerFrames.signal(signal));
            }
        }
    }

    private static void send(Member member, String text) {
        Frame frame = new Frame(text);
        member.peer().loop().run(() -> member.peer().send(frame));
    }
}
