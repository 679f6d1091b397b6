package dev.thalweg.spring.changes;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** The next release migrates a table while the previous one runs. PostgreSQL then fails each prepared query once. */
@Tag("slow")
class AlteredColumnTest {
    /* The driver prepares a statement at its fifth use on a connection. */
    private static final int USES = 12;

    @Test
    void noFormClosesAndNoEditIsRejected(@TempDir Path folder) throws Exception {
        try (DatabaseServer database = DatabaseServer.postgres();
                var application = Shop.start(Shop.First.class, folder, database.url())) {
            JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
            RowLink products = application.getBean("products", RowLink.class);
            sql.update("insert into product (id, version, name, weight) values (1, 0, 'Pump', 7)");
            for (int i = 0; i < 2 * USES; i++) {
                if (i == USES) {
                    sql.execute("alter table product alter name type text");
                }
                try {
                    assertThat(products.prepare(1)).isPresent();
                } catch (ServiceException e) {
                    assertThat(e.failure().code()).as("%s", e.getCause()).isEqualTo(503);
                }
            }

            var product = result(application.getBean(TestClients.class).of("ada").openExisting("product-1",
                    Shop.type(Shop.First.ProductForm.class)));
            for (long i = 0; i < 2 * USES; i++) {
                if (i == USES) {
                    sql.execute("alter table product alter weight type numeric");
                }
                long weight = i;
                save(product, page -> page.form().root().set("weight", weight));
                assertThat(sql.queryForObject("select weight::bigint from product", Long.class)).isEqualTo(weight);
            }
        }
    }
}
