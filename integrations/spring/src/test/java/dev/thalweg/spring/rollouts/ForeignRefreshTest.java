package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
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

    private static SharedDocument<Page> refresher(EmbeddedService service, String parts) {
        return result(service.client(new DocumentAccess("acme", JsonObject.of("id", JsonValue.of("other")),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE, WriteThrough.REFRESH, "linked:" + parts)))
                .openExisting("item-1", TYPE));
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
