package org.example.board;

import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import org.example.board.Accounts.Role;
import org.example.board.BoardDocuments.Card;
import org.example.board.BoardDocuments.Column;
import org.example.board.BoardDocuments.Contents;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Decides about each edit before it is stored or reaches other users, whichever program has made it. */
@Configuration
class Rules {
    /** The owner can limit the cards of a column. No page could ensure that, because it does not know concurrent moves. */
    @Bean
    EditRule<Contents> columnLimits(Accounts accounts) {
        return EditRule.of(BoardDocuments.TYPE, id -> true, edit -> {
            boolean setsLimit = !edit.changed("limits", Double.class).isEmpty();
            if (setsLimit && !accounts.hasRole(edit.userId(), edit.documentId(), Role.OWNER)) {
                edit.reject("Only the owner sets limits.");
            } else if (setsLimit || fillsColumn(edit)) {
                checkLimits(edit);
            }
        });
    }

    /* A limit belongs to the id of a column, so a column with a new id counts, too. Typing needs no check. */
    private static boolean fillsColumn(Edit<Contents> edit) {
        return edit.changed(Card.class).stream().anyMatch(card -> card.before() == null || card.moved())
                || !edit.changed(Column.class, "id", String.class).isEmpty();
    }

    private static void checkLimits(Edit<Contents> edit) {
        for (var column : edit.after().cards().columns()) {
            Double limit = edit.after().limits().get(column.get("id", String.class).value()).orElse(null);
            int cards = column.array("cards", Card.class).size();
            if (limit != null && cards > limit) {
                edit.reject("“%s” would have %d cards, and its limit is %d."
                        .formatted(column.get("title", String.class).value(), cards, limit.intValue()));
            }
        }
    }
}
