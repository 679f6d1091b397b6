package dev.thalweg.stub;

import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedCell;

/** The rule of the demo page's tab "Rule". The page shows the method {@code check} as it is written here. */
final class DemoRule {
    /** The beginning of the ids of the documents that have this rule. */
    static final String PREFIX = "thalweg-demo-rule-";

    static final DocumentType<Order> TYPE = DocumentType.of(parts -> new Order(
            parts.cell("sandbags", Codecs.integer(0, Integer.MAX_VALUE)), parts.cell("approved", Codecs.BOOL)));

    static final EditRule<Order> RULE = EditRule.of(TYPE, id -> id.startsWith(PREFIX), DemoRule::check);

    /** An order of sandbags. */
    record Order(TypedCell<Integer> sandbags, TypedCell<Boolean> approved) {
        int amount() {
            return sandbags.get().orElse(0);
        }
    }

    private DemoRule() {}

    static void check(Edit<Order> edit) {
        if (edit.after().amount() > 500) {
            edit.reject("sandbags", "The depot has 500 bags");
        }
        var approvals = edit.changed("approved", Boolean.class);
        if (!approvals.isEmpty()
                && !edit.userId().startsWith("demo-B")) {
            edit.reject("approved", "Only B approves orders");
        }
    }
}
