package org.example.assistant;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Optional;

/** What staff and the customer share. Its id is the customer's login, a colon, and a title. */
record Contract(TypedTree<Terms> terms, SharedString text, Comments comments) {
    static final DocumentType<Contract> TYPE = DocumentType.of(parts -> new Contract(
            parts.tree("terms", TreeTypes.of("contract", Terms.class), Terms.EMPTY),
            parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));

    /** The fields above the text. They are not in the Word file. */
    record Terms(Optional<BigDecimal> annualFee, Optional<Integer> paymentDays, Optional<LocalDate> start) {
        static final Terms EMPTY = new Terms(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** An id is ASCII without spaces and percent signs. */
    static String idOf(String customer, String title) {
        return customer + ":" + URLEncoder.encode(title, StandardCharsets.UTF_8).replace('%', '~');
    }

    /** Returns the customer and the title. */
    static String nameOf(String id) {
        return URLDecoder.decode(id.replaceAll("~(?=\\p{XDigit}{2})", "%"), StandardCharsets.UTF_8);
    }

    static String customerOf(String id) {
        return id.split(":", 2)[0];
    }
}
