package org.example.board;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.Change;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.Notifier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.example.board.BoardDocuments.Cards;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.util.UriUtils;

/** Fills the bell: Thalweg notifies of mentions and replies, and this application of assignments. */
@Configuration
class Notifications {
    @Bean
    Inbox inbox(Accounts accounts) {
        return Inbox.of("comments", (_, board) -> accounts.title(board).map(title -> new Inbox.Page(title, "/#/" + board)))
                .nodes((_, board, node) -> Optional.of(node).filter(each -> each.type().equals("board.Card"))
                        .map(card -> new Inbox.Page(card.text("title"),
                                "/#/" + board + "/" + UriUtils.encode(card.id(), UTF_8))))
                .notices(notice -> Optional.of(notice.key().split(" ", 2)[1] + " has assigned you this card"));
    }

    /** The history knows who has assigned a card. If a call is repeated, so are its keys, which then notify nobody. */
    @Bean
    Projection<Cards> assignments(ThalwegClient client, Notifier notifier, JdbcClient sql) {
        return Projection.of("assignments", BoardDocuments.CARDS, _ -> true, state -> {
            String board = state.documentId();
            if (!state.deleted() && state.read(cards -> cards.all().anyMatch(card -> card.assignee().isPresent()))) {
                int from = sql.sql("select sequence_number from notified where board = ?").param(board)
                        .query(Integer.class).optional().orElse(0);
                for (StoredEdit edit : edits(client, board, from, state.sequenceNumber())) {
                    String author = edit.user().id();
                    for (Change change : edit.changes()) {
                        if (isAssignment(change) && change.after() instanceof JsonString name
                                && !name.value().equals(author)) {
                            notifier.send(name.value(), board, change.identifiers().getLast(),
                                    edit.sequenceNumber() + " " + author);
                        }
                    }
                }
            }
            sql.sql("merge into notified values (?, ?)").params(board, state.sequenceNumber()).update();
        });
    }

    private static boolean isAssignment(Change change) {
        return change.part().equals("board") && change.kind() == Change.Kind.SET && !change.path().isEmpty()
                && change.path().getLast().equals("assignee");
    }

    private static List<StoredEdit> edits(ThalwegClient client, String board, int from, int to) {
        try {
            return from < to ? client.changes(board, from, to).join() : List.of();
        } catch (CompletionException error) {
            // The history of a board that nobody has edited for a year is gone.
            if (error.getCause() instanceof ServiceException cause && cause.failure().code() == 410) {
                return List.of();
            }
            throw error;
        }
    }
}
