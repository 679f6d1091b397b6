package org.example.approval;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The document of a purchase request: the fields of its form, a text in which several users can type, and comments. */
record Request(TypedTree<Purchase> purchase, SharedString reason, Comments comments) {
    static final DocumentType<Request> TYPE = DocumentType.of(parts -> new Request(
            parts.tree("purchase", TreeTypes.of("approval", Purchase.class)),
            parts.object("reason", SharedString.TYPE), Comments.in(parts, "comments")));

    enum Status { DRAFT, SUBMITTED, APPROVED }

    record Item(@Identifier String id, String article, int quantity, BigDecimal price) {}

    record Purchase(String requester, Status status, String title, Optional<LocalDate> due, List<Item> items) {
        static Purchase draft(String requester) {
            return new Purchase(requester, Status.DRAFT, "", Optional.empty(), List.of());
        }

        BigDecimal total() {
            return items.stream().map(item -> item.price().multiply(BigDecimal.valueOf(item.quantity())))
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
        }
    }
}
