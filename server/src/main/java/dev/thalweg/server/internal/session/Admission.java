package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.internal.BatchAdmission;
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
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a complete batch is stored: it adds limits of time and a quota to the {@link BatchAdmission}. Used in the
 * rounds of one document's {@link Ordering}, except for {@link #giveUp}.
 */
/*
 * Checks contain application code, which cannot be stopped. When one takes too long, its thread loses the round: another
 * thread continues without the replica, and the first one touches nothing when it returns.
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
    record Timeout(Call call, TimeoutException where) {}

    /** The decision on a batch for which the {@link BatchMemory} has no room now. */
    static final Decision NO_MEMORY = new Decision.Defer(Reasons.tooManyLargeEdits(), 1);

    private static final int RETRY_SECONDS = 1;
    /* The number of threads that the checks of one user can occupy after their timeout. */
    private static final int MAX_TIMED_OUT = 2;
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
    private final Map<String, Integer> timedOut = new HashMap<>();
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
        Checks checks = new Checks(member, user, claims, messages, unwritten);
        Decision decision;
        try {
            decision = checks.decide(memory::require);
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
            decision = checks.failed();
            if (!checks.hasProblem()) {
                context.monitor().failed(key, "cannot check an edit of " + key + "; its author will try again", e);
            }
        }
        if (!(decision instanceof Decision.Accept) && checks.applied()) {
            replica.refused();
            charge(user, replica.loadNanos());
        } else if (decision instanceof Decision.Accept && checks.unreadable() != null) {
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

    /** Takes the round from a check that has used up its time, and returns that call, or else null. Called on any thread. */
    synchronized @Nullable Timeout giveUp() {
        Call call = running;
        if (call == null || System.nanoTime() - call.start() < call.allowedNanos()) {
            return null;
        }
        running = null;
        timedOut.merge(call.user(), 1, Integer::sum);
        TimeoutException where = new TimeoutException(
                "the check took more than " + TimeUnit.NANOSECONDS.toMillis(call.allowedNanos()) + " ms");
        where.setStackTrace(call.thread().getStackTrace());
        // While this object is locked, the thread cannot have gone on to other work.
        call.thread().interrupt();
        return new Timeout(call, where);
    }

    /** Decides on the batch of a call that was given up. Called by the thread that continues the round. */
    Decision givenUp(Timeout given) {
        context.monitor().failed(key, "a check of an edit of " + key + " is too slow; its author will try again",
                given.where());
        replica.refused();
        budget.charge(given.call().user(), replica.loadNanos(), given.call().allowedNanos());
        return new Decision.Defer(Reasons.checkTimedOut(checkMillis), RETRY_SECONDS);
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
            timedOut.computeIfPresent(call.user(), (user, count) -> count == 1 ? null : count - 1);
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
            if (!timedOut.isEmpty() && timedOut.getOrDefault(user, 0) >= MAX_TIMED_OUT) {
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

    /** The checks of one batch. */
    private final class Checks extends BatchAdmission {
        private final Replicas replicas = context.replicas();
        private final Member member;
        private final String user;
        private final TokenClaims claims;
        private final List<SequencedMessage> messages;
        private final List<LoggedMessage> unwritten;

        Checks(Member member, String user, TokenClaims claims, List<SequencedMessage> messages,
                List<LoggedMessage> unwritten) {
            super(member.client(), member.declared(), messages);
            this.member = member;
            this.user = user;
            this.claims = claims;
            this.messages = messages;
            this.unwritten = unwritten;
        }

        @Override
        protected @Nullable ContainerReplica replica(boolean limited) throws StoreException {
            if (limited) {
                replica.require();
            }
            return replica.get(unwritten);
        }

        @Override
        protected String whyUnreadable() {
            return String.valueOf(replica.unreadable());
        }

        @Override
        protected boolean hasBlob(String id) throws StoreException {
            ObjectInfo stored = GitObject.isId(id) ? replicas.store().objectInfo(key, id) : null;
            return stored != null && stored.kind().equals("blob");
        }

        @Override
        protected boolean hasRules() {
            return replicas.summaries().reserved(key);
        }

        @Override
        protected Decision checkContent() throws Exception {
            Decision checked = quota.decide(edit(), messages, unwritten, super::checkContent);
            WriteThrough step = writeThrough();
            Submission submission = submission();
            return step != null && checked instanceof Decision.Accept
                    ? timed(submission, user, () -> step.check(submission)) : checked;
        }

        @Override
        protected Decision checkPermission() throws Exception {
            Submission submission = submission();
            return timed(submission, user, () -> {
                WriteThrough step = writeThrough();
                Decision admitted = step == null ? Decision.ACCEPT : step.admit(submission);
                return admitted instanceof Decision.Accept ? super.checkPermission() : admitted;
            });
        }

        @Override
        protected void prepareRules() {
            replicas.checks().forEach(check -> check.prepare(submission()));
        }

        @Override
        protected Decision checkRules() throws Exception {
            for (BatchCheck check : replicas.checks()) {
                Decision decision = check.check(submission());
                if (!(decision instanceof Decision.Accept)) {
                    return decision;
                }
            }
            return Decision.ACCEPT;
        }

        private @Nullable WriteThrough writeThrough() {
            return edit() == null ? null : replicas.writeThroughOf(key);
        }

        private Submission submission() {
            return new Submission(key, member.clientId(), member.client(), member.declared(), claims, messages, edit(),
                    unreadable());
        }
    }
}
