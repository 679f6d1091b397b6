package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ContainerSize;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.json.JsonString;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.internal.SuggestionDecisions;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a complete batch is stored: it asks the checks, and applies the batch to the replica. Used in the rounds
 * of one document's {@link Ordering}, except for {@link #giveUp}.
 */
/*
 * Checks contain application code, which cannot be stopped. When one is late, its thread loses the round: another thread
 * continues without the replica, and the late one touches nothing when it returns.
 *
 * docs/reference/service.md lists the batches that are rejected, deferred or stored unchecked.
 */
final class Admission {
    /** Ends the work of a thread whose check was given up. */
    static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        GivenUp() {
            super(null, null, false, false);
        }
    }

    /** The checks of one batch while they run. */
    record Call(Thread thread, String user, long start, long allowedNanos) {}

    /** A call that was given up, and where it was then. */
    record Late(Call call, TimeoutException where) {}

    /** The decision on a batch for which the {@link BatchMemory} has no room now. */
    static final Decision NO_MEMORY = new Decision.Defer(Reasons.tooManyLargeEdits(), 1);

    private static final int RETRY_SECONDS = 1;
    /* The number of threads that the late checks of one user can occupy. */
    private static final int MAX_LATE = 2;
    /* Checks get their time once more for this many operations or characters, because they apply the batch. */
    private static final int LARGE_OPERATIONS = 10_000;
    private static final int LARGE_CHARACTERS = 500_000;

    private final SessionContext context;
    private final DocumentKey key;
    private final DocumentReplica replica;
    private final long checkMillis;
    private final RefusalBudget budget;
    private final EditQuota quota;
    /* These two are guarded by this object. */
    private final Map<String, Integer> late = new HashMap<>();
    private @Nullable Call running;

    Admission(SessionContext context, DocumentKey key, DocumentReplica replica) {
        this.context = context;
        this.key = key;
        this.replica = replica;
        checkMillis = context.replicas().limits().getInt(Limit.CHECK_TIME);
        budget = new RefusalBudget(context.replicas().limits().get(Limit.REFUSAL_TIME), System::nanoTime);
        quota = new EditQuota(context.committer().usage(), key.tenantId());
    }

    /**
     * Decides on a batch. If it is accepted, the replica contains it or still has to follow it.
     *
     * @param unwritten the messages between the log and the batch
     * @param memory    of the batch, until it is stored
     * @throws GivenUp if another thread has continued the round meanwhile
     */
    Decision decide(Member member, TokenClaims claims, List<SequencedMessage> messages, List<LoggedMessage> unwritten,
            BatchMemory.Share memory) {
        String user = Credential.user(member.client().user());
        Decision blocked = blocked(user);
        if (blocked != null) {
            return blocked;
        }
        ReplicaBatch edit = null;
        Decision unreadable = null;
        Decision decision;
        try {
            if (messages.getFirst().type() != MessageType.SUMMARIZE || messages.size() > 1) {
                if (limited(member.client())) {
                    replica.require();
                }
                ContainerReplica state = replica.get(unwritten);
                try {
                    edit = state == null ? null : state.prepare(messages, memory::require);
                    unreadable = state == null ? Decision.unreadable(String.valueOf(replica.unreadable())) : null;
                } catch (ReplicaTooLarge e) {
                    unreadable = Decision.tooLarge(e);
                }
            }
            if (edit != null && member.returnsLateEdits()) {
                edit.checkLateEdits(!member.declared().contains(Rebasing.SECOND_RULES));
            }
            if (edit != null && member.rebases() && edit.missesCopy()) {
                decision = Decision.outdated();
            } else if (edit != null && lacksBytes(edit)) {
                decision = member.rebases() ? new Decision.Defer(Reasons.missingBytes(), RETRY_SECONDS)
                        : new Decision.Reject(Reasons.missingBytes());
            } else {
                Submission submission = new Submission(key, member.clientId(), member.client(), member.declared(),
                        claims, messages, edit, unreadable);
                decision = writeThrough(submission, user,
                        quota.decide(edit, messages, unwritten, () -> judge(submission, user)));
            }
        } catch (GivenUp e) {
            throw e;
        } catch (BatchMemory.Exhausted e) {
            return NO_MEMORY;
        } catch (StoreException e) {
            context.monitor().failed(key, "cannot load the replica of " + key, e);
            return new Decision.Defer(Reasons.documentUnavailable(), RETRY_SECONDS);
        } catch (Throwable e) {
            if (e instanceof VirtualMachineError fatal && !(e instanceof StackOverflowError)) {
                throw fatal;
            }
            decision = Decision.failed(edit, Reasons.checkFailed());
            if (edit == null || Decision.of(edit.problem()) instanceof Decision.Accept) {
                context.monitor().failed(key, "cannot check an edit of " + key + "; its author will try again", e);
            }
        }
        if (!(decision instanceof Decision.Accept) && edit != null && edit.applied()) {
            replica.refused();
            charge(user, replica.loadNanos());
        } else if (decision instanceof Decision.Accept && unreadable != null) {
            // It would follow the messages one by one, however much memory all of them need.
            replica.discard();
        }
        return decision;
    }

    /** Counts the refusal of a batch that has a message with a client sequence number, and returns its nack. */
    Nack refuse(Member member, Decision decision, int number) {
        switch (decision) {
            case Decision.Reject reject -> {
                RejectionLog.edit(key, Credential.user(member.client().user()), reject.rejection().code());
                context.monitor().rejected(key, reject.reason());
            }
            case Decision.Duplicate duplicate -> context.monitor().rejected(key, duplicate.reason());
            case Decision.Defer defer -> context.monitor().deferred(key, defer.reason());
            case Decision.Accept accept -> throw new IllegalArgumentException("the batch is accepted");
        }
        return Objects.requireNonNull(decision.nack(number));
    }

    /** Returns whether the next batch of a member would be applied, and is more likely to be refused than those of others. */
    boolean mayCostReplica(Member member) {
        String user = Credential.user(member.client().user());
        return budget.hasRefused(user) && budget.waitNanos(user) == 0;
    }

    /** Returns whether a batch has cost the replica within the last minute. */
    boolean expectsRefusals() {
        return budget.hasRefusedAny();
    }

    /** Returns the seconds for which edits of a member's user are deferred because of what earlier refusals have cost. */
    double delay(Member member) {
        long wait = budget.waitNanos(Credential.user(member.client().user()));
        // A client's timer may be a millisecond early.
        return wait == 0 ? 0 : (TimeUnit.NANOSECONDS.toMillis(wait) + 2) / 1000.0;
    }

    /** Takes the round from a check that is late, and returns that call, or else null. Called on any thread. */
    synchronized @Nullable Late giveUp() {
        Call call = running;
        if (call == null || System.nanoTime() - call.start() < call.allowedNanos()) {
            return null;
        }
        running = null;
        late.merge(call.user(), 1, Integer::sum);
        TimeoutException where = new TimeoutException(
                "the check took more than " + TimeUnit.NANOSECONDS.toMillis(call.allowedNanos()) + " ms");
        where.setStackTrace(call.thread().getStackTrace());
        // While this object is locked, the thread cannot have gone on to other work.
        call.thread().interrupt();
        return new Late(call, where);
    }

    /** Decides on the batch of a call that was given up. Called by the thread that continues the round. */
    Decision givenUp(Late given) {
        context.monitor().failed(key, "a check of an edit of " + key + " is too slow; its author will try again",
                given.where());
        replica.refused();
        budget.charge(given.call().user(), replica.loadNanos(), given.call().allowedNanos());
        return new Decision.Defer(Reasons.checkTimedOut(checkMillis), RETRY_SECONDS);
    }

    private Decision judge(Submission submission, String user) throws Exception {
        ReplicaBatch edit = submission.edit();
        if (edit == null) {
            return ask(submission, user);
        }
        Decision known = Decision.of(edit.problem());
        if (!(known instanceof Decision.Accept)) {
            return known;
        }
        // Other edits are stored unchecked when the document has become too large for a replica.
        ContainerSize size = edit.replica().size();
        Supplier<Decision> growth = size.mayExceed(edit)
                && (limited(submission.client()) || context.replicas().summaries().reserved(key)) ? size.before(edit)
                        : null;
        SuggestionDecisions suggestions = SuggestionDecisions.watch(edit);
        Decision decision = ask(submission, user).conclude(edit);
        decision = suggestions == null ? decision : suggestions.conclude(decision);
        return growth != null && decision instanceof Decision.Accept ? growth.get() : decision;
    }

    /* No summary could be written with such an attachment. An erasure deletes an upload if an unused one has the same bytes. */
    private boolean lacksBytes(ReplicaBatch edit) throws StoreException {
        for (ReplicaOperation operation : edit.operations()) {
            if (operation.type().equals("blobAttach") && operation.metadata().get("blobId") instanceof JsonString id) {
                ObjectInfo stored = GitObject.isId(id.value()) ? context.replicas().store().objectInfo(key, id.value())
                        : null;
                if (stored == null || !stored.kind().equals("blob")) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean limited(Client client) {
        return !Scopes.contain(client.scopes(), Scopes.WRITE);
    }

    private Decision writeThrough(Submission submission, String user, Decision checked) throws Exception {
        WriteThrough step = context.replicas().writeThroughOf(key);
        return step != null && submission.edit() != null && checked instanceof Decision.Accept
                ? timed(submission, user, () -> step.check(submission)) : checked;
    }

    private Decision ask(Submission submission, String user) throws Exception {
        return timed(submission, user, () -> {
            WriteThrough step = context.replicas().writeThroughOf(key);
            Decision admitted = step == null || submission.edit() == null ? Decision.ACCEPT : step.admit(submission);
            if (!(admitted instanceof Decision.Accept)) {
                return admitted;
            }
            context.replicas().checks().forEach(check -> check.prepare(submission));
            for (BatchCheck check : context.replicas().checks()) {
                Decision decision = check.check(submission);
                if (!(decision instanceof Decision.Accept)) {
                    return decision;
                }
            }
            return Decision.ACCEPT;
        });
    }

    private Decision timed(Submission submission, String user, Callable<Decision> checks) throws Exception {
        Call call = new Call(Thread.currentThread(), user, System.nanoTime(),
                TimeUnit.MILLISECONDS.toNanos(checkMillis * (1 + size(submission))));
        synchronized (this) {
            running = call;
        }
        try {
            return checks.call();
        } finally {
            returned(call);
        }
    }

    /* Compares by identity: two calls can have equal members. */
    private synchronized void returned(Call call) {
        // Application code may have set the flag, too.
        Thread.interrupted();
        if (running != call) {
            late.computeIfPresent(call.user(), (user, count) -> count == 1 ? null : count - 1);
            throw new GivenUp();
        }
        running = null;
    }

    private static long size(Submission submission) {
        long characters = 0;
        for (SequencedMessage message : submission.messages()) {
            characters += message.contents() == null ? 0 : message.contents().text().length();
        }
        return characters / LARGE_CHARACTERS
                + (submission.edit() == null ? 0 : submission.edit().operations().size() / LARGE_OPERATIONS);
    }

    private @Nullable Decision blocked(String user) {
        synchronized (this) {
            if (!late.isEmpty() && late.getOrDefault(user, 0) >= MAX_LATE) {
                return new Decision.Defer(Reasons.earlierEditsUnchecked(), RETRY_SECONDS);
            }
        }
        long wait = budget.waitNanos(user);
        return wait <= 0 ? null
                : new Decision.Defer(Reasons.tooManyRefusals(context.replicas().limits().get(Limit.REFUSAL_TIME)),
                        Math.ceil(wait / 1e9));
    }

    private void charge(String user, long reloadNanos) {
        budget.charge(user, reloadNanos, 0);
    }
}
