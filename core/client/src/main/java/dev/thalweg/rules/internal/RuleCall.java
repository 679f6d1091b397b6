package dev.thalweg.rules.internal;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.protocol.internal.Authorities;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.NodeChange;
import dev.thalweg.rules.ValueChange;
import dev.thalweg.schema.internal.UnreadableValue;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One call of one rule. */
final class RuleCall<T> implements Edit<T> {
    /**
     * What all rules are asked about.
     *
     * @param batch null for a new document
     */
    record Subject(String tenantId, ContainerReplica replica, @Nullable ReplicaBatch batch, BatchChanges changes,
            EditAuthor author) {}

    /* The causes of an exception can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private final Rules.Typed<T> typed;
    private final Subject subject;
    private final String documentId;
    private final List<Change> changes;
    private final TypedChanges typedChanges;
    private @Nullable T after;
    private @Nullable Rejection rejection;
    private boolean returned;

    RuleCall(Rules.Typed<T> typed, Subject subject) {
        this.typed = typed;
        this.subject = subject;
        documentId = subject.replica.container().documentId();
        changes = subject.changes.forRules(typed.declared().withoutUpgrades(subject.changes));
        typedChanges = new TypedChanges(typed.declared(), subject.changes);
    }

    /** Returns the rejection, or null. Throws what the rule throws, unless a stored value is the cause. */
    @Nullable
    Rejection run() {
        try {
            // An edit can have no changes at all, such as the upload of an attachment.
            if (!changes.isEmpty() || subject.changes.changes().isEmpty() || creates()) {
                typed.rule().check(this);
            }
        } catch (RuntimeException e) {
            // The rule would fail each time, and the edit that corrects the value would wait behind this one.
            UnreadableValue value = unreadable(e);
            if (value == null) {
                throw e;
            }
            reject(new Rejection(Reasons.failed(String.valueOf(value.getMessage())), value.field(),
                    Rejection.UNREADABLE_VALUE));
        } finally {
            returned = true;
        }
        return rejection;
    }

    List<String> scopes() {
        return subject.author.scopes();
    }

    boolean isRejected() {
        return rejection != null;
    }

    private @Nullable UnreadableValue unreadable(RuntimeException thrown) {
        Throwable cause = thrown;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
            Throwable[] suppressed = cause.getSuppressed();
            Throwable found = cause instanceof UnreadableValue || suppressed.length == 0 ? cause : suppressed[0];
            if (found instanceof UnreadableValue value && documentId.equals(value.documentId())) {
                return value;
            }
        }
        return null;
    }

    @Override
    public String tenantId() {
        return subject.tenantId;
    }

    @Override
    public String documentId() {
        return documentId;
    }

    @Override
    public String userId() {
        return user().get("id") instanceof JsonString id ? id.value() : "";
    }

    @Override
    public JsonObject user() {
        return subject.author.user();
    }

    @Override
    public Set<String> authorities() {
        return Authorities.in(subject.author.scopes());
    }

    @Override
    public boolean creates() {
        return subject.batch == null;
    }

    @Override
    public boolean concurrent() {
        requireRunning();
        return subject.batch != null && subject.batch.concurrent();
    }

    @Override
    public List<Change> changes() {
        return changes;
    }

    @Override
    public <N> List<NodeChange<N>> changed(Class<N> nodes) {
        requireRunning();
        return typedChanges.nodes(nodes);
    }

    @Override
    public <V> List<ValueChange<V>> changed(Class<?> nodes, String field, Class<V> values) {
        requireRunning();
        return typedChanges.fields(nodes, field, values);
    }

    @Override
    public <V> List<ValueChange<V>> changed(String part, Class<V> values) {
        requireRunning();
        return typedChanges.entries(part, values);
    }

    @Override
    public T after() {
        requireRunning();
        if (after == null) {
            after = typed.type().in(subject.replica.container());
        }
        return after;
    }

    @Override
    public void reject(String reason) {
        reject(null, null, reason);
    }

    @Override
    public void reject(@Nullable String field, @Nullable String code, String reason) {
        reject(new Rejection(Objects.requireNonNull(reason, "reason"), field, code));
    }

    void reject(Rejection given) {
        requireRunning();
        if (rejection == null) {
            rejection = given;
        }
    }

    private void requireRunning() {
        if (returned) {
            throw new IllegalStateException("the rule has returned for this edit of " + documentId);
        }
    }
}
