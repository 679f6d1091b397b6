package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Users.times;

import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.EditHistory;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A column of n paragraphs with markup that the schema lacks, to which a linked text writes its edits. */
final class Markup {
    private static final ColumnFormat FORMAT = ColumnFormat.forKeptMarkup();
    private static final KeptMarkup KEPT = new KeptMarkup(FORMAT);
    private static final String USER = "ada";
    private static final int KEYS = 20;

    private String column;
    private String export;
    private Boundaries boundaries = Boundaries.NONE;
    private EditHistory history = EditHistory.EMPTY;

    private Markup(Run run) {
        column = paragraphs(run.size, "guest");
        export = FORMAT.rewritten(column).stripTrailing();
    }

    static List<Feature<?>> all() {
        return List.of(new Feature<>("Java", "kept markup", 100, Markup::new)
                .timed("check n paragraphs",
                        (text, n) -> text.boundaries = Objects.requireNonNull(KEPT.check(text.column, text.export)))
                .timed("replace a word in each", (text, n) -> {
                    text.edit(html -> html.replace("guest", "diner"));
                    expect(text.column, paragraphs(n, "diner"));
                })
                .timed("delete every second one", (text, n) -> {
                    text.edit(html -> html.replaceAll("<p>[^\n]*[13579]</strong>[^\n]*\n?", "").stripTrailing());
                    expect(text.column.contains("id=rule-1 "), false);
                })
                .timed("undo the deletions", (text, n) -> {
                    text.edit(html -> FORMAT.rewritten(paragraphs(n, "diner")).stripTrailing());
                    expect(text.column, paragraphs(n, "diner"));
                })
                .timed("type " + KEYS + " keys in one", (text, n) -> {
                    String room = n / 2 + "</strong> before";
                    times(KEYS, i -> text.edit(html -> html.replace(">" + room, ">" + room + "e")));
                    expect(text.column.contains("</b> before" + "e".repeat(KEYS) + " noon"), true);
                }));
    }

    private static String paragraphs(int count, String who) {
        return IntStream.range(0, count)
                .mapToObj(room -> "<p id=rule-" + room + " class=rule>Each " + who
                        + " returns the key of room <b class=room>"
                        + room + "</b> before noon.</p>")
                .collect(Collectors.joining("\n"));
    }

    /* Makes the calls of a link for one burst. */
    private void edit(UnaryOperator<String> change) {
        String after = change.apply(export);
        KeptMarkup.Revised revised = KEPT.restore(column, export, after, boundaries, history, USER);
        if (revised == null) {
            revised = Objects.requireNonNull(KEPT.apply(column, export, after, boundaries, history));
        }
        history = history.with(USER, column, revised.column(), export, after);
        column = revised.column();
        export = after;
        boundaries = revised.boundaries();
    }
}
