package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.WriteThrough;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkMarks;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner of a document gets the refreshes of an instance that has another release. */
@Tag("slow")
class ForeignRefreshTest {
    record Form(String title, LocalDate due) {}

    record Page(TypedTree<Form> form, SharedString notes) {}

    private static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
            parts.tree("form", TreeTypes.of("shop", Form.class)), parts.object("notes", SharedString.TYPE)));

    private static ThalwegClient otherRelease(EmbeddedService service, String parts) {
        return service.client(new DocumentAccess("acme", JsonObject.of("id", JsonValue.of("other")),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE, WriteThrough.REFRESH, "linked:" + parts)));
    }

    private static SharedDocument<Page> refresher(EmbeddedService service, String parts) {
        return result(otherRelease(service, parts).openExisting("item-1", TYPE));
    }

    @Test
    void aReleaseCanEvenRenameThePartWithTheRecord(@TempDir Path folder) {
        Installation installation = new Installation();
        for (String part : List.of("form", "fields")) {
            var type = DocumentType.of(parts -> parts.tree(part, TreeTypes.of("shop", Form.class)));
            RowLink link = RowLink.of("item-", type, Form.class, Release.Item.class);
            installation.application(folder, 0).withBean(RowLink.class, () -> link).run(context -> {
                installation.sql.update("merge into item (id, version, title, due) values (1, 0, ?, '2030-05-06')",
                        part);
                String title = result(context.getBean(ThalwegClient.class).read(link.prepare(1).orElseThrow(), type,
                        form -> form.root().value().title()));
                assertThat(title).isEqualTo(part);
            });
        }
    }

    @Test
    void aTextThatOnlyTheOtherReleaseLinksTakesNoWordsUntilThisOneIsAlone(@TempDir Path folder) {
        Installation installation = new Installation();
        RowLink link = RowLink.of("item-", TYPE, Form.class, Release.Item.class);
        var marked = DocumentType.of(parts -> parts.object(LinkMarks.PART, SharedMap.TYPE));
        installation.application(folder, 0).withBean(RowLink.class, () -> link).run(context -> {
            installation.sql.update("insert into item (id, version, title, due) values (1, 0, 'Pump', '2030-05-06')");
            EmbeddedService service = context.getBean(EmbeddedService.class);
            var page = result(service.client("ada").openExisting(link.prepare(1).orElseThrow(), TYPE));
            save(page, parts -> parts.form().root().set("title", "Valve"));
            try (var other = result(otherRelease(service, "form:tree,notes:text").openExisting("item-1", marked))) {
                save(other, marks -> marks.set("notes", JsonValue.of("text")));
            }
            assertThat(rejection(page, parts -> parts.notes().insertText(0, "Quiet"))).contains("must be reloaded");

            List<String> warnings = new CopyOnWriteArrayList<>();
            Logger log = Logger.getLogger(RowLink.class.getName());
            log.setLevel(Level.WARNING);
            log.setFilter(entry -> warnings.add(entry.getMessage()));
            try {
                link.refresh(1);
                soon().until(() -> result(service.client("bob").read("item-1", marked, marks -> !marks.has("notes"))));
            } finally {
                log.setFilter(null);
                log.setLevel(null);
            }
            assertThat(warnings).anyMatch(line -> line.contains("text notes") && line.contains("reach no column"));
            save(page, parts -> parts.notes().insertText(0, "Quiet"));
            String notes = result(service.client("bob").read("item-1", TYPE, parts -> parts.notes().getText()));
            assertThat(notes).isEqualTo("Quiet");
        });
    }

    @Test
    void itRejectsThoseThatItWouldHaveToTakeBack(@TempDir Path folder) {
        Installation installation = new Installation();
        RowLink link = RowLink.of("item-", TYPE, Form.class, Release.Item.class).text("notes");
        installation.application(folder, 0).withBean(RowLink.class, () -> link).run(context -> {
            installation.sql.update("insert into item (id, version, title, due) values (1, 0, 'Pump', '2030-05-06')");
            assertThat(link.prepare(1)).isPresent();
            EmbeddedService service = context.getBean(EmbeddedService.class);
            try (var sameTexts = refresher(service, "form:tree,notes:text,sources:html");
                    var otherFormat = refresher(service, "form:tree,notes:html")) {
                // A LocalDateTime has the same schema as a LocalDate.
                assertThat(rejection(sameTexts,
                        page -> page.form().tree().root().set("due", TreeContent.of("2030-05-06T00:00"))))
                        .endsWith("another version of its record");
                assertThat(rejection(otherFormat, page -> page.notes().insertText(0, "Quiet")))
                        .endsWith("another version of its record");
                save(sameTexts, page -> page.form().root().set("title", "Valve"));
            }
        });
    }
}
