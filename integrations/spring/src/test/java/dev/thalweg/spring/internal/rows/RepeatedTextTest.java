package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Catalog.append;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The tables have edits of texts that the service has lost. After its restart, a refresh comes before their authors. */
@Tag("slow")
class RepeatedTextTest {
    private static final String NOTES = "Order 2 valves";
    private static final String BODY = "<p class=\"lead\">Order 2 valves</p>";

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    /** @param lost each is a batch that only the tables get; {@code written} is the row after them */
    private record Case(List<Consumer<Page>> lost, String written, List<Consumer<Page>> offline, String expected) {}

    private static final List<Case> CASES = List.of(
            new Case(List.of(insert(7, "00")), row("Order 200 valves"), List.of(), row("Order 200 valves")),
            new Case(List.of(insert(7, "2")), row("Order 22 valves"), List.of(insert(8, "5"), remove(7, 8)),
                    row("Order 25 valves")),
            new Case(List.of(insert(0, "x"), remove(0, 1), insert(14, "s")), row("Order 2 valvess"),
                    List.of(), row("Order 2 valvess")),
            new Case(List.of(insert(14, " for"), insert(18, " the")), row("Order 2 valves for the"),
                    List.of(insert(22, " west"), insert(27, " pump")), row("Order 2 valves for the west pump")),
            new Case(List.of(remove(8, 14).andThen(insert(8, "vanes"))), row("Order 2 vanes"), List.of(),
                    row("Order 2 vanes")),
            new Case(List.of(page -> {
                append(page.body(), " today");
                append(page.teaser(), " offer");
                page.form().root().set("name", "Valve");
            }), "Valve|New offer|" + NOTES + "|<p class=\"lead\">Order 2 valves today</p>", List.of(),
                    "Valve|New offer|" + NOTES + "|<p class=\"lead\">Order 2 valves today</p>"));

    private final List<SharedDocument<Page>> pages = new ArrayList<>();
    private final Queue<String> returned = new ConcurrentLinkedQueue<>();
    private JdbcTemplate sql;

    private static Consumer<Page> insert(int position, String words) {
        return page -> page.notes().insertText(position, words);
    }

    private static Consumer<Page> remove(int start, int end) {
        return page -> page.notes().removeText(start, end);
    }

    private static String row(String notes) {
        return "Pump|New|" + notes + "|" + BODY;
    }

    private String stored(int key) {
        return sql.queryForObject("select concat_ws('|', name, teaser, notes, body) from article where id = ?",
                String.class, key);
    }

    /* Each case is played with and without a store. */
    private static Case caseOf(int key) {
        return CASES.get(key / 2);
    }

    @Test
    void eachEditIsWrittenOnce(@TempDir Path folder) throws IOException, SQLException {
        int port = ChildProcess.freePort();
        try (DatabaseServer database = DatabaseServer.postgres();
                ThalwegClient ada = ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"),
                        new TokenIssuer("acme", Clinic.KEY).provider(JsonObject.of("id", JsonValue.of("ada")),
                                Scopes.ALL))) {
            sql = new JdbcTemplate(new DriverManagerDataSource(database.url()));
            try (var application = start(database, port)) {
                for (int key = 0; key < 2 * CASES.size(); key++) {
                    Catalog.insert(sql, key, NOTES, BODY);
                    open(application, ada, key, folder);
                }
                loseEdits(database);
            }
            sql.execute("drop trigger lose on thalweg.op");
            try (var application = start(database, port)) {
                RowLink link = application.getBean(RowLink.class);
                for (int key = 0; key < pages.size(); key++) {
                    repeat(link, key);
                }
                assertThat(returned).isEmpty();
                verifyEntries(link);
            }
        }
    }

    private static ConfigurableApplicationContext start(DatabaseServer database, int port) {
        return Clinic.start(Links.class, database.url(), "thalweg.embedded.port=" + port,
                "thalweg.embedded.database.url=" + database.url());
    }

    private static void prepare(RowLink link, long key) {
        soon().ignoreExceptions().until(() -> link.prepare(key).isPresent());
    }

    private void open(ConfigurableApplicationContext application, ThalwegClient client, int key, Path folder) {
        prepare(application.getBean(RowLink.class), key);
        String id = "article-" + key;
        SharedDocument<Page> document = result(key % 2 == 0 ? client.openExisting(id, Catalog.TYPE)
                : client.openExisting(id, Catalog.TYPE, folder));
        document.onReturnedWork(work -> returned.add(id));
        // A client joins with its first edit, and that must be stored.
        save(document, page -> page.form().root().set("name", "Pump"));
        pages.add(document);
    }

    /* The log waits while the link writes further batches, and then refuses all of them. */
    private void loseEdits(DatabaseServer database) throws SQLException {
        try (Connection lock = DriverManager.getConnection(database.url())) {
            lock.createStatement().execute("""
                    select pg_advisory_lock(7);
                    create function lose() returns trigger language plpgsql as
                      'begin perform pg_advisory_xact_lock(7); raise exception ''lost''; end';
                    create trigger lose before insert on thalweg.op for each row
                      when (new.message like '%"type":"op"%') execute function lose()""");
            for (int key = 0; key < pages.size(); key++) {
                caseOf(key).lost().forEach(pages.get(key)::edit);
            }
            for (int key = 0; key < pages.size(); key++) {
                int each = key;
                soon().untilAsserted(() -> assertThat(stored(each)).isEqualTo(caseOf(each).written()));
            }
            pages.forEach(SharedDocument::disconnect);
        }
    }

    private void repeat(RowLink link, int key) {
        SharedDocument<Page> document = pages.get(key);
        assertThat(document.isDirty()).isTrue();
        // The client then joins all batches but the oldest.
        document.edit(page -> page.setTypingInterval(1));
        caseOf(key).offline().forEach(document::edit);
        prepare(link, key);
        document.connect();
        result(document.synced());
        String expected = caseOf(key).expected();
        assertThat(stored(key)).as("row %d", key).isEqualTo(expected);
        soon().untilAsserted(() -> assertThat(document.<String>read(page -> page.teaser().getText() + "|"
                + page.notes().getText() + "|" + page.body().getText().strip()))
                .isEqualTo(expected.replaceAll("^\\w+\\||<[^>]*>", "")));
    }

    private void verifyEntries(RowLink link) {
        for (int key = 0; key < pages.size(); key++) {
            save(pages.get(key), page -> append(page.notes(), "."));
            assertThat(entries(key)).as("entries of row %d", key).isEqualTo(1);
            pages.get(key).close();
        }
        link.deleteDocument(0L);
        assertThat(entries(0)).isZero();
    }

    private Integer entries(int key) {
        return sql.queryForObject("select count(*) from thalweg_row_keys where document_id = ?", Integer.class,
                "article-" + key + "#written");
    }
}
