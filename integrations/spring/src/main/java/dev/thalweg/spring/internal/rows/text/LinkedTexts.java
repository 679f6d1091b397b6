package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkMarks;
import dev.thalweg.spring.internal.rows.LinkedScope;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a link's documents that are columns of the root. In the rows of a document, these have their exports. */
public final class LinkedTexts {
    /* It grants nothing, and tells pages why a text is read-only. */
    private static final String TOO_LARGE = "part:too-large:";

    /** These texts with their formats, and the tree. */
    public final LinkedScope scope;
    private final Table table;
    private final Set<String> names;
    private final List<String> parts;

    public LinkedTexts(LinkDefinition link, Table table) {
        this.table = table;
        scope = LinkedScope.of(link);
        names = Set.copyOf(link.texts.keySet());
        List<Declarations.Part> declared = Objects.requireNonNull(Declarations.get().parts(link.type));
        parts = declared.stream().map(Declarations.Part::key).toList();
        names.forEach(name -> Table.require(
                declared.stream().anyMatch(part -> part.key().equals(name) && part.type().equals(SharedString.TYPE)),
                name, "must be a SharedString of the document's type"));
        String problem = link.texts.values().stream().anyMatch(HtmlText.class::isInstance) ? HtmlText.libraryProblem()
                : null;
        if (problem != null) {
            SafeLog.of(RowLink.class).log(Level.WARNING, problem);
        }
    }

    public boolean isLinked(String part) {
        return names.contains(part);
    }

    /** Returns whether the document's type has a part, linked or not. */
    public boolean isDeclared(String part) {
        return parts.contains(part);
    }

    /** Returns the names of the texts that some changes concern. */
    public Set<String> edited(List<Change> changes) {
        return changes.stream().filter(change -> change.kind() != Change.Kind.INTERVAL).map(Change::part)
                .filter(names::contains).collect(Collectors.toSet());
    }

    /** Returns a text that some changes concern and this release does not declare, or null. Another one may link it. */
    public @Nullable String editedUnknown(List<Change> changes) {
        return changes.stream().filter(change -> change.position() >= 0 && change.path().isEmpty()).map(Change::part)
                .filter(part -> !part.isEmpty() && !parts.contains(part)).findFirst().orElse(null);
    }

    /**
     * Adds the texts of a document to its rows.
     *
     * @param earlier has those that were not edited; null to export all
     */
    public void read(Container container, Row rows, @Nullable Row earlier, Set<String> edited) {
        table.texts.forEach((text, column) -> {
            if (earlier != null && !edited.contains(text.name())) {
                rows.set(column, earlier.get(column));
            } else {
                rows.set(column, container.initialObjects().get(text.name()) instanceof SharedString string
                        ? text.format().export(string) : "");
            }
        });
    }

    /**
     * The names of some texts after an {@link #update}.
     *
     * @param uneditable those that an edit would damage
     * @param withMarkup the others whose columns have markup that they lack
     */
    public record Updated(Set<String> uneditable, Set<String> withMarkup) {}

    /** Makes a document show the texts of stored rows, and replaces them there by their exports. */
    public Updated update(Container container, Row stored, TextColumns known) {
        Row values = new Row(table);
        table.texts.forEach((text, column) -> {
            values.set(column, stored.text(text));
            SharedString string = container.object(text.name(), SharedString.TYPE);
            if (text.format() instanceof PlainText plain) {
                plain.leaveHtml(string, stored.text(text), LinkMarks.format(container, text.name()));
            }
            stored.set(column, known.update(text, string, stored.text(text)));
        });
        Set<String> uneditable = known.uneditable(stored, values);
        return new Updated(uneditable, table.texts.keySet().stream()
                .filter(text -> text.format() instanceof HtmlText && !uneditable.contains(text.name())
                        && HtmlText.hidesMarkup(values.text(text), stored.text(text)))
                .map(Table.Text::name).collect(Collectors.toSet()));
    }

    /** Returns the scopes of a token without the right to change some texts. Their editors are then read-only. */
    public List<String> without(Set<String> texts, List<String> scopes, TextColumns known) {
        return Stream.concat(without(texts, scopes).stream(),
                texts.stream().filter(known::isOversized).sorted().map(name -> TOO_LARGE + name)).toList();
    }

    private List<String> without(Set<String> texts, List<String> scopes) {
        return texts.isEmpty() ? scopes : scopes.stream()
                .flatMap(scope -> scope.equals(Scopes.WRITE) ? parts.stream().map(part -> WriteScopes.PART + part)
                        : Stream.of(scope))
                .filter(scope -> !scope.equals(Scopes.SUMMARY_WRITE)
                        && !texts.contains(Objects.toString(WriteScopes.part(scope), "")))
                .toList();
    }
}
