package org.example.board;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.EditOutcome;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.TypedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.example.board.BoardDocuments.Card;
import org.example.board.BoardDocuments.Contents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Moves finished cards from their boards into a table, while users edit them. */
/*
 * No transaction covers both stores. So the job writes the row first, removes the card only if it is still the same, and
 * never deletes a row. A row counts while its card is not on the board. That also covers a job that has died between the two
 * steps, and a card that a restore or an undo has brought back.
 */
@Service
class Archive {
    record Entry(String id, String title, String text) {}

    private record Due(String board, String id) {}

    private record Copy(Card card, String text, Export.Markdown markdown) {}

    private static final Logger LOG = LoggerFactory.getLogger(Archive.class);

    private final ThalwegClient client;
    private final JdbcClient sql;
    private final Duration delay;

    Archive(ThalwegClient client, JdbcClient sql, @Value("${board.archive-after}") Duration delay) {
        this.client = client;
        this.sql = sql;
        this.delay = delay;
    }

    /** The table of the search tells which boards to open. A card that stays is tried again in the next run. */
    @Scheduled(fixedDelayString = "${board.archive-every}")
    void run() {
        Instant limit = Instant.now().minus(delay);
        sql.sql("select board, id from cards where finished < ?").param(limit).query(Due.class).list().stream()
                .collect(Collectors.groupingBy(Due::board)).forEach((board, cards) -> {
                    try (var document = client.openExisting(board, BoardDocuments.TYPE).join()) {
                        for (Due card : cards) {
                            archive(document, card.id(), limit);
                        }
                    } catch (IOException | RuntimeException error) {
                        LOG.warn("The cards of the board {} are archived later", board, error);
                    }
                });
    }

    private void archive(SharedDocument<Contents> document, String id, Instant limit) throws IOException {
        Optional<Copy> copy = document.read(board -> copy(board, id, limit));
        if (copy.isEmpty()) {
            return;
        }
        // The service deletes the images of removed cards after some time.
        var zip = new ByteArrayOutputStream();
        Export.zip(document, "card.md", copy.get().markdown(), zip);
        sql.sql("merge into archive values (?, ?, ?, ?, ?, ?)").params(document.id(), id, copy.get().card().title(),
                copy.get().text(), zip.toByteArray(), Instant.now()).update();
        // The comparison finds the edits that have arrived meanwhile. Those that are on their way return the removal.
        EditOutcome outcome = document.submit(board -> {
            if (copy.equals(copy(board, id, limit))) {
                board.cards().find(id).ifPresent(TypedNode::remove);
            }
        }).join();
        if (outcome instanceof EditOutcome.Returned returned) {
            LOG.info("A card of the board {} stays for now: {}", document.id(), returned.reason());
        }
    }

    /** Returns nothing for a card that is gone, is not finished, or is still being discussed. */
    private static Optional<Copy> copy(Contents board, String id, Instant limit) {
        return board.cards().find(id).map(TypedNode::value)
                .filter(card -> card.finished().filter(limit::isAfter).isPresent() && !isDiscussed(board, card))
                .map(card -> new Copy(card, board.cards().description(card, RichTexts::toPlainText),
                        Export.card(board.cards(), card)));
    }

    private static boolean isDiscussed(Contents board, Card card) {
        return board.cards().objects().find(card.description(), SharedString.TYPE)
                .filter(text -> !Suggestions.list(text).isEmpty()
                        || board.comments().threads(text).stream().anyMatch(thread -> thread.resolved() == null))
                .isPresent();
    }

    /** Returns the latest 100 cards. */
    List<Entry> list(String board) {
        return sql.sql("""
                select id, title, text from archive a
                where board = ? and not exists (select 1 from cards c where c.board = a.board and c.id = a.id)
                order by archived desc limit 100""").param(board).query(Entry.class).list();
    }

    Optional<byte[]> zip(String board, String id) {
        return sql.sql("select zip from archive where board = ? and id = ?").params(board, id)
                .query((row, _) -> row.getBytes(1)).optional();
    }
}
