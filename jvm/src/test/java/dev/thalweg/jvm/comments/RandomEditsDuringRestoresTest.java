package dev.thalweg.jvm.comments;

import static dev.thalweg.jvm.comments.Page.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.RestoreResult;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Editors type, tick and comment, online and offline, during restores and undos. Each task and row has a letter, and
 * all that is entered for it contains this letter, so a misplaced edit shows.
 */
class RandomEditsDuringRestoresTest {
    private static final List<String> USERS = List.of("Ada", "Bob", "Cy");
    private static final String WORD = "done";
    private static final TreeSchema CARDS = new TreeSchema(FieldSchema.required("Cards"),
            Map.of("Cards", new NodeSchema.ArrayNode(List.of("Card")), "Card",
                    new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier()))));

    record Plan(SharedString tasks, SharedMatrix rows, SharedTree cards, Comments comments) {
        static final DocumentType<Plan> TYPE = DocumentType
                .of(parts -> new Plan(parts.object("tasks", SharedString.TYPE), parts.object("rows", SharedMatrix.TYPE),
                        parts.object("cards", SharedTree.TYPE), Comments.in(parts, "comments")));
    }

    /**
     * A block with a marker. What is typed into a block that is removed concurrently is left between the blocks.
     *
     * @param end the position after its content
     */
    record Task(String letter, JsonObject marker, int start, int end, String content) {}

    private final InMemoryService service = ThalwegClient.inMemory();
    private final List<SharedDocument<Plan>> editors = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> rejections = new CopyOnWriteArrayList<>();
    private final Random random = new Random(0);
    private char nextLetter = '\u4E00';

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("thalweg.restore.cases", 8));
    }

    @AfterEach
    void close() {
        service.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyEditStaysInItsPlace(int seed) {
        random.setSeed(31L * seed * seed + seed);
        for (String user : USERS) {
            editors.add(get(service.client(user).open("plan", Plan.TYPE, this::initialize)));
            editors.getLast().onReturnedWork(work -> {});
            editors.getLast().onRejectedEdit(edit -> rejections.add(edit.code()));
        }
        List<Integer> points = new ArrayList<>(List.of(0));
        for (int round = 0; round < 8; round++) {
            edit(editors, 5);
            points.add(synchronize());
            edit(editors, 3);
            synchronize();

            SharedDocument<Plan> offline = editors.get(random.nextInt(editors.size()));
            steps.add(nameOf(offline) + " is offline");
            offline.disconnect();
            edit(editors, 5);
            get(service.settled());
            List<CompletableFuture<RestoreResult>> restores = new ArrayList<>();
            for (int i = random.nextInt(2); i >= 0; i--) {
                int point = points.get(Math.max(0, points.size() - 1 - random.nextInt(3)));
                String user = USERS.get(random.nextInt(USERS.size()));
                steps.add(user + " restores " + point);
                restores.add(service.client(user).restore("plan", point));
            }
            edit(List.of(offline), 3);
            restores.forEach(Page::get);
            edit(editors, 3);
            offline.connect();
            points.add(synchronize());
            check("seed " + seed + " after " + String.join("\n", steps));
        }
    }

    /** Restores run on other threads, so a single seed need not fail in each run. */
    @Test
    void knownFailureALetterOrAThreadEndsInAnotherBlock() {
        assertThatThrownBy(() -> {
            for (int seed : List.of(46, 80, 85)) {
                RandomEditsDuringRestoresTest run = new RandomEditsDuringRestoresTest();
                try {
                    run.everyEditStaysInItsPlace(seed);
                } finally {
                    run.close();
                }
            }
        }).hasMessageFindingMatch("the thread of . at|the text .+ in .");
    }

    private String nameOf(SharedDocument<Plan> editor) {
        return USERS.get(editors.indexOf(editor));
    }

    private int synchronize() {
        // The removal of a row in which another user has written is returned, which fails a call that waits.
        editors.forEach(editor -> get(editor.synced().exceptionallyCompose(rejected -> editor.synced())));
        get(service.settled());
        assertThat(rejections).isSubsetOf("late-removal");
        steps.add("#" + editors.getFirst().sequenceNumber() + " "
                + editors.getFirst().read(plan -> shown(plan.tasks)));
        return editors.getFirst().sequenceNumber();
    }

    private void initialize(Plan plan) {
        plan.rows.insertCols(0, 2);
        plan.cards.initialize(CARDS, new TreeContent.Elements("Cards", List.of()));
        for (int i = 0; i < 4; i++) {
            addTask(plan);
            addRow(plan);
            addCard(plan);
        }
    }

    private void edit(List<SharedDocument<Plan>> candidates, int count) {
        for (int i = 0; i < count; i++) {
            SharedDocument<Plan> editor = candidates.get(random.nextInt(candidates.size()));
            get(service.settled());
            if (random.nextInt(5) == 0) {
                steps.add(nameOf(editor) + " undoes " + editor.undo());
            } else {
                editor.edit(plan -> steps.add(nameOf(editor) + " " + edit(plan)));
            }
        }
    }

    /* Returns a description. */
    private String edit(Plan plan) {
        List<Task> tasks = tasks(plan.tasks);
        TreeNode cards = plan.cards.root();
        int kind = random.nextInt(13);
        if (tasks.isEmpty() || kind == 0) {
            return "adds the task " + addTask(plan);
        }
        Task task = tasks.get(random.nextInt(tasks.size()));
        int word = task.start + 1 + task.content.indexOf(WORD);
        int row = random.nextInt(Math.max(1, plan.rows.rowCount()));
        switch (kind) {
            case 1, 2 -> plan.tasks.removeText(task.start, Math.min(task.end + 1, plan.tasks.getLength()));
            case 3, 4, 5 -> plan.tasks.insertText(random.nextBoolean() ? task.start + 1 : task.end, task.letter);
            case 6 -> plan.tasks.annotateRange(task.start, task.start + 1,
                    JsonObject.of("$.checked", JsonValue.of(task.letter)));
            case 7 -> {
                if (word > task.start) {
                    plan.comments.add(plan.tasks, word, word + WORD.length(), Page.ADA, task.letter);
                }
            }
            case 8 -> addRow(plan);
            case 9, 10 -> {
                if (row < plan.rows.rowCount() && kind == 9) {
                    plan.rows.removeRows(row, 1);
                } else if (row < plan.rows.rowCount()) {
                    plan.rows.setCell(row, 1, plan.rows.getCell(row, 0));
                }
            }
            default -> {
                if (cards.size() == 0 || random.nextInt(3) == 0) {
                    addCard(plan);
                } else {
                    int card = random.nextInt(cards.size());
                    cards.remove(card, card + 1);
                }
            }
        }
        return "makes the edit " + kind + " at " + task.letter;
    }

    private String addTask(Plan plan) {
        List<Task> tasks = tasks(plan.tasks);
        int index = random.nextInt(tasks.size() + 1);
        int position = index < tasks.size() ? tasks.get(index).start : plan.tasks.getLength();
        String letter = String.valueOf(nextLetter++);
        plan.tasks.insertMarker(position, 1,
                JsonObject.of("$block", JsonValue.of("paragraph"), "$.task", JsonValue.of(letter)));
        plan.tasks.insertText(position + 1, random.nextBoolean() ? WORD + "\n" : "\n");
        return letter;
    }

    private void addRow(Plan plan) {
        int row = random.nextInt(plan.rows.rowCount() + 1);
        plan.rows.insertRows(row, 1);
        plan.rows.setCell(row, 0, JsonValue.of(String.valueOf(nextLetter++)));
    }

    private void addCard(Plan plan) {
        TreeNode cards = plan.cards.root();
        cards.insert(random.nextInt(cards.size() + 1), List.of(new TreeContent.Fields("Card",
                Map.of("id", TreeContent.of(String.valueOf(nextLetter++))))));
    }

    private static List<Task> tasks(SharedString text) {
        List<Task> tasks = new ArrayList<>();
        StringBuilder all = new StringBuilder();
        List<JsonObject> markers = new ArrayList<>();
        for (Segment segment : text.getSegments(0, text.getLength())) {
            all.append(segment instanceof Segment.Text words ? words.text() : "[");
            if (segment instanceof Segment.Marker) {
                markers.add(segment.properties());
            }
        }
        int start = -1;
        for (JsonObject marker : markers) {
            start = all.indexOf("[", start + 1);
            int end = start + 1;
            while (end < all.length() && all.charAt(end) != '\n' && all.charAt(end) != '[') {
                end++;
            }
            tasks.add(new Task(((JsonString) marker.get("$.task")).value(), marker, start, end,
                    all.substring(start + 1, end)));
        }
        return tasks;
    }

    private static String shown(SharedString text) {
        StringBuilder shown = new StringBuilder();
        text.getSegments(0, text.getLength()).forEach(segment -> shown.append(segment instanceof Segment.Text words
                ? words.text().replace('\n', ']') : "[" + segment.properties().get("$.task")));
        return shown.toString();
    }

    private void check(String description) {
        assertThat(editors.stream().map(editor -> editor
                .read(plan -> List.of(plan.tasks.snapshot(), plan.rows.snapshot(), plan.cards.snapshot()))).distinct())
                .as(description).hasSize(1);
        assertThat(editors.getFirst().read(RandomEditsDuringRestoresTest::misplaced)).as(description).isEmpty();
    }

    private static List<String> misplaced(Plan plan) {
        List<String> found = new ArrayList<>();
        for (Task task : tasks(plan.tasks)) {
            if (!task.content.replace(task.letter, "").matches("(" + WORD + ")?")) {
                found.add("the text " + task.content + " in " + task.letter);
            }
            if (task.marker.get("$.checked") instanceof JsonString tick && !tick.value().equals(task.letter)) {
                found.add("the tick of " + tick.value() + " on " + task.letter);
            }
        }
        for (CommentThread thread : plan.comments.threads()) {
            String letter = thread.comments().getFirst().body();
            if (!thread.orphaned() && (!plan.tasks.getText(thread.from(), thread.to()).replace(letter, "").equals(WORD)
                    || tasks(plan.tasks).stream().anyMatch(task -> task.start <= thread.from()
                            && thread.from() < task.end && !task.letter.equals(letter)))) {
                found.add("the thread of " + letter + " at " + thread.from() + " to " + thread.to());
            }
        }
        for (int row = 0; row < plan.rows.rowCount(); row++) {
            JsonValue entry = plan.rows.getCell(row, 1);
            if (entry != null && !entry.equals(plan.rows.getCell(row, 0))) {
                found.add("the entry " + entry + " in the row " + plan.rows.getCell(row, 0));
            }
        }
        List<JsonValue> ids = plan.cards.root().children().stream().map(card -> card.value("id")).toList();
        if (ids.stream().distinct().count() < ids.size()) {
            found.add("repeated identifiers in " + ids);
        }
        return found;
    }
}
