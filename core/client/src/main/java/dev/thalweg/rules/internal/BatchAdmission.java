package dev.thalweg.rules.internal;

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
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one complete batch is stored. The server and the service in memory both extend this class, so they
 * refuse the same batches for the same reasons. The first check that fails decides:
 *
 * <ol>
 * <li>The batch misses a copy of removed content, or adds an attachment whose bytes the document lacks.
 * <li>The batch is malformed, or is a late edit.
 * <li>The {@linkplain PartLimits token} or a rule forbids the batch.
 * <li>The batch makes the document too large.
 * </ol>
 *
 * <p>Some problems appear only while a check applies the batch to the replica. These replace the reason of that check, and
 * so does a {@linkplain SuggestionDecisions suggestion that has changed}.
 */
public abstract class BatchAdmission {
    private static final int RETRY_SECONDS = 1;

    private final Client author;
    private final List<String> declared;
    private final List<SequencedMessage> messages;
    private @Nullable ReplicaBatch edit;
    private @Nullable Decision unreadable;

    /**
     * @param author   has the user and the granted scopes
     * @param declared the scopes that the author has stated, which tell what it can do with a deferred edit
     */
    protected BatchAdmission(Client author, List<String> declared, List<SequencedMessage> messages) {
        this.author = author;
        this.declared = declared;
        this.messages = messages;
    }

    /** Returns whether the messages of a batch need a decision. A single noop needs none. */
    public static boolean isNeeded(List<SequencedMessage> messages) {
        return messages.size() > 1 || !messages.isEmpty() && messages.get(0).type() != MessageType.NOOP;
    }

    /**
     * Runs the checks. An accepted batch is in the replica afterwards, if it could be read.
     *
     * @param needs receives the estimated bytes for decoding the batch, and may throw
     * @throws Exception what a rule or the service throws. The decision is then {@link #failed}
     */
    public final Decision decide(LongConsumer needs) throws Exception {
        if (messages.size() > 1 || messages.get(0).type() != MessageType.SUMMARIZE) {
            decode(needs);
        }
        ReplicaBatch batch = edit;
        if (batch != null) {
            boolean rebases = declared.contains(Rebasing.SCOPE);
            if (declared.contains(Rebasing.RETURNS_LATE)) {
                batch.checkLateEdits();
            }
            if (rebases && batch.missesCopy()) {
                return Decision.outdated();
            }
            if (lacksBytes(batch)) {
                return rebases ? new Decision.Defer(Reasons.missingBytes(), RETRY_SECONDS)
                        : new Decision.Reject(Reasons.missingBytes());
            }
        }
        return checkContent();
    }

    /** Returns the decision after {@link #decide} has thrown. */
    public final Decision failed() {
        // A check may have failed only because it has applied a batch that is malformed.
        return hasProblem() ? problem() : new Decision.Defer(Reasons.checkFailed(), RETRY_SECONDS);
    }

    /** Returns whether the batch has a problem of its own. An exception of a check is then not worth reporting. */
    public final boolean hasProblem() {
        return !(problem() instanceof Decision.Accept);
    }

    /** Returns whether the replica contains the batch, so that it must be discarded unless the batch is stored. */
    public final boolean applied() {
        return edit != null && edit.applied();
    }

    /** Returns the decoded batch. It is null for a summarize message, and if the service cannot read the batch. */
    public final @Nullable ReplicaBatch edit() {
        return edit;
    }

    /** Returns the decision of a check that needs a batch which the service cannot read. It is null for other batches. */
    public final @Nullable Decision unreadable() {
        return unreadable;
    }

    /**
     * Returns the replica with all messages before the batch, or null if the document cannot be read.
     *
     * @param limited whether the author's token is limited to parts, so that its edits are never stored unchecked
     */
    protected abstract @Nullable ContainerReplica replica(boolean limited) throws Exception;

    /** Returns why {@link #replica} has returned null. */
    protected abstract String whyUnreadable();

    /** Returns whether the document has the bytes of an attachment. The id is any text that a client has sent. */
    protected abstract boolean hasBlob(String id) throws Exception;

    /** Returns whether the document has rules. */
    protected abstract boolean hasRules();

    /** Called before any check applies the batch. */
    protected abstract void prepareRules();

    /** Passes the batch to the rules, which may apply it. */
    protected abstract Decision checkRules() throws Exception;

    /** Runs the checks from the second on. The server overrides this to add its quota and its write to other stores. */
    protected Decision checkContent() throws Exception {
        ReplicaBatch batch = edit;
        if (batch == null) {
            return checkPermission();
        }
        if (hasProblem()) {
            return problem();
        }
        // Other edits are stored unchecked when the document has become too large for a replica.
        ContainerSize size = batch.replica().size();
        Supplier<Decision> growth = size.mayExceed(batch) && (isLimited() || hasRules()) ? size.before(batch) : null;
        SuggestionDecisions suggestions = SuggestionDecisions.watch(batch);
        Decision decision = checkPermission().conclude(batch);
        decision = suggestions == null ? decision : suggestions.conclude(decision);
        return growth != null && decision instanceof Decision.Accept ? growth.get() : decision;
    }

    /** Runs the third check. It calls the application's code, so the server overrides this to limit its time. */
    protected Decision checkPermission() throws Exception {
        prepareRules();
        Decision decision = PartLimits.check(author, messages, edit, unreadable);
        return decision instanceof Decision.Accept ? checkRules() : decision;
    }

    private void decode(LongConsumer needs) throws Exception {
        ContainerReplica replica = replica(isLimited());
        if (replica == null) {
            unreadable = Decision.unreadable(whyUnreadable());
            return;
        }
        try {
            edit = replica.prepare(messages, needs);
        } catch (ReplicaTooLarge e) {
            unreadable = Decision.tooLarge(e);
        }
    }

    /* No summary could be written with such an attachment. An erasure deletes an upload if an unused one has the same bytes. */
    private boolean lacksBytes(ReplicaBatch batch) throws Exception {
        for (ReplicaOperation operation : batch.operations()) {
            if (operation.type().equals("blobAttach") && operation.metadata().get("blobId") instanceof JsonString id
                    && !hasBlob(id.value())) {
                return true;
            }
        }
        return false;
    }

    private Decision problem() {
        return Decision.of(edit == null ? null : edit.problem());
    }

    private boolean isLimited() {
        return !Scopes.contain(author.scopes(), Scopes.WRITE);
    }
}
