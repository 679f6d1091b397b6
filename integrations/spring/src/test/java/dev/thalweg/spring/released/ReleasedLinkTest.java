package dev.thalweg.spring.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.spring.released.Workshop.RepairForm;
import dev.thalweg.spring.released.Workshop.Sheet;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** The {@link Workshop} continues with the tables and documents that release 44f21930 has stored. Each test has its own row. */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedLinkTest {
    private static final String RELEASE = "44f21930";
    private static final long LIMIT_SECONDS = 60;

    private ReleasedApplication application;
    private JdbcTemplate sql;
    private ThalwegClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start(RELEASE, folder, Workshop::start);
        sql = application.sql();
        client = application.client();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    /* A refresh would mean that the stored document no longer stands for its rows. */
    private SharedDocument<Sheet> openWithoutRefresh(int key) throws Exception {
        SharedDocument<Sheet> sheet = client.openExisting("repair-" + key, Workshop.TYPE).get(LIMIT_SECONDS, SECONDS);
        assertThat(
                client.changes(sheet.id(), 0, sheet.sequenceNumber()).get(LIMIT_SECONDS, SECONDS).getLast().user().id())
                .as("the author of the last edit").isEqualTo("ada");
        return sheet;
    }

    private static void save(SharedDocument<Sheet> sheet, Consumer<Sheet> edit) throws Exception {
        sheet.edit(edit);
        sheet.synced().get(LIMIT_SECONDS, SECONDS);
    }

    private static RejectedEdit rejection(SharedDocument<Sheet> sheet, Consumer<Sheet> edit) throws Exception {
        CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
        sheet.onRejectedEdit(rejected::complete);
        sheet.edit(edit);
        return rejected.get(LIMIT_SECONDS, SECONDS);
    }

    private List<String> select(String query) {
        return sql.queryForList("select " + query, String.class);
    }

    @Test
    void listsDatesAndLongNumbersStandForTheirColumns() throws Exception {
        try (var sheet = openWithoutRefresh(1)) {
            assertThat(sheet.<RepairForm>read(parts -> parts.form().root().value())).isEqualTo(new RepairForm("Pump",
                    "111", "9007199254740993", Instant.parse("2026-11-05T08:30:15.250Z"), LocalDate.of(2027, 2, 28),
                    List.of(3L, 1L), List.of("wet", "urgent")));
            // Each is a conflict unless the old value of the document equals that of the table.
            save(sheet, parts -> {
                parts.form().root().set("serial", "9007199254740995");
                parts.form().root().set("received", Instant.ofEpochSecond(1_800_000_000));
                parts.form().root().set("due", LocalDate.of(2027, 3, 1));
                parts.form().root().array("tools", Long.class).remove(0);
                parts.form().root().array("tags", String.class).add("paid");
            });
        }
        assertThat(select(
                "concat_ws(' ', serial, cast(extract(epoch from received) as bigint), due) from repair where id = 1"))
                .containsExactly("9007199254740995 1800000000 2027-03-01");
        assertThat(select("tools_id from repair_tools where repair_id = 1")).containsExactly("1");
        assertThat(select("tags from repair_tags where repair_id = 1")).containsExactlyInAnyOrder("wet", "urgent",
                "paid");
    }

    @Test
    void textsKeepTheirCommentsSuggestionsAndMarkup() throws Exception {
        String report = select("report from repair where id = 2").getFirst();
        assertThat(report).contains("<strong>steel</strong>", "target=\"_blank\"", "<td>").doesNotContain("new");
        try (var sheet = openWithoutRefresh(2)) {
            save(sheet, parts -> {
                for (SharedString text : List.of(parts.notes(), parts.report())) {
                    var thread = parts.comments().threads(text).getFirst();
                    assertThat(text.getText(thread.from(), thread.to())).isEqualTo("steel");
                    assertThat(Suggestions.accept(text, Suggestions.list(text).getFirst().id())).isOne();
                }
            });
        }
        assertThat(select("notes from repair where id = 2"))
                .containsExactly("Fit a new steel valve 🔧\nCall <Mina> & Tom");
        assertThat(select("report from repair where id = 2")).containsExactly(report.replace("Fit a ", "Fit a new "));
    }

    @Test
    void aTextThatWasReadOnlyKeepsItsMarkupInAnEdit() throws Exception {
        try (var sheet = openWithoutRefresh(3)) {
            assertThat(List.of("form", "notes", "report", "comments")).allMatch(sheet::canEdit);
            // The marker of the paragraph has the first position.
            save(sheet, parts -> parts.report().insertText(1, "Now: "));
        }
        assertThat(select("report from repair where id = 3"))
                .containsExactly("<p>Now: See <iframe src=\"/films/7\"></iframe> first</p>");
    }

    /* Released pages find the invalid fields in this reason. */
    @Test
    void theReasonOfAnInvalidRowNamesItsAttributes() throws Exception {
        try (var sheet = client.openExisting("repair-4", Workshop.TYPE).get(LIMIT_SECONDS, SECONDS)) {
            RejectedEdit rejected = rejection(sheet, parts -> parts.form().root().set("serial", "7"));
            assertThat(rejected.code()).isEqualTo("row-invalid");
            assertThat(rejected.reason()).isEqualTo("phone: needs digits; title: is missing");
            assertThat(RejectedEdits.rejection(rejected).labels().array("arguments").strings())
                    .containsExactly("phone", "needs digits", "title", "is missing");
        }
    }

    @Test
    void aRefusalOfSpringSecurityHasItsCode() throws Exception {
        try (var sheet = openWithoutRefresh(5)) {
            assertThat(rejection(sheet, parts -> parts.form().root().set("title", "Gate")).code())
                    .isEqualTo("row-access-denied");
        }
    }
}
