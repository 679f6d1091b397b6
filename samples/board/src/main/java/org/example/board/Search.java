package org.example.board;

import dev.thalweg.jvm.Projection;
import dev.thalweg.richtext.RichTexts;
import java.util.List;
import org.example.board.BoardDocuments.Card;
import org.example.board.BoardDocuments.Cards;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/** Searches the cards of all boards, in a table that Thalweg keeps in step with their documents. */
@Service
class Search {
    record Hit(String board, String boardTitle, String id, String title, String text) {}

    private record Row(Card card, String text) {}

    private final JdbcClient sql;

    Search(JdbcClient sql) {
        this.sql = sql;
    }

    /** The handler is called a second after the last edit of a board, and after a restart for what it has missed. */
    @Bean
    Projection<Cards> cardTable(TransactionTemplate transactions) {
        return Projection.of("cards", BoardDocuments.CARDS, id -> true, state -> {
            List<Row> rows = state.deleted() ? List.of() : state.read(Search::rows);
            transactions.executeWithoutResult(transaction -> {
                sql.sql("delete from cards where board = ?").param(state.documentId()).update();
                rows.forEach(row -> sql.sql("insert into cards values (?, ?, ?, ?, ?)").params(state.documentId(),
                        row.card().id(), row.card().title(), row.text(), row.card().finished().orElse(null)).update());
            });
        });
    }

    private static List<Row> rows(Cards board) {
        return board.all().map(card -> new Row(card, board.description(card, RichTexts::toPlainText))).toList();
    }

    /** Returns the first 100 cards that contain a text, on the boards of a user. */
    List<Hit> find(String user, String query) {
        return sql.sql("""
                select c.board, b.title as board_title, c.id, c.title, left(c.text, 200) as text
                from members m join boards b on b.id = m.board join cards c on c.board = m.board
                where m.name = ? and locate(lower(?), lower(c.title || char(10) || c.text)) > 0
                order by b.title, c.title limit 100""").params(user, query).query(Hit.class).list();
    }
}
