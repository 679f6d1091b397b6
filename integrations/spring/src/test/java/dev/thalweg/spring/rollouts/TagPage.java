package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.internal.SchemaConflicts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.rollouts.Release.Column;
import dev.thalweg.spring.rollouts.Release.Use;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A client that edits as {@code thalweg-document} does, with the release from which it was loaded. */
final class TagPage {
    final Release release;
    final SharedDocument<Container> document;
    private final Release.Built built;
    private final List<UnsentEdit> returned = new CopyOnWriteArrayList<>();

    TagPage(ThalwegClient client, String id, Release.Built built) {
        this.built = built;
        release = built.release();
        document = result(client.openExisting(id, built.document()));
        document.onUnsentEdit(returned::add);
        document.onRejectedEdit(rejected -> returned.addAll(rejected.edits()));
    }

    private static SharedTree form(Container container) {
        return container.object("form", SharedTree.TYPE);
    }

    private static SharedString text(Container container, Column column) {
        return container.object(column.name(), SharedString.TYPE);
    }

    /** Returns false if the page would ask for a reload, and block its controls. */
    boolean isEditable() {
        return document.read(now -> SchemaConflicts.of(built.form().schema(), form(now).schema()).isEmpty());
    }

    /** Sets fields in one edit, as a Save button does. */
    void save(Map<Column, Object> values) {
        document.edit(now -> {
            form(now).upgradeSchema(SchemaConflicts.upgrade(built.form().schema(), form(now).schema()));
            values.forEach((field, value) -> form(now).root().set(field.name(),
                    TreeContent.of(release.shown(field, value))));
        });
    }

    /** Types at the end of the paragraph, whether the string has it as rich text or as its source. */
    void type(Column column, String word) {
        document.edit(now -> {
            SharedString text = text(now, column);
            String characters = text.getText();
            int end = characters.endsWith("</p>") ? "</p>".length() : characters.endsWith("\n") ? 1 : 0;
            text.insertText(text.getLength() - end, " " + word);
        });
    }

    /** Returns whether the page has got back an edit with a value or a word, and so can show it to its user. */
    boolean hasReturned(JsonValue content) {
        String wanted = content.toJson().replace("\"", "");
        return returned.stream().anyMatch(edit -> edit.operation().toJson().contains(wanted));
    }

    List<String> reasons() {
        return returned.stream().map(UnsentEdit::reason).toList();
    }

    void awaitDecisions() {
        soon().until(() -> !document.isDirty());
    }

    /** Checks that the page shows a row. */
    void assertShows(Map<Column, Object> row) {
        assertThat(isEditable()).as("the form fits its release").isTrue();
        for (Column field : release.fields()) {
            assertThat(document.<JsonValue>read(now -> form(now).root().value(field.name()))).as("the field %s", field)
                    .isEqualTo(release.shown(field, row.get(field)));
        }
        for (Column column : release.texts()) {
            String stored = (String) row.get(column);
            String shown = document.read(now -> text(now, column).getText());
            if (release.use(column) == Use.HTML) {
                assertThat(shown).as("the rich text %s", column)
                        .isEqualToIgnoringWhitespace(stored.replaceAll("<[^>]*>", ""));
            } else {
                assertThat(shown).as("the text %s", column).isEqualTo(stored);
                assertThat(document.<Integer>read(now -> text(now, column).getLength()))
                        .as("the length of %s with its markers", column).isEqualTo(stored.length());
            }
        }
    }
}
