package dev.thalweg.embedded;

import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.internal.ObservedCall;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.internal.session.RejectionLog;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;

/** A rule with the name that observers and the log get. */
record NamedRule<T>(String name, EditRule<T> rule) {
    /** Returns a rule that decides in the same way, inside the scopes of some observers. */
    EditRule<T> observed(List<CallObserver> observers) {
        return EditRule.of(rule.type(), (ReservedIds.Selector) rule::appliesTo,
                edit -> new ObservedCall(ObservedCall.RULE, name, edit.tenantId(), edit.documentId(), edit.userId())
                        .run(observers, () -> check(edit), () -> Rules.isRejected(edit)));
    }

    private void check(Edit<T> edit) {
        rule.check(edit);
        if (Rules.isRejected(edit)) {
            RejectionLog.rule(name, new DocumentKey(edit.tenantId(), edit.documentId()), edit.userId());
        }
    }
}
