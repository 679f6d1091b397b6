package dev.thalweg.rules.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.TypeCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules of a service. All threads may use it. */
public final class Rules {
    /** No rules. */
    public static final Rules NONE = new Rules(List.of(), "");
    /** The status with which a new document is rejected. Clients would answer 403 with another token. */
    public static final int REJECTED_DOCUMENT = 422;
    /** The release of the type of a rule that belongs to the library, and so is as new as every author. */
    public static final int EVERY_RELEASE = Integer.MAX_VALUE;

    private static final int MAX_REASON_CHARACTERS = 1000;
    private static final int UPDATE_RETRY_SECONDS = 5;

    record Typed<T>(EditRule<T> rule, TypeCheck<T> type, DeclaredTypes declared) {}

    private final List<Typed<?>> rules;
    private final String tenantId;

    private Rules(List<Typed<?>> rules, String tenantId) {
        this.tenantId = tenantId;
        this.rules = rules;
    }

    /** Returns these rules followed by another one. */
    public <T> Rules and(EditRule<T> rule) {
        List<Typed<?>> more = new ArrayList<>(rules);
        more.add(new Typed<>(rule, Declarations.get().check(rule.type()), new DeclaredTypes(rule.type())));
        return new Rules(more, tenantId);
    }

    /** Returns whether the rule to which a service has passed an edit has rejected it. */
    public static boolean isRejected(Edit<?> edit) {
        return edit instanceof RuleCall<?> call && call.isRejected();
    }

    /** Rejects an edit in a rule of the library. */
    public static void reject(Edit<?> edit, Reason reason) {
        if (edit instanceof RuleCall<?> call) {
            call.reject(new Rejection(reason, null, null));
        } else {
            edit.reject(reason.sentence());
        }
    }

    /** Returns whether the author of an edit that a service has passed to a rule may manage the document. */
    public static boolean isOfManager(Edit<?> edit) {
        return edit instanceof RuleCall<?> call && Scopes.contain(call.scopes(), Scopes.MANAGE);
    }

    /** Returns whether a rule belongs to the library, as that for the authors of comments does. */
    public static boolean isOfLibrary(EditRule<?> rule) {
        return rule.type().schema().release() == EVERY_RELEASE;
    }

    /** Returns whether there are no rules. */
    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Returns the rules that apply to a document. Throws what their predicates throw. */
    public Rules of(String documentId) {
        return of(tenantId, documentId);
    }

    /** Does the same in a service that has tenants. */
    public Rules of(String tenant, String documentId) {
        List<Typed<?>> some = new ArrayList<>(rules);
        some.removeIf(each -> !each.rule.appliesTo(documentId));
        return some.isEmpty() ? NONE : new Rules(some, tenant);
    }

    /**
     * Must be called before any check applies a batch. The first edit of a tree then appears as a change of its initial
     * value, and not as the addition of all its nodes.
     */
    public void prepare(ReplicaBatch batch) {
        rules.forEach(each -> each.declared.showInitial(batch.replica().container()));
    }

    /** Applies a batch to its replica, and passes it to all of these rules. Throws what a rule throws. */
    public Decision check(ReplicaBatch batch, EditAuthor author) {
        BatchChanges changes = ChangeRecorder.apply(batch);
        // A client sends the id allocations of a rejected batch again, which no rule may prevent.
        return changes.refusal() == null && !changes.edits ? Decision.ACCEPT
                : check(new RuleCall.Subject(tenantId, batch.replica(), batch, changes, author));
    }

    /**
     * Does the same for the content of a new document.
     *
     * @param source has the first summary as clients will read it
     * @return the reason of the first rejection, or null
     */
    public @Nullable Reason checkNew(ChannelTypes types, ReplicaSource source, EditAuthor author) {
        ContainerReplica replica;
        try {
            replica = new ContainerReplica(types, source);
        } catch (ProtocolException | ReplicaTooLarge e) {
            return Reasons.failed("the document cannot be checked: " + e.getMessage());
        }
        Decision decision = check(
                new RuleCall.Subject(tenantId, replica, null, ChangeRecorder.content(replica), author));
        return decision instanceof Decision.Reject reject ? reject.rejection().cause() : null;
    }

    private Decision check(RuleCall.Subject subject) {
        BatchChanges changes = subject.changes();
        try {
            Reason refusal = changes.refusal();
            if (refusal != null) {
                return refuse(subject, new Rejection(refusal, null, null), rules);
            }
            // A rule can rely on its type, and on those of the others.
            for (Typed<?> each : rules) {
                Rejection rejection = mismatch(each.type, changes);
                if (rejection == null && subject.batch() == null && !isOfLibrary(each.rule)
                        && !ReservedIds.isReserved(subject.replica().container().documentId())) {
                    rejection = each.type.missing(subject.replica().container().initialObjects().keySet());
                }
                if (rejection != null) {
                    return refuse(subject, rejection, List.of(each));
                }
            }
            for (Typed<?> each : rules) {
                Rejection rejection = new RuleCall<>(each, subject).run();
                if (rejection != null) {
                    return refuse(subject, rejection, List.of(each));
                }
            }
            return Decision.ACCEPT;
        } finally {
            changes.expire();
        }
    }

    /* The rules of an earlier release cannot tell an invalid edit from one that the author's release permits. */
    private Decision refuse(RuleCall.Subject subject, Rejection rejection, List<Typed<?>> objecting) {
        ReplicaBatch batch = subject.batch();
        int own = release(rules);
        if (batch != null && batch.release() > own && release(objecting) >= 0) {
            return new Decision.Defer(Reasons.laterRelease(batch.release(), own), UPDATE_RETRY_SECONDS);
        }
        String field = rejection.field();
        String code = rejection.code();
        return new Decision.Reject(new Rejection(new Reason(shortened(rejection.reason()), rejection.cause().labels()),
                field == null ? null : shortened(field), code == null ? null : shortened(code)));
    }

    /* Returns -1 if all are rules of the library. */
    private static int release(List<Typed<?>> some) {
        int highest = -1;
        for (Typed<?> each : some) {
            highest = isOfLibrary(each.rule) ? highest : Math.max(highest, each.rule.type().schema().release());
        }
        return highest;
    }

    private static String shortened(String text) {
        return text.length() <= MAX_REASON_CHARACTERS ? text : text.substring(0, MAX_REASON_CHARACTERS);
    }

    private static @Nullable Rejection mismatch(TypeCheck<?> type, BatchChanges changes) {
        for (BatchChanges.Written part : changes.written) {
            Rejection rejection = type.structure(part.name(), part.object());
            if (part.object() instanceof SharedTree tree) {
                Set<Object> checked = new HashSet<>();
                for (int i = 0; rejection == null && i < part.found().placed.size(); i++) {
                    Findings.Placed placed = part.found().placed.get(i);
                    rejection = type.node(part.name(), tree, placed.path(), placed.whole(), checked);
                }
            } else {
                for (int i = 0; rejection == null && i < part.found().changes.size(); i++) {
                    Findings.Local change = part.found().changes.get(i);
                    JsonValue value = change.kind() == Change.Kind.SET ? change.after().get() : null;
                    rejection = value == null ? null : type.value(part.name(), change.path(), value);
                }
            }
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }
}
