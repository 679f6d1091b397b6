package dev.thalweg.spring.changes;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.internal.SchemaConflicts;
import dev.thalweg.dds.tree.internal.TreeRebuild;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.changes.Shop.First;
import dev.thalweg.spring.changes.Shop.Page;
import dev.thalweg.spring.changes.Shop.Second;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The second release of the {@link Shop} opens the documents of the first. Each test has its own row. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(OutputCaptureExtension.class)
class ChangedRecordTest {
    private static final String DATABASE = "jdbc:h2:mem:changes;DB_CLOSE_DELAY=-1";
    private static final Author ADA = new Author("ada", "ada");
    private static final int ROWS = 8;
    private static final int LOCKED = 4;

    /* The last point of each product in the first release. */
    private final Map<Integer, Integer> points = new HashMap<>();
    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient ada;
    private ThalwegClient backend;
    private RowLink products;

    @BeforeAll
    void deploy(@TempDir Path folder) {
        start(First.class, folder);
        for (int key = 1; key <= ROWS; key++) {
            sql.update("insert into product (id, version, name, weight, note, colour, body)"
                    + " values (?, 0, 'Pump', 7, 'fragile', 'red', '<p>Quiet</p>')", key);
            sql.update("insert into part (id, product, label, code) values (?, ?, 'Seal', 'S1')", 100 + key, key);
            review(key);
            result(ada.openExisting("listing-" + key, Shop.type(First.Listing.class))).close();
        }
        result(backend.lock("product-" + LOCKED));
        application.close();
        Shop.HOOKED.clear();
        start(Second.class, folder);
    }

    private void start(Class<?> release, Path folder) {
        application = Shop.start(release, folder, DATABASE);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        ada = application.getBean(TestClients.class).of("ada");
        backend = application.getBean(ThalwegClient.class);
        products = application.getBean("products", RowLink.class);
    }

    private void review(int key) {
        try (var product = result(ada.openExisting("product-" + key, Shop.type(First.ProductForm.class)))) {
            save(product, page -> {
                page.comments().add(Target.of("form", "parts:" + (100 + key), "label"), "Seal", ADA, "Which one?");
                page.comments().add(page.body(), "Quiet", ADA, "How quiet?");
                RichTexts.setMarkdown(Suggestions.by(ADA, page.body()), "Quiet and small");
            });
            points.put(key, product.sequenceNumber());
        }
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<Page<Second.ProductForm>> open(int key) {
        return result(ada.openExisting("product-" + key, Shop.type(Second.ProductForm.class)));
    }

    private String select(String columns, int key) {
        return sql.queryForObject("select concat_ws(' ', null, " + columns + ") from product where id = ?",
                String.class, key);
    }

    @Test
    @Order(1) // Only the first rebuild is logged.
    void theFormIsRebuiltWithoutAWriteAndAllElseStays(CapturedOutput log) {
        sql.update("update product set name = 'Water pump' where id = 1");
        try (var product = open(1)) {
            product.read(page -> {
                assertThat(page.form().root().value()).isEqualTo(
                        new Second.ProductForm("Water pump", "7", List.of(new Second.PartForm("parts:101", "Seal"))));
                assertThat(page.comments().threads(Target.of("form", "parts:101", "label"))).hasSize(1);
                assertThat(page.comments().threads(page.body())).hasSize(1);
                return assertThat(Suggestions.list(page.body())).hasSize(1);
            });
            assertThat(select("version, body", 1)).isEqualTo("0 <p>Quiet</p>");
            assertThat(Shop.HOOKED).doesNotContain(1L);

            // Programs that upgrade a tree before they edit need no change.
            save(product, page -> {
                page.form().upgradeSchema();
                page.form().root().set("weight", "8");
            });
            assertThat(select("weight", 1)).isEqualTo("8");
        }
        open(2).close();
        assertThat(log.getAll().lines()).filteredOn(line -> line.contains("gets a new form")).singleElement().asString()
                .contains("weight has another type");
    }

    @Test
    void aRestoreBringsBackAValueOfANarrowerTypeAndTheText() {
        try (var product = open(3)) {
            save(product, page -> page.body().insertText(page.body().getLength() - 1, " at night"));
            save(product, page -> page.form().root().set("weight", "9"));
            try (var earlier = result(ada.openAt(product.id(), points.get(3), Shop.type(First.ProductForm.class)))) {
                assertThat(earlier.<Long>read(page -> page.form().root().value().weight())).isEqualTo(7);
            }
            assertThat(result(ada.changes(product.id(), points.get(3), product.sequenceNumber())))
                    .extracting(edit -> edit.user().id()).startsWith("thalweg#database").endsWith("ada");

            assertThat(result(ada.restore(product.id(), points.get(3))).omitted()).containsExactly(
                    "form: the field parts.0.code, which the record no longer has");
            assertThat(select("weight, body", 3)).isEqualTo("7 <p>Quiet</p>");
        }
    }

    @Test
    void aLockedDocumentIsRebuiltOnlyAfterItWasUnlocked(CapturedOutput log) {
        try (var locked = open(LOCKED)) {
            assertThat(locked.<JsonValue>read(page -> page.form().tree().root().value("weight")))
                    .isEqualTo(JsonValue.of(7));
            assertThat(log.getAll()).containsPattern("product-4 .* weight has another type.* is locked");
            result(backend.unlock(locked.id()));
            assertThat(products.prepare(LOCKED)).isPresent();
            result(backend.lock(locked.id()));
        }
        try (var locked = open(LOCKED)) {
            assertThat(locked.<String>read(page -> page.form().root().value().weight())).isEqualTo("7");
        }
    }

    @Test
    void anUnreadableRowStillClosesItsForm() {
        sql.update("update product set weight = null where id = 5");
        assertThatThrownBy(() -> products.prepare(5)).isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).isEqualTo(403));
        // This client needs no token from the link. Its edit must not wait for a rebuild that cannot come.
        try (var product = result(backend.openExisting("product-5", Shop.type(Second.ProductForm.class)))) {
            assertThat(rejection(product, page -> page.form().tree().root().set("name", TreeContent.of("Hose"))))
                    .contains("row-unreadable");
        }
    }

    @Test
    void otherClientsCannotNarrowTheSchema() {
        var type = TreeTypes.of("shop", First.ProductForm.class);
        try (var product = result(
                backend.openExisting(products.prepare(6).orElseThrow(), Shop.type(Second.ProductForm.class)))) {
            assertThat(rejection(product, page -> TreeRebuild.apply(page.form().tree(), type.schema(),
                    type.content(new First.ProductForm("Pump", 7L, List.of())))))
                    .contains("the new schema of a tree does not allow");
        }
    }

    @Test
    void fieldsThatTheRecordLacksLoseTheirValuesAndAcceptNoOthers() {
        try (var listing = result(ada.openExisting("listing-7", Shop.type(First.Listing.class)));
                var later = result(ada.openExisting("listing-7", Shop.type(Second.Listing.class)))) {
            assertThat(listing.<String>read(page -> page.form().tree().root().toJson().toJson())).contains("Seal")
                    .doesNotContain("fragile", "S1");
            assertThat(later.<Optional<String>>read(page -> page.form().root().value().colour())).contains("red");

            // As a page of the earlier release does before it edits.
            save(listing, page -> page.form().tree().upgradeSchema(
                    SchemaConflicts.upgrade(TreeTypes.of("shop", First.Listing.class).schema(),
                            page.form().tree().schema())));
            assertThat(rejection(listing, page -> page.form().root().set("note", "heavy")))
                    .isEqualTo("note row-read-only: This field has no column in the database");
            assertThat(rejection(listing, page -> addPart(page, JsonObject.of("code", JsonValue.of("V2")))))
                    .isEqualTo("parts.1.code row-read-only: This field has no column in the database");
            save(listing, page -> addPart(page, JsonObject.EMPTY));
            assertThat(sql.queryForList("select label from part where product = 7", String.class))
                    .containsExactlyInAnyOrder("Seal", "Valve");
        }
    }

    private static void addPart(Page<?> page, JsonObject more) {
        page.form().tree().root().get("parts").add(TreeContent.of(more.with("label", JsonValue.of("Valve"))));
    }

    /* The steps of the guide to deployment. */
    @Test
    void afterARestoreOfTheTablesANewRowGetsNoCommentsOfALostOne() {
        sql.update("delete from part where product = 8");
        sql.update("delete from product where id = 8");
        assertThat(result(backend.documents()).documents()).extracting(each -> each.id()).contains("product-8");
        assertThat(products.prepare(8)).isEmpty();
        products.deleteDocument(8);

        sql.update("insert into product (id, version, name, weight) values (8, 0, 'Hose', 1)");
        try (var product = open(8)) {
            assertThat(product.<Integer>read(page -> page.comments().threads().size())).isZero();
        }
    }
}
