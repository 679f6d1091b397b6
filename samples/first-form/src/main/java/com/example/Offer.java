package com.example;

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

record Offer(TypedTree<Fields> fields, SharedString terms, Comments comments) {
    enum Status { DRAFT, APPROVED }

    record Item(@Identifier String id, String article, BigDecimal price) {}

    record Fields(String title, Status status, Optional<LocalDate> validUntil, List<Item> items) {}

    static final DocumentType<Offer> TYPE = DocumentType.of(parts -> new Offer(
            parts.tree("fields", TreeTypes.of("offers", Fields.class)),
            parts.object("terms", SharedString.TYPE),
            Comments.in(parts, "comments")));
}
