package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.depot.Depot;
import dev.thalweg.spring.test.TestClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Child rows with subclasses, and attributes of less common types. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class EntityTypesTest {
    record PartForm(char grade, Optional<Character> shelf, Optional<Duration> assembly, List<SupplyRow> supplies,
            List<InspectionRow> inspections) {}

    record SupplyRow(@Identifier String id, String label) {}

    record InspectionRow(@Identifier String id, String label) {}

    record Minutes(long assembly) {}

    private static final DocumentType<TypedTree<PartForm>> TYPE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("depot", PartForm.class)));

    @EntityScan(basePackageClasses = Depot.class)
    static class Links {
        @Bean
        RowLink parts() {
            return RowLink.of("part-", TYPE, PartForm.class, Depot.Part.class).allowDeleting("supplies", "inspections");
        }
    }

    @EntityScan(basePackageClasses = Depot.class)
    static class WrongType {
        @Bean
        RowLink parts() {
            return RowLink.of("part-",
                    DocumentType.of(parts -> parts.tree("form", TreeTypes.of("depot", Minutes.class))),
                    Minutes.class, Depot.Part.class);
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;

    @BeforeAll
    void start() {
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:types");
        sql = new JdbcTemplate(application.getBean(DataSource.class));
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<TypedTree<PartForm>> open(int key) {
        sql.update("insert into part (id, version, grade) values (?, 0, 'A')", key);
        sql.update("insert into supply (dtype, id, part_id, label) values ('Express', ?, ?, 'Air')", 900 + key, key);
        sql.update("insert into inspection (dtype, id, part_id, label) values ('Weighing', ?, ?, 'Net')", 900 + key,
                key);
        return result(application.getBean(TestClients.class).of("ada").open("part-" + key, TYPE));
    }

    private List<String> rows(String table, int key) {
        return sql.queryForList("select concat(dtype, ' ', label) from " + table + " where part_id = ? order by label",
                String.class, key);
    }

    private static <R> Consumer<TypedTree<PartForm>> add(String list, Class<R> type, R row) {
        return tree -> tree.root().array(list, type).add(row);
    }

    @Test
    void aRowThatIsAddedAgainHasItsClassAndANewOneHasTheDeclaredClass() {
        var form = open(1);
        PartForm earlier = form.read(tree -> tree.root().value());
        for (int i = 0; i < 2; i++) {
            save(form, tree -> tree.root().array("supplies", SupplyRow.class).remove(0));
            save(form, tree -> tree.root().array("inspections", InspectionRow.class).remove(0));
            assertThat(rows("supply", 1)).isEmpty();
            save(form, add("supplies", SupplyRow.class, earlier.supplies().getFirst()));
            save(form, add("inspections", InspectionRow.class, earlier.inspections().getFirst()));
        }
        save(form, add("supplies", SupplyRow.class, new SupplyRow("new", "Rail")));
        assertThat(rows("supply", 1)).containsExactly("Express Air", "Supply Rail");
        assertThat(rows("inspection", 1)).containsExactly("Weighing Net");
    }

    @Test
    void aRowThatAnEarlierReleaseHasDeletedIsNotAddedWithAnotherClass() {
        var form = open(2);
        sql.update("insert into thalweg_row_keys values ('acme', 'part-2', 'supplies:7', '')");
        assertThat(rejection(form, add("supplies", SupplyRow.class, new SupplyRow("supplies:7", "Sea"))))
                .endsWith("row-not-stored: This row cannot be added again, because its type is no longer known");
        assertThat(rows("supply", 2)).containsExactly("Express Air");
    }

    @Test
    void rowsOfAnAbstractClassCannotBeAddedAndTheStartSaysSo(CapturedOutput log) {
        assertThat(rejection(open(3), add("inspections", InspectionRow.class, new InspectionRow("new", "Gross"))))
                .endsWith("row-not-stored: Rows cannot be added here, because they need a type");
        assertThat(log.getAll().lines().filter(line -> line.contains("is abstract"))).singleElement().asString()
                .contains(Depot.Inspection.class.getName(), "'inspections'");
    }

    @Test
    void charactersAndDurationsAreSaved() {
        var form = open(4);
        assertThat(form.<Character>read(tree -> tree.root().value().grade())).isEqualTo('A');
        save(form, tree -> tree.root().update(old -> new PartForm('Ü', Optional.of('7'),
                Optional.of(Duration.ofMinutes(90)), old.supplies(), old.inspections())));
        assertThat(sql.queryForObject("select concat(grade, shelf, ' ', assembly) from part where id = '4'",
                String.class)).isEqualTo("Ü7 5400000000000");
    }

    @Test
    void theStartNamesAComponentOfAnotherTypeAndTheAlternative() {
        assertThatThrownBy(() -> HotelApplication.start(WrongType.class, "jdbc:h2:mem:wrong")).hasMessageContaining(
                "'assembly' is a java.lang.Long, but its attribute is a java.time.Duration. Give the component that");
    }
}
