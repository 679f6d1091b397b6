package org.example.approval;

import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import java.math.BigDecimal;
import java.util.List;
import org.example.approval.Request.Item;
import org.example.approval.Request.Purchase;
import org.example.approval.Request.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Decides about each edit before it is stored or reaches other users, whichever program has made it. */
@Configuration
class Rules {
    /** The first rejection of an edit counts. */
    @Bean
    EditRule<Request> workflow() {
        return EditRule.of(Request.TYPE, id -> true, Rules::check);
    }

    private static void check(Edit<Request> edit) {
        if (edit.creates()) {
            require(edit, edit.userId().equals("backend"), null, "Only the application creates requests.");
            return;
        }
        var root = edit.after().purchase().root();
        var steps = edit.changed(Purchase.class, "status", Status.class);
        Status before = steps.isEmpty() ? root.get("status", Status.class).value() : steps.getFirst().before();
        boolean edited = edit.changes().stream().anyMatch(change -> !change.part().equals("comments")
                && !(change.part().equals("purchase") && change.path().equals(List.of("status"))));
        require(edit, !edited || before == Status.DRAFT, null, "Only a draft can be edited.");
        require(edit, edit.changed(Purchase.class, "requester", String.class).isEmpty(), null,
                "The requester cannot be changed.");
        if (!edit.changed(Item.class).isEmpty()) {
            checkItems(edit, root.value());
        }
        if (!steps.isEmpty()) {
            checkStep(edit, before, root.value());
        }
    }

    private static void checkItems(Edit<Request> edit, Purchase purchase) {
        for (Item item : purchase.items()) {
            require(edit, item.quantity() > 0, "quantity", "Order at least one.");
            require(edit, item.price().signum() >= 0 && item.price().scale() <= 2, "price",
                    "A price is not negative, and has at most two decimals.");
        }
        require(edit, purchase.total().compareTo(new BigDecimal(10_000)) <= 0, null, "The total is at most €10,000.");
    }

    private static void checkStep(Edit<Request> edit, Status before, Purchase purchase) {
        require(edit, before != Status.APPROVED, null, "An approval is final.");
        if (purchase.status() == Status.SUBMITTED) {
            require(edit, !purchase.title().isBlank(), "title", "Enter a title first.");
            require(edit, !edit.after().reason().getText().isBlank(), "reason", "Give a reason first.");
            require(edit, !purchase.items().isEmpty(), null, "Add an item first.");
        } else if (purchase.status() == Status.APPROVED) {
            require(edit, before == Status.SUBMITTED, null, "The request is not submitted.");
            require(edit, edit.authorities().contains("ROLE_APPROVER"), null, "You are not an approver.");
            require(edit, !edit.userId().equals(purchase.requester()), null, "You cannot approve your own request.");
            require(edit, !edit.concurrent(), null, "The request has changed. Please check it again.");
        }
    }

    private static void require(Edit<Request> edit, boolean condition, String field, String reason) {
        if (!condition) {
            edit.reject(field, null, reason);
        }
    }
}
