package dev.thalweg.spring.restores;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RestorePreview;
import dev.thalweg.jvm.RestoreRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.Change;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.restores.Practice.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A user and a job change one client of the {@link Practice} for each seed, in both releases and after a roll-back. The user
 * restores versions and single changes, and each time the tables must have what the preview has shown, except in the
 * columns that it says may be recalculated. {@code -Dseeds=100} plays more of them.
 */
@Tag("slow")
class RandomPreviewsTest {
    private static final int STEPS = 20;
    private static final List<String> READ_ONLY = List.of("form.phone", "form.petCount", "form.pets.*.registered",
            "form.pets.*.rank", "form.pets.*.breed", "form.bills.*.breed");
    /* The variants of each block of the report. */
    private static final List<List<String>> BLOCKS = List.of(
            List.of("<p>Healthy and calm</p>", "<p>Healthy and <strong>calm</strong></p>", "<h2>Healthy and calm</h2>"),
            List.of("<p>See the chart</p>", "<p>See <a href='/a'>the chart</a></p>",
                    "<p>See <a href='/b'>the chart</a></p>"),
            List.of("", "<p>Leg <img src='/left.png' alt='Left'></p>", "<p>Leg <img src='/right.png'></p>"),
            List.of("", "<table><tr><td>May</td><td>7</td></tr></table>",
                    "<table><tr><td>May</td><td>7</td></tr><tr><td>June</td><td></td></tr></table>"));
    /* How a change of the report shows each kind of content. */
    private static final Map<String, String> MARKS = Map.of("picture", "\"image\"", "format", "\"bold\"", "link",
            "\"href\"", "table", "\"tableCell\"");

    /* How often each case has occurred. */
    private final Map<String, Integer> cases = new TreeMap<>();
    private RowLink link;
    private JdbcTemplate sql;
    private ThalwegClient ada;
    private boolean isSecond;

    @Test
    void theTablesEqualThePreview(@TempDir Path folder) {
        List<Scenario> all = IntStream.range(0, Integer.getInteger("seeds", 4)).mapToObj(Scenario::new).toList();
        for (Class<?> release : List.of(Practice.First.class, Practice.Second.class, Practice.First.class)) {
            try (ConfigurableApplicationContext application = Practice.start(release, folder)) {
                link = application.getBean(RowLink.class);
                sql = new JdbcTemplate(application.getBean(DataSource.class));
                ada = application.getBean(TestClients.class).of("ada");
                isSecond = release == Practice.Second.class;
                all.forEach(Scenario::play);
            }
        }
        System.out.println("Restores: " + cases);
        assertThat(cases).containsKeys("version", "single change", "row returns", "row is removed", "omission",
                "picture", "format", "link", "table", "recalculation");
    }

    private final class Scenario {
        private final int seed;
        private final Random random;
        private final List<String> story = new ArrayList<>();
        private SharedDocument<Page> page;
        private int number = 10;

        Scenario(int seed) {
            this.seed = seed;
            // The first numbers of neighbouring seeds are similar.
            random = new Random(new Random(seed).nextLong());
        }

        void play() {
            if (story.isEmpty()) {
                Practice.insert(sql, seed);
            } else if (random.nextInt(3) == 0) {
                story.add("a migration scales the weights");
                sql.update("update animal set weight = weight * 1000 where client = ?", seed);
            }
            story.add("deployed");
            try (var opened = result(ada.openExisting(link.prepare(seed).orElseThrow(), Practice.PAGE))) {
                page = opened;
                for (int step = 0; step < STEPS; step++) {
                    switch (random.nextInt(9)) {
                        case 0 -> runJob();
                        case 1, 2 -> restore();
                        case 3, 4 -> save(page, this::editReport);
                        default -> save(page, this::edit);
                    }
                    catchUp();
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ":\n" + String.join("\n", story), e);
            }
        }

        private void catchUp() {
            assertThat(link.prepare(seed)).isPresent();
            List<String> stored = PreviewedForm.inTables(sql, seed, isSecond);
            soon().untilAsserted(() -> assertThat(shown().lines(isSecond)).isEqualTo(stored));
        }

        private PreviewedForm shown() {
            return page.read(PreviewedForm::new);
        }

        private void runJob() {
            String statement = pick(List.of("update animal set rank = rank + 1 where client = ?",
                    "update client set notes = concat(notes, 'job') where id = ?",
                    "insert into bill (name, breed_id, client) values ('bill" + ++number + "', 1, ?)",
                    "delete from bill where id = (select min(id) from bill where client = ?)",
                    "delete from treatment where animal in (select id from animal where client = ?)"));
            story.add(statement);
            sql.update(statement, seed);
        }

        private void edit(Page parts) {
            TreeNode form = parts.form().root();
            TreeNode pets = form.get("pets");
            TreeNode pet = pets.size() == 0 ? null : pick(pets.children());
            int choice = random.nextInt(pet == null ? 5 : 12);
            story.add("edit " + choice + " of " + form.toJson().toJson());
            JsonValue word = JsonValue.of("w" + ++number);
            TreeContent amount = isSecond ? TreeContent.of("" + number) : TreeContent.of(number);
            switch (choice) {
                case 0 -> form.set("city", TreeContent.of(word));
                case 1 -> form.set("fee", amount);
                case 2 -> parts.notes().insertText(random.nextInt(parts.notes().getLength() + 1), "w" + number);
                case 3 -> pets.add(TreeContent.of(JsonObject.builder().put("name", word).put("rank", 0)
                        .put("treatments", JsonArray.EMPTY).build()));
                case 4 -> addOrRemove(form.get("scans"), word);
                case 5 -> pet.set(isSecond && random.nextBoolean() ? "chip" : "name", TreeContent.of(word));
                case 6 -> pet.set("weight", amount);
                case 7, 8 -> pets.remove(pet.index(), pet.index() + 1);
                case 9 -> pets.move(random.nextInt(pets.size() + 1), pets, pet.index(), pet.index() + 1);
                case 10 -> addOrRemove(pet.get("treatments"), word);
                default -> {
                    if (pet.get("treatments").size() > 0) {
                        pick(pets.children()).get("treatments").move(0, pet.get("treatments"), 0, 1);
                    }
                }
            }
        }

        private void editReport(Page parts) {
            String html = BLOCKS.stream().map(this::pick).collect(Collectors.joining());
            story.add("writes " + html);
            RichTexts.setHtml(parts.report().collaborative(), html);
        }

        private void addOrRemove(TreeNode list, JsonValue name) {
            if (list.size() > 0 && random.nextBoolean()) {
                list.remove(0, 1);
            } else {
                list.add(TreeContent.of(JsonObject.of("name", name)));
            }
        }

        private void restore() {
            List<StoredEdit> edits = result(ada.changes(page.id(), 0, page.sequenceNumber()));
            if (edits.isEmpty()) {
                return;
            }
            StoredEdit edit = pick(edits);
            Change change = pick(edit.changes());
            boolean single = random.nextBoolean() && change.kind() != Change.Kind.SCHEMA;
            RestoreRequest version = ada.restoreRequest(page.id(), edit.sequenceNumber() - 1);
            RestoreRequest request = single ? version.only(change) : version;
            story.add("restores " + (single ? change : "all") + " from before " + edit.sequenceNumber());

            List<String> before = PreviewedForm.inTables(sql, seed, isSecond);
            RestorePreview preview = result(request.preview());
            assertThat(PreviewedForm.inTables(sql, seed, isSecond)).isEqualTo(before);
            PreviewedForm expected = shown();
            preview.changes().forEach(expected::apply);
            result(request.confirm(preview));
            assertThat(PreviewedForm.inTables(sql, seed, isSecond)).as("%s", preview)
                    .isEqualTo(expected.lines(isSecond));
            assertThat(preview.recalculated()).isEqualTo(READ_ONLY.stream()
                    .filter(column -> !preview.changes().isEmpty() && (isSecond || !column.equals("form.phone")))
                    .toList());
            if (sql.queryForObject("select pet_count from client where id = ?", Integer.class, seed) != expected
                    .petCount()) {
                assertThat(preview.recalculated()).contains("form.petCount");
                count("recalculation", true);
            }

            List<Change> inForm = preview.changes().stream().filter(each -> each.part().equals("form")).toList();
            if (single && change.kind() == Change.Kind.SET && change.after() != null && !change.path().isEmpty()
                    && !(change.after() instanceof JsonObject) && !(change.after() instanceof JsonArray)) {
                assertThat(inForm).as("only that field").hasSizeLessThan(2);
            }
            count(single ? "single change" : "version", !preview.changes().isEmpty());
            count("row returns", inForm.stream().anyMatch(each -> each.kind() == Change.Kind.INSERT));
            count("row is removed", inForm.stream().anyMatch(each -> each.before() instanceof JsonObject
                    && each.kind() == Change.Kind.REMOVE));
            MARKS.forEach((content, mark) -> count(content, preview.changes().stream()
                    .flatMap(each -> Stream.of(each.before(), each.after()))
                    .anyMatch(value -> value != null && value.toJson().contains(mark))));
            count("omission", !preview.omitted().isEmpty());
        }

        private void count(String outcome, boolean occurred) {
            if (occurred) {
                cases.merge(outcome, 1, Integer::sum);
            }
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
