package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** The HTML of changes has one table, in which each text is in the row and the column that it was written for. */
class TableChangesTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    /* The text of a cell is the letter of its column and the number of its row. */
    private static final class Table {
        final List<Character> columns = new ArrayList<>(List.of('a', 'b', 'c'));
        final List<Integer> rows = new ArrayList<>(List.of(1, 2, 3));
        private int added = 3;

        void edit(Random random) {
            added++;
            switch (random.nextInt(4)) {
                case 0 -> rows.add(random.nextInt(rows.size() + 1), added);
                case 1 -> columns.add(random.nextInt(columns.size() + 1), (char) ('a' + added));
                case 2 -> removeOne(rows, random);
                default -> removeOne(columns, random);
            }
        }

        private static void removeOne(List<?> lines, Random random) {
            if (lines.size() > 2) {
                lines.remove(random.nextInt(lines.size()));
            }
        }

        List<String> cells() {
            return rows.stream().flatMap(row -> columns.stream().map(column -> "" + column + row)).toList();
        }

        String html() {
            return rows.stream()
                    .map(row -> columns.stream().map(column -> "<td>" + column + row + "</td>")
                            .collect(Collectors.joining("", "<tr>", "</tr>")))
                    .collect(Collectors.joining("", "<p>Rota</p><table>", "</table><p>End</p>"));
        }
    }

    @Test
    void rowsAndColumnsAreInsertedDeletedAndBroughtBack() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            for (int seed = 0; seed < 25; seed++) {
                play(service.client("Ada"), seed);
            }
        }
    }

    private static void play(ThalwegClient client, int seed) {
        Random random = new Random(seed);
        String id = "rota-" + seed;
        Table table = new Table();
        try (SharedDocument<SharedString> document = get(
                client.open(id, TYPE, text -> RichTexts.setHtml(text.collaborative(), table.html())))) {
            List<String> earlier = table.cells();
            List<Integer> points = new ArrayList<>(List.of(0));
            List<List<String>> states = new ArrayList<>(List.of(earlier));
            for (int step = random.nextInt(5); step >= 0; step--) {
                table.edit(random);
                document.edit(text -> RichTexts.setHtml(text.collaborative(), table.html()));
                get(document.synced());
                points.add(document.sequenceNumber());
                states.add(table.cells());
            }
            int last = random.nextBoolean() ? points.size() - 1 : random.nextInt(points.size());
            int to = get(client.restore(id, points.get(last))).sequenceNumber();
            String html = get(RichTextChanges.toHtml(client, id, 0, to, TYPE, text -> text));
            assertShape(Jsoup.parse(html).body(), earlier, states.get(last),
                    "seed " + seed + ": " + html.replaceAll(" (data-author|title|datetime)=\"[^\"]*\"", ""));
        }
    }

    private static void assertShape(Element html, List<String> earlier, List<String> later, String description) {
        assertThat(html.select("table")).as(description).hasSize(1);
        assertThat(without(html, "ins")).as(description).isEqualTo(earlier);
        assertThat(without(html, "del")).as(description).isEqualTo(later);
        List<Element> rows = html.select("tr");
        List<String> columns = new ArrayList<>();
        for (int x = 0; x < rows.getFirst().childrenSize(); x++) {
            int index = x;
            List<String> letters = rows.stream().flatMap(row -> words(row.child(index)).stream())
                    .map(word -> word.substring(0, 1)).distinct().toList();
            assertThat(letters).as(description).hasSize(1);
            columns.addAll(letters);
        }
        assertThat(columns).as(description).doesNotHaveDuplicates();
        assertThat(rows).as(description).map(row -> words(row).getFirst().substring(1)).doesNotHaveDuplicates();
        assertThat(rows).as(description).allMatch(row -> row.childrenSize() == columns.size()
                && words(row).stream().map(word -> word.substring(1)).distinct().count() == 1);
    }

    private static List<String> words(Element element) {
        return element.select("td p").stream().map(Element::text).filter(text -> !text.isEmpty()).toList();
    }

    private static List<String> without(Element html, String tag) {
        Element copy = html.clone();
        copy.select(tag).remove();
        return words(copy);
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
