package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.text.TextEdit;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.client.RestClient;

/** The second release of an application no longer shares a field, a field of its rows, and two texts. */
@Tag("slow")
class UnlinkedValuesTest {
    @Entity(name = "Employee")
    static class Employee {
        @Id
        long id;
        @Version
        int version;
        String name;
        String account;
        String appraisal;
        String biography;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "employee")
        List<Absence> absences;
    }

    @Entity(name = "Absence")
    static class Absence {
        @Id
        long id;
        int days;
        String cause;
    }

    interface First {
        record AbsenceForm(@Identifier String id, int days, Optional<String> cause) {}

        record Form(String name, String account, List<AbsenceForm> absences) {}
    }

    interface Second {
        record AbsenceForm(@Identifier String id, int days) {}

        record Form(String name, List<AbsenceForm> absences) {}
    }

    private static final List<String> SECRETS = List.of("IBAN-4711", "Appendicitis", "Unpunctual");

    private static final DocumentType<Container> SECOND = DocumentType.of(type(Second.Form.class).schema());

    private final Installation installation = new Installation();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    @TempDir
    private Path folder;
    private int port;

    private static DocumentType<?> type(Class<? extends Record> record, String... texts) {
        return DocumentType.of(parts -> {
            List.of(texts).forEach(text -> parts.object(text, SharedString.TYPE));
            return parts.tree("form", TreeTypes.of("staff", record));
        });
    }

    private void deploy(RowLink link, BiConsumer<RowLink, ThalwegClient> steps) {
        installation.application(folder, port).withBean(RowLink.class, () -> link).run(context -> {
            // Whether the log reaches the console depends on the applications that have run in this JVM.
            Logger log = Logger.getLogger(RowLink.class.getName());
            log.setLevel(Level.WARNING);
            log.setFilter(entry -> warnings.add(entry.getMessage()));
            try {
                steps.accept(link, context.getBean(ThalwegClient.class));
            } finally {
                log.setFilter(null);
                log.setLevel(null);
            }
        });
    }

    private static String content(Container document) {
        return document.object("form", SharedTree.TYPE).root().toJson().toJson()
                + document.object("appraisal", SharedString.TYPE).getText()
                + document.object("biography", SharedString.TYPE).getText();
    }

    private static RowLink first() {
        return RowLink.of("employee-", type(First.Form.class, "appraisal", "biography"), First.Form.class,
                Employee.class).text("appraisal").html("biography");
    }

    private static RowLink second(String... declared) {
        return RowLink.of("employee-", type(Second.Form.class, declared), Second.Form.class, Employee.class);
    }

    private void insert(RowLink link, int count) {
        for (int key = 1; key <= count; key++) {
            installation.sql.update("insert into employee (id, version, name, account, appraisal, biography)"
                    + " values (?, 0, 'Kim', 'IBAN-4711', 'Unpunctual', '<p>Engineer</p>')", key);
            installation.sql.update("insert into absence (id, employee, days, cause) values (?, ?, 3, 'Appendicitis')",
                    key, key);
            assertThat(link.prepare(key)).isPresent();
        }
    }

    /* Returns what the warnings name after some words. */
    private List<String> warned(String words) {
        return warnings.stream().filter(line -> line.contains(words))
                .map(line -> line.replaceFirst(".* " + words + " (the \\w+ [\\w.]+),.*", "$1")).toList();
    }

    @BeforeEach
    void choosePort() throws IOException {
        port = ChildProcess.freePort();
    }

    @Test
    void theyLeaveADocumentWithItsNextTokenAndARollBackFillsThemAgain() {
        deploy(first(), (link, backend) -> insert(link, 1));
        assertThat(warnings).isEmpty();

        for (int round = 0; round < 2; round++) {
            deploy(second(), (link, backend) -> {
                try (var open = result(backend.openExisting("employee-1", SECOND))) {
                    open.disconnect();
                    open.edit(now -> now.object("form", SharedTree.TYPE).root().set("name", TreeContent.of("Kim Lee")));
                    assertThat(link.prepare(1)).isPresent();
                    open.connect();
                    save(open, now -> {});
                }
                assertThat(result(backend.<Container, String>read("employee-1", SECOND, UnlinkedValuesTest::content)))
                        .contains("Kim Lee").doesNotContain(SECRETS).doesNotContain("Engineer");
                assertThat(warned("no longer has")).containsExactlyInAnyOrder("the field account",
                        "the field absences.cause", "the text appraisal", "the text biography");
                assertThat(link.eraseHistory()).isOne();
            });
            warnings.clear();
            deploy(first(), (link, backend) -> assertThat(download(link.prepare(1).orElseThrow())).contains(SECRETS));
        }
    }

    @Test
    void aNewUserDownloadsNoneOfThem() {
        deploy(first(), (link, backend) -> insert(link, 1));
        deploy(second(), (link, backend) -> assertThat(download(link.prepare(1).orElseThrow())).contains("Kim")
                .doesNotContain(SECRETS));
    }

    @Test
    void aTextThatMayHaveNoOtherCopyStaysUntilItIsNamed() {
        deploy(first(), (link, backend) -> {
            insert(link, 1);
            try (var open = result(backend.openExisting("employee-1", SECOND))) {
                save(open, now -> Suggestions.by(new Author("ada", "Ada"), now.object("appraisal", SharedString.TYPE))
                        .apply(List.of(new TextEdit.Insert("Never ", JsonObject.EMPTY))));
            }
        });
        // As an ordinary text, the biography can get words that its column lacks.
        deploy(second("biography"), (link, backend) -> link.prepare(1));
        warnings.clear();

        deploy(second(), (link, backend) -> {
            assertThat(download(link.prepare(1).orElseThrow())).contains("Unpunctual", "Engineer");
            assertThat(warned("still has")).containsExactlyInAnyOrder("the text appraisal", "the text biography");

            assertThat(link.removeUnlinked(1, "appraisal", "neverAdded")).contains("employee-1");
            assertThat(download("employee-1")).doesNotContain("Unpunctual").contains("Engineer");
            assertThat(link.removeUnlinked(2)).isEmpty();
            assertThatIllegalArgumentException().isThrownBy(() -> link.removeUnlinked(1, "form"))
                    .withMessage("'form' is a part, but no text");
        });
    }

    @Test
    void oneCallErasesAllDocumentsAlsoOfDeletedRowsAndNamesTheLockedOnes() {
        deploy(first(), (link, backend) -> {
            insert(link, 3);
            try (var other = result(backend.open("employer"))) {
                result(backend.saveVersion("employer", "Kept"));
                save(other, map -> map.set("name", JsonValue.of("Mill")));
            }
        });
        installation.sql.update("delete from absence where id = 3");
        installation.sql.update("delete from employee where id = 3");

        deploy(second(), (link, backend) -> {
            result(backend.lock("employee-1"));
            assertThatThrownBy(link::eraseHistory).isInstanceOf(ServiceException.class)
                    .hasMessageContainingAll("1 of 3 documents", "employee-1", "locked");
            for (String id : List.of("employee-2", "employee-3")) {
                assertThat(download(id)).contains("Kim").doesNotContain(SECRETS);
                assertThatThrownBy(() -> result(backend.openAt(id, 0, SECOND))).hasMessageContaining("deleted");
            }
            result(backend.unlock("employee-1"));
            assertThat(link.eraseHistory()).isEqualTo(3);
            assertThat(download("employee-1")).doesNotContain(SECRETS);
            assertThat(result(backend.eraseHistory("employer")).deletedVersions()).hasSize(1);
        });
    }

    /* Returns what a reader gets to open a document. */
    private String download(String id) {
        String token = new TokenIssuer("acme", Installation.KEY).sign(id, JsonObject.of("id", JsonValue.of("ada")),
                List.of(Scopes.READ));
        return RestClient.create().get()
                .uri("http://127.0.0.1:" + port + "/repos/acme/commits?count=1&contents=1&packed=1")
                .headers(headers -> headers.setBasicAuth("acme", token)).retrieve().body(String.class);
    }
}
