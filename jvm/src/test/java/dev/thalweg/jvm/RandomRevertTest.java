package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.jvm.Office.Page;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Users type, tick and add rows, and random lines of the history are reverted. Each word is unique. Those of the line must be
 * gone, its deletions back, and every other word still there, unless the preview has named it.
 * {@code -Dthalweg.cases=100} plays more sessions.
 */
class RandomRevertTest {
    private static final List<String> USERS = List.of("Ada", "Bob", "Cy");
    private static final Pattern WORD = Pattern.compile("w\\d+;");
    private static final int STEPS = 40;

    /** @param row the identifier of the row in whose text it was typed, or null */
    private record Line(List<StoredEdit> edits, Set<String> added, Set<String> deleted, String row) {}

    private final List<Line> lines = new ArrayList<>();
    private Office office;
    private Random random;
    private int words;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("thalweg.cases", 8));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void onlyTheLineIsTakenBack(int seed) {
        random = new Random(seed * 7919L);
        try (Office opened = new Office()) {
            office = opened;
            USERS.forEach(office::document);
            for (int i = 0; i < STEPS; i++) {
                if (lines.size() > 5 && random.nextInt(4) == 0) {
                    revert(pick(lines));
                } else {
                    work(pick(USERS));
                }
            }
            for (String user : USERS) {
                assertThat(office.document(user).<List<String>>read(RandomRevertTest::words)).isEqualTo(words());
            }
        }
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private String word() {
        return "w" + words++ + ";";
    }

    private static List<String> wordsIn(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static List<TreeNode> rows(Page page) {
        return Stream.of(page.open(), page.done()).flatMap(list -> list.children().stream()).toList();
    }

    private static List<String> words(Page page) {
        StringBuilder all = new StringBuilder(page.notes().getText()).append(String.join("", page.ticks()));
        rows(page).forEach(row -> all.append(Office.string(row.get("name"))).append(page.textOf(row).getText()));
        assertThat(WORD.matcher(all).replaceAll("")).as("parts of words").isEmpty();
        return wordsIn(all.toString());
    }

    private List<String> words() {
        return office.read(RandomRevertTest::words);
    }

    private List<String> rowIds() {
        return office.read(page -> rows(page).stream().map(row -> Office.string(row.get("id"))).toList());
    }

    private static TreeNode row(Page page, String id) {
        return rows(page).stream().filter(row -> Office.string(row.get("id")).equals(id)).findFirst().orElseThrow();
    }

    private static SharedString text(Page page, String row) {
        return row == null ? page.notes() : page.textOf(row(page, row));
    }

    private void work(String user) {
        List<String> before = words();
        List<String> rows = rowIds();
        String some = rows.isEmpty() ? null : pick(rows);
        int ticks = office.read(page -> page.ticks().size());
        int action = random.nextInt(9);
        String row = action == 3 ? some : null;
        List<StoredEdit> edits = action <= 3 ? passage(user, row) : List.of(office.edit(user, page -> {
            if (action == 4 && ticks > 0) {
                int index = random.nextInt(ticks);
                page.form().get("ticks").remove(index, index + 1);
            } else if (action <= 5) {
                page.tick(word());
            } else if (action == 6 && some != null && random.nextBoolean()) {
                TreeNode node = row(page, some);
                node.parent().remove(node.index(), node.index() + 1);
            } else if (action == 7 && some != null) {
                TreeNode node = row(page, some);
                (node.parent().equals(page.open()) ? page.done() : page.open()).move(0, node.parent(), node.index(),
                        node.index() + 1);
            } else {
                page.addRow(random.nextInt(page.open().size() + 1), word());
            }
        }));
        List<String> after = words();
        lines.add(new Line(edits, without(after, before), without(before, after), row));
        if (random.nextInt(8) == 0 && edits.size() == 1) {
            office.undo(user);
        }
    }

    /* It may replace a word, and has a slip that its user corrects. */
    private List<StoredEdit> passage(String user, String row) {
        List<String> present = wordsIn(office.read(page -> text(page, row).getText()));
        int index = random.nextInt(present.size() + 1);
        int at = String.join("", present.subList(0, index)).length();
        List<Consumer<SharedString>> keys = new ArrayList<>();
        if (index < present.size() && random.nextBoolean()) {
            keys.add(text -> text.removeText(at + 1, at + present.get(index).length()));
            keys.add(text -> text.removeText(at, at + 1));
        }
        if (keys.isEmpty() || random.nextBoolean()) {
            String word = word();
            keys.add(text -> text.insertText(at, "wx"));
            keys.add(text -> text.replaceText(at + 1, at + 2, word.substring(1)));
        }
        return keys.stream().map(key -> office.edit(user, page -> key.accept(text(page, row)))).toList();
    }

    private static Set<String> without(List<String> all, List<String> some) {
        Set<String> rest = new HashSet<>(all);
        some.forEach(rest::remove);
        return rest;
    }

    private void revert(Line line) {
        if (line.row != null && !rowIds().contains(line.row)) {
            return;
        }
        String user = pick(USERS);
        List<String> before = words();
        List<String> rowsBefore = rowIds();
        RevertRequest request = office.request(user, line.edits);
        if (!request.preview().join().discarded().isEmpty()) {
            assertThatThrownBy(() -> request.send().join()).hasMessageContaining("would discard later work");
        }
        RevertPreview preview = office.revert(user, line.edits);
        List<String> after = words();
        Set<String> named = new HashSet<>();
        preview.discarded().forEach(each -> named.addAll(wordsIn(String.valueOf(each.change().after()))));
        // Later changes may have taken back a row or a tick, and then repeated the line. The preview must name that.
        boolean isRepeated = preview.kept().stream().anyMatch(
                later -> later.change().kind() == line.edits.getFirst().changes().getFirst().kind());
        Set<String> going = isRepeated ? Set.of() : line.added;

        assertThat(after).doesNotHaveDuplicates();
        assertThat(without(after, List.copyOf(going))).as("the words of the line").hasSameSizeAs(after);
        assertThat(without(before, after)).as("lost words")
                .allMatch(word -> going.contains(word) || named.contains(word));
        if (rowIds().size() == rowsBefore.size()) {
            assertThat(without(after, before)).as("new words").isSubsetOf(line.deleted);
        }
        // The text of a row can have been edited while that was back.
        List<String> returning = line.deleted.stream().filter(word -> line.row != null
                || line.edits.getFirst().changes().getFirst().identifiers().stream().allMatch(word::equals)).toList();
        assertThat(after).as("its deletions").containsAll(isRepeated ? List.of() : returning);
        assertThat(office.request(user, line.edits).preview().join().changes()).as("a repetition").isEmpty();
        if (!preview.changes().isEmpty() && random.nextInt(4) == 0) {
            office.undo(user);
            assertThat(words()).as("after its undo").containsExactlyInAnyOrderElementsOf(before);
        }
    }
}
