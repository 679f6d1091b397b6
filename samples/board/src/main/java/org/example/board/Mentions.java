package org.example.board;

import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import java.time.Instant;
import java.security.Principal;
import java.util.List;
import org.example.board.BoardDocuments.Card;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tells members of a board that a comment mentions them. */
@RestController
class Mentions {
    record Mention(String id, String board, String boardTitle, String card, String sender, String body) {}

    private final JdbcClient sql;
    private final Accounts accounts;
    private final ThalwegClient client;

    Mentions(JdbcClient sql, Accounts accounts, ThalwegClient client) {
        this.sql = sql;
        this.accounts = accounts;
        this.client = client;
    }

    @Bean
    Projection<?> mentionTable() {
        return ReviewEvents.of("mentions", "comments", id -> true).since(Instant.EPOCH).onMention(this::add).projection();
    }

    private void add(ReviewEvent.Mentioned event) {
        String name = event.mentioned().id();
        // A comment can name anybody.
        if (event.comment() == null || name.equals(event.user().id())
                || accounts.board(name, event.documentId()).isEmpty()) {
            return;
        }
        String card = client.read(event.documentId(), BoardDocuments.CARDS, board -> board.tree().root().value()
                .columns().stream().flatMap(column -> column.cards().stream())
                .filter(each -> each.description().equals(event.text())).map(Card::id).findAny().orElse("")).join();
        try {
            sql.sql("insert into mentions values (?, ?, ?, ?, ?, ?, ?)").params(event.id(), name, event.time(),
                    event.documentId(), card, event.user().id(), event.comment().body()).update();
        } catch (DuplicateKeyException repeated) {
            // An event can arrive again, with the same id.
        }
    }

    /** Returns the latest 20 on the boards that the user may still open. */
    @GetMapping("/api/mentions")
    List<Mention> latest(Principal user) {
        return sql.sql("""
                select n.id, n.board, b.title as board_title, n.card, n.sender, n.body
                from mentions n join members m on m.board = n.board and m.name = n.name join boards b on b.id = n.board
                where n.name = ? order by n.received desc limit 20""").param(user.getName()).query(Mention.class).list();
    }
}
