package dev.thalweg.spring.changes;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.changes.Shop.Page;
import dev.thalweg.spring.changes.Shop.Product;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Restores the first version of products of the {@link Shop}, which a release with another record has created. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoredFormTest {
    private static final int ROWS = 3;

    static class Earlier {
        record PartForm(@Identifier String id, String label) {}

        record Form(String name, Long weight, Optional<String> note, List<PartForm> parts) {}

        @Bean
        RowLink products() {
            return RowLink.of("product-", Shop.type(Form.class), Form.class, Product.class).html("body");
        }

        @Bean
        RowLink fixed() {
            return RowLink.of("fixed-", Shop.type(Form.class), Form.class, Product.class).html("body");
        }
    }

    static class Later {
        record PartForm(@Identifier String id, String label, Optional<String> code) {}

        record Form(String name, String weight, String note, Optional<String> colour, List<PartForm> parts) {}

        @Bean
        RowLink products() {
            return RowLink.of("product-", Shop.type(Form.class), Form.class, Product.class).html("body")
                    .allowDeleting("parts");
        }

        @Bean
        RowLink fixed() {
            return RowLink.of("fixed-", Shop.type(Form.class), Form.class, Product.class).html("body")
                    .readOnly("weight", "parts", "body");
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient ada;
    private int key;

    @BeforeAll
    void deploy(@TempDir Path folder) {
        start(Earlier.class, folder);
        for (int row = 1; row <= ROWS; row++) {
            sql.update("insert into product (id, version, name, weight, body) values (?, 0, 'Pump', 7, '<p>Quiet</p>')",
                    row);
            sql.update("insert into part (id, product, label) values (?, ?, 'Seal')", 100 + row, row);
            for (RowLink link : application.getBeansOfType(RowLink.class).values()) {
                assertThat(link.prepare(row)).isPresent();
            }
        }
        sql.update("update product set note = 'none', colour = 'red'");
        sql.update("update part set code = 'S1'");
        application.close();
        start(Later.class, folder);
    }

    private void start(Class<?> release, Path folder) {
        application = Shop.start(release, folder, "jdbc:h2:mem:restored-forms;DB_CLOSE_DELAY=-1");
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        ada = application.getBean(TestClients.class).of("ada");
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<Page<Later.Form>> openNext() {
        return result(ada.openExisting("product-" + ++key, Shop.type(Later.Form.class)));
    }

    private static void edit(SharedDocument<Page<Later.Form>> product, Consumer<TreeNode> edit) {
        save(product, page -> edit.accept(page.form().tree().root()));
    }

    private static void slip(TreeNode form) {
        form.set("name", TreeContent.of("Slip"));
        form.get("parts").get(0).set("label", TreeContent.of("Slip"));
    }

    private String columns() {
        return sql.queryForObject("select concat_ws(' ', name, weight, note, colour,"
                + " (select listagg(concat_ws(':', label, code), ',') from part where product = p.id))"
                + " from product p where id = ?", String.class, key);
    }

    @Test
    void fieldsThatAreNewOrNewlyRequiredStayAndUndoTakesTheRestBack() {
        try (var product = openNext()) {
            edit(product, RestoredFormTest::slip);
            assertThat(result(ada.restore(product.id(), 0)).omitted()).containsExactlyInAnyOrder(
                    "form: the field note, which was empty then and is required now",
                    "form: the field colour, which the form did not have then",
                    "form: the field parts.0.code, which the form did not have then");
            assertThat(columns()).isEqualTo("Pump 7 none red Seal:S1");

            soon().until(() -> product.read(page -> page.form().root().value().name().equals("Pump")));
            assertThat(product.undo()).isTrue();
            result(product.synced());
            assertThat(columns()).isEqualTo("Slip 7 none red Slip:S1");
        }
    }

    @Test
    void whatIsReadOnlyStaysAndStopsNothingInADocumentThatWasNotOpenedSince() {
        sql.update("update product set name = 'Slip', weight = 8, body = '<p>Loud</p>' where id = ?", ++key);
        sql.update("insert into part (id, product, label) values (?, ?, 'Valve')", 200 + key, key);
        assertThat(result(application.getBean(ThalwegClient.class).restore("fixed-" + key, 0)).omitted()).contains(
                "form: the field weight, which no user can change", "form: the field parts, which no user can change",
                "body: the linked text, which no user can change");
        assertThat(columns()).isEqualTo("Pump 8 none red Seal:S1,Valve");
    }

    @Test
    void aDeletedRowReturnsWithTheValuesThatTheVersionLacks() {
        try (var product = openNext()) {
            edit(product, RestoredFormTest::slip);
            edit(product, form -> form.get("parts").remove(0, 1));
            assertThat(result(ada.restore(product.id(), 0)).omitted())
                    .contains("form: the field parts.0.code, which the form did not have then");
            assertThat(columns()).isEqualTo("Pump 7 none red Seal:S1");
        }
    }
}
