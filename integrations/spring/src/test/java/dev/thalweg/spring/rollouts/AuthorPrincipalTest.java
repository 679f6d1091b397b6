package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;

/** The option {@code author} returns principals whose name is their {@code toString}, and differs for each edit. */
@Tag("slow")
class AuthorPrincipalTest {
    record Form(String title) {}

    record Page(TypedTree<Form> form, SharedString body) {}

    @Test
    void undoStillFindsTheMarkupThatItsUserHasRemoved(@TempDir Path folder) {
        DocumentType<Page> type = DocumentType.of(parts -> new Page(
                parts.tree("form", TreeTypes.of("shop", Form.class)), parts.object("body", SharedString.TYPE)));
        RowLink link = RowLink.of("item-", type, Form.class, Release.Item.class).html("body")
                .author(token -> UsernamePasswordAuthenticationToken.authenticated(new Object(), "", List.of()));
        Installation installation = new Installation();
        installation.application(folder, 0).withBean(RowLink.class, () -> link).run(context -> {
            String body = "<h2 id=top>Pump</h2><p>Quiet</p>";
            installation.sql.update("insert into item (id, version, title, body) values (1, 0, 'Pump', ?)", body);
            try (var item = result(
                    context.getBean(ThalwegClient.class).openExisting(link.prepare(1).orElseThrow(), type))) {
                save(item, page -> page.body().removeText(0, "\uFFFCPump\n".length()));
                assertThat(installation.sql.queryForObject("select body from item", String.class))
                        .doesNotContain("top");
                assertThat(item.undo()).isTrue();
                result(item.synced());
            }
            assertThat(installation.sql.queryForObject("select body from item", String.class)).isEqualTo(body);
        });
    }
}
