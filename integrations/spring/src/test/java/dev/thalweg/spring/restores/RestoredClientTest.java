package dev.thalweg.spring.restores;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RestorePreview;
import dev.thalweg.jvm.RestoreRequest;
import dev.thalweg.jvm.RevertPreview;
import dev.thalweg.jvm.RevertRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkModule;
import dev.thalweg.spring.restores.Practice.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Takes back mistakes in the second release of the {@link Practice}. The first has created the low keys. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class RestoredClientTest {
    private static final long WIDENED = 1;
    private static final long SCALED = 2;
    private static final long PET_DELETED = 3;
    private static final long NOTES_TYPED = 4;
    private static final int MANY = 30;
    private static final String ARI = "Ari 7 2021-05-04 0 1 Shot";
    private static final String BO = "Bo 9 2";

    /* The points before the mistakes of the first release. */
    private final Map<Long, Integer> points = new HashMap<>();
    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient ada;
    private SharedDocument<Page> page;
    private long key;
    private long nextKey = 10;

    @BeforeAll
    void deploy(@TempDir Path folder) {
        start(Practice.First.class, folder);
        LongStream.rangeClosed(WIDENED, NOTES_TYPED).forEach(each -> {
            Practice.insert(sql, each);
            open(each);
            if (each == NOTES_TYPED) {
                save(page, parts -> parts.notes().insertText(0, "Only in the document"));
            }
            points.put(each, page.sequenceNumber());
            edit(form -> form.set("city", TreeContent.of("Slip")));
            if (each == PET_DELETED) {
                edit(form -> form.get("pets").remove(0, 1));
            } else if (each != NOTES_TYPED) {
                edit(form -> form.set("fee", TreeContent.of(4000)));
            }
            page.close();
        });
        sql.update("update client set fee = fee / 1000 + 1 where id = ?", SCALED);
        sql.update("update client set notes = 'From the table' where id = ?", NOTES_TYPED);
        sql.update("alter table bill alter column breed_id set not null");
        application.close();
        start(Practice.Second.class, folder);
    }

    private void start(Class<?> release, Path folder) {
        application = Practice.start(release, folder);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        ada = application.getBean(TestClients.class).of("ada");
    }

    @AfterEach
    void close() {
        if (page != null) {
            page.close();
        }
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private void open(long row) {
        key = row;
        page = result(ada.openExisting(application.getBean(RowLink.class).prepare(row).orElseThrow(), Practice.PAGE));
    }

    /* Returns its first point. */
    private int create() {
        Practice.insert(sql, ++nextKey);
        open(nextKey);
        return page.sequenceNumber();
    }

    /* Returns the edit as the history has it. */
    private StoredEdit edit(Consumer<TreeNode> edit) {
        int before = page.sequenceNumber();
        save(page, parts -> edit.accept(parts.form().root()));
        return result(ada.changes(page.id(), before, page.sequenceNumber())).stream()
                .filter(each -> each.user().id().equals("ada")).toList().getLast();
    }

    private static TreeContent named(String name) {
        return TreeContent.of(JsonObject.of("name", JsonValue.of(name)));
    }

    private static TreeContent pet(String name) {
        return TreeContent.of(JsonObject.builder().put("name", name).put("rank", 0)
                .put("treatments", JsonArray.EMPTY).build());
    }

    private void catchUp() {
        assertThat(application.getBean(RowLink.class).prepare(key)).isPresent();
        JsonValue stored = result(ada.read(page.id(), Practice.PAGE, parts -> parts.form().root().toJson()));
        soon().until(() -> page.read(parts -> parts.form().root().toJson()).equals(stored));
    }

    private List<String> restore(int point) {
        RestoreRequest request = ada.restoreRequest(page.id(), point);
        return result(request.confirm(result(request.preview()))).omitted();
    }

    private List<String> takeBack(StoredEdit edit) {
        return result(ada.restoreRequest(page.id(), edit.sequenceNumber() - 1).only(edit.changes().getFirst()).send())
                .omitted();
    }

    private String client(String columns) {
        return sql.queryForObject("select concat_ws(' ', '', " + columns + ") from client where id = ?", String.class,
                key).strip();
    }

    private List<String> pets() {
        return sql.queryForList("select concat_ws(' ', name, weight, chip, registered, rank, breed_id,"
                + " (select listagg(name, ',') from treatment where animal = a.id)) from animal a where client = ?"
                + " order by place", String.class, key);
    }

    private List<String> names(String table) {
        return sql.queryForList("select name from " + table + " where client = ? order by name", String.class, key);
    }

    @Test
    void oneFieldRowOrTextReturnsAndAllElseStays() {
        create();
        StoredEdit rename = edit(form -> form.get("pets").get(1).set("name", TreeContent.of("Slip")));
        StoredEdit removal = edit(form -> form.get("pets").remove(0, 1));
        StoredEdit addition = edit(form -> form.get("pets").add(pet("Cy")));
        int beforeNotes = page.sequenceNumber();
        save(page, parts -> parts.notes().insertText(0, "Slip"));
        edit(form -> {
            form.set("city", TreeContent.of("Wells"));
            form.get("pets").get(0).set("weight", TreeContent.of("10"));
        });

        assertThat(takeBack(rename)).isEmpty();
        assertThat(pets()).containsExactly("Bo 10 2", "Cy 5");
        assertThat(takeBack(removal)).isEmpty();
        assertThat(pets()).containsExactly(ARI, "Bo 10 2", "Cy 5");
        assertThat(takeBack(addition)).isEmpty();
        assertThat(pets()).containsExactly(ARI, "Bo 10 2");
        assertThat(client("city, notes")).isEqualTo("Wells Slip");
        assertThat(result(ada.restoreRequest(page.id(), beforeNotes).only("notes").send()).omitted()).isEmpty();
        assertThat(client("city, notes, pet_count")).isEqualTo("Wells  2");
        assertThat(result(ada.history(page.id())).periods()).noneMatch(period -> period.restore());
    }

    private RevertRequest revertOf(StoredEdit edit) {
        return ada.revertRequest(page.id(), List.of(edit));
    }

    @Test
    void aRevertIsWrittenWithHooksAndKeepsLaterChanges() {
        int point = create();
        StoredEdit city = edit(form -> form.set("city", TreeContent.of(" Slip ")));
        StoredEdit removal = edit(form -> form.get("pets").remove(0, 1));
        StoredEdit addition = edit(form -> form.get("pets").add(pet("Cy")));
        StoredEdit scan = edit(form -> form.get("scans").add(named("Tooth")));
        catchUp();
        int beforeNotes = page.sequenceNumber();
        save(page, parts -> parts.notes().insertText(0, "Slip"));
        StoredEdit typing = result(ada.changes(page.id(), beforeNotes, page.sequenceNumber())).getFirst();
        save(page, parts -> parts.notes().insertText(0, "Later"));

        // What the hook and the database have made of these edits is no later work.
        for (StoredEdit each : List.of(city, removal, addition, typing)) {
            assertThat(result(revertOf(each).send()).omitted()).isEmpty();
        }
        assertThat(pets()).containsExactly(ARI, "Bo 9 2");
        assertThat(client("city, notes, pet_count")).isEqualTo("Bath Later 2");
        assertThat(result(revertOf(scan).send()).omitted()).singleElement().asString()
                .endsWith("would take data with it that the form lacks");

        StoredEdit count = result(ada.changes(page.id(), point, page.sequenceNumber())).stream()
                .filter(each -> each.changes().getFirst().path().equals(List.of("petCount"))).toList().getLast();
        assertThat(result(revertOf(count.only(count.changes().getFirst())).preview()).changes()).isEmpty();
    }

    @Test
    void aRevertedRowGoesWithLaterWorkOnlyAfterAPreview() {
        create();
        RevertRequest addition = revertOf(edit(form -> form.get("pets").add(pet("Cy"))));
        sql.update("update animal set chip = 'X1' where client = ? and name = 'Cy'", key);
        assertThatThrownBy(() -> result(addition.send())).hasMessageContaining("would discard later work");
        RevertPreview preview = result(addition.preview());
        assertThat(preview.discarded()).extracting(each -> each.change().path() + " " + each.change().after())
                .containsExactly("[pets, 2, chip] \"X1\"");
        result(addition.confirm(preview));
        assertThat(pets()).containsExactly(ARI, "Bo 9 2");
    }

    @Test
    void aFieldOfADeletedRowIsNamedAndNotRestored() {
        create();
        StoredEdit rename = edit(form -> form.get("pets").get(1).set("name", TreeContent.of("Slip")));
        edit(form -> form.get("pets").remove(1, 2));
        assertThat(takeBack(rename))
                .containsExactly("form: the field pets, which lacks a deleted row that the selected place needs");
        assertThat(pets()).containsExactly(ARI);
    }

    @Test
    void aPreviewWritesNothingAndIsOutdatedOnlyByWhatItAffects() {
        int point = create();
        edit(form -> form.set("city", TreeContent.of("Slip")));
        int writes = Practice.WRITES.get();
        RestoreRequest request = ada.restoreRequest(page.id(), point).only("form", "city");
        RestorePreview preview = result(request.preview());
        assertThat(preview.changes()).extracting(each -> each.path() + " " + each.before() + " " + each.after())
                .containsExactly("[city] \"Slip\" \"Bath\"");
        assertThat(Practice.WRITES).hasValue(writes);

        sql.update("update client set city = 'Wells' where id = ?", key);
        assertThatThrownBy(() -> result(request.confirm(preview))).hasMessageContaining("changed since the preview");
        assertThat(client("city")).isEqualTo("Wells");

        RestorePreview second = result(request.preview());
        edit(form -> form.set("fee", TreeContent.of("6")));
        result(request.confirm(second));
        assertThat(client("city, fee")).isEqualTo("Bath 6");
    }

    @Test
    void theResultDescribesTheTableAfterTheHook() {
        create();
        sql.update("update client set city = ' Bath' where id = ?", key);
        catchUp();
        int point = page.sequenceNumber();
        edit(form -> form.get("pets").remove(1, 2));
        assertThat(result(ada.restoreRequest(page.id(), point).preview()).omitted())
                .containsExactly("form: the field petCount, which no user can change");
        assertThat(restore(point)).containsExactly("form: the field city, which got another value when it was saved");
        assertThat(client("city, pet_count")).isEqualTo("Bath 2");
    }

    @Test
    void noChildStopsTheRest() {
        int point = create();
        edit(form -> {
            form.set("city", TreeContent.of("Slip"));
            form.get("pets").add(pet("Cy"));
            form.get("scans").remove(0, 1);
            form.get("scans").add(named("Tooth"));
            form.get("reminders").remove(0, 1);
        });
        sql.update("insert into bill (client, name, breed_id) values (?, 'July', 1)", key);
        sql.update("delete from bill where client = ? and name = 'May'", key);
        assertThat(restore(point)).containsExactlyInAnyOrder(
                "form: the field scans.0.finding, which was deleted with its row, and cannot return",
                "form: the field scans.1, which was added since, and would take data with it that the form lacks",
                "form: the field bills.0, which was added since, and no user can delete",
                "form: the field bills, which lacks a row that other code has deleted or moved away",
                "form: the field reminders, which lacks a deleted row that cannot be inserted again");
        assertThat(client("city")).isEqualTo("Bath");
        assertThat(pets()).containsExactly(ARI, BO);
        assertThat(names("scan")).containsExactly("Leg", "Tooth");
        assertThat(names("bill")).containsExactly("July");
    }

    @Test
    void aRowReturnsWithTheReadOnlyValuesThatItHadLast() {
        int point = create();
        edit(form -> form.get("pets").remove(0, 1));
        assertThat(page.undo()).isTrue();
        result(page.synced());
        assertThat(pets()).containsExactly(ARI, BO);

        sql.update("update animal set rank = 8 where client = ? and place = 0", key);
        catchUp();
        edit(form -> form.get("pets").remove(0, 1));
        assertThat(restore(point)).containsExactly("form: the field pets.0.rank, which no user can change");
        assertThat(pets()).containsExactly("Ari 7 2021-05-04 8 1 Shot", BO);
    }

    @Test
    void manyRowsReturnThatWereDeletedOneByOne() {
        create();
        sql.update("insert into animal (client, place, version, name, rank, created)"
                + " select ?, x, 0, concat('Pup', x), x, now() from system_range(2, ?)", key, MANY - 1);
        sql.update("update client set pet_count = ? where id = ?", MANY, key);
        catchUp();
        int point = page.sequenceNumber();
        List<String> all = pets();
        for (int i = MANY; i > 0; i--) {
            int end = i;
            save(page, parts -> parts.form().root().get("pets").remove(end - 1, end));
        }
        assertThat(restore(point)).isEmpty();
        assertThat(pets()).hasSize(MANY).isEqualTo(all);
    }

    @Test
    void aPageCannotChooseTheReadOnlyValuesOfARowThatReturns() {
        create();
        JsonObject bo = (JsonObject) page.read(parts -> parts.form().root().get("pets").get(1).toJson());
        edit(form -> form.get("pets").remove(1, 2));
        edit(form -> form.get("pets").add(TreeContent.of(bo.with("rank", JsonValue.of(1))
                .with("registered", JsonValue.of("2001-01-01")).with("breed", JsonValue.of(2)))));
        assertThat(pets()).containsExactly(ARI, BO);

        // The document may not show yet that the new row has got the rank 5.
        edit(form -> form.get("pets").add(pet("Cy")));
        JsonObject cy = (JsonObject) page.read(parts -> parts.form().root().get("pets").get(2).toJson());
        edit(form -> form.get("pets").remove(2, 3));
        edit(form -> form.get("pets").add(TreeContent.of(cy.with("rank", JsonValue.of(0)))));
        assertThat(pets()).endsWith("Cy 5");
    }

    @Test
    void aWidenedFieldIsRestoredAndARenamedOneIsNotReported() {
        open(WIDENED);
        assertThat(restore(points.get(WIDENED))).isEmpty();
        assertThat(client("city, fee")).isEqualTo("Bath 4");
    }

    @Test
    void aRowStaysIfTheMigrationHasChangedItsValue() {
        open(SCALED);
        assertThat(restore(points.get(SCALED))).containsExactlyInAnyOrder(
                "form: the field fee, which had a value of another type",
                "form: the field city, which stays with a value of another type in its row");
        assertThat(client("city, fee")).isEqualTo("Slip 5");
    }

    @Test
    void aRowOfTheEarlierReleaseReturnsWithoutTheNewColumn() {
        open(PET_DELETED);
        assertThat(restore(points.get(PET_DELETED))).isEmpty();
        assertThat(pets()).containsExactly(ARI, BO);
    }

    @Test
    void aTextIsNotRestoredFromBeforeItWasLinked() {
        open(NOTES_TYPED);
        assertThat(restore(points.get(NOTES_TYPED)))
                .containsExactly("notes: the linked text, which the form did not have then");
        assertThat(client("city, notes")).isEqualTo("Bath From the table");
    }

    @Test
    void noUserCanEditTheMarks() {
        create();
        var type = DocumentType.of(parts -> parts.object("thalweg:link", SharedMap.TYPE));
        try (var marks = result(ada.openExisting(page.id(), type))) {
            assertThat(marks.<JsonValue>read(map -> map.get("notes"))).isEqualTo(JsonValue.of("text"));
            assertThat(rejection(marks, map -> map.delete("notes"))).contains("row-read-only");
        }
    }

    @Test
    void pagesLearnWhichRemovalsAreForGood() {
        assertThat(LinkModule.json(LinkDefinition.of(application.getBean(RowLink.class))).toJson())
                .contains("\"irreversible\":[\"scans\"]");
    }

    @Test
    void theStartAndTheRejectionNameWhatKeepsRowsFromBeingAdded(CapturedOutput log) {
        assertThat(log.getAll().lines().filter(line -> line.contains("Users cannot add rows"))
                .map(line -> line.replaceAll(".*rows to ('\\w+').*\\.(\\w+)\\. (.*), unless.*", "$1 $2: $3"))
                .distinct())
                .containsExactlyInAnyOrder("'bills' breed: Call allowReference(\"bills.breed\", Breed.class, ...)",
                        "'reminders' channel: Add it to the record");
        create();
        assertThat(rejection(page, parts -> parts.form().root().get("bills")
                .add(TreeContent.of(JsonObject.builder().put("name", "July").put("breed", 1).build()))))
                .isEqualTo("bills.1.breed row-read-only: bills.breed cannot be set here");
    }

    @Test
    void aReferenceCannotHaveAnotherTenant() {
        create();
        edit(form -> form.set("favourite", TreeContent.of(1)));
        edit(form -> form.set("favourite", TreeContent.of(2)));
        assertThat(rejection(page, parts -> parts.form().root().set("favourite", TreeContent.of(3))))
                .endsWith("This choice is not available");
        assertThat(client("favourite_id")).isEqualTo("2");
    }
}
