package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Undo takes back the restore of its own user, and never what a restore has reverted already. */
class UndoAfterRestoreTest {
    private static final String ID = "orchard";
    private static final String TEXT = "Prune the pears. Net the cherries.";
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("jobs"),
            Map.of("jobs", new NodeSchema.ArrayNode(List.of("job")), "job", new NodeSchema.ObjectNode(Map.of("id",
                    new FieldSchema(FieldSchema.Kind.IDENTIFIER, List.of(TreeSchema.STRING)), "title",
                    FieldSchema.required(TreeSchema.STRING)))));

    record Plan(SharedString text, SharedTree tree, SharedMatrix matrix, SharedMap map, SharedCell cell,
            SharedCounter counter, SharedDirectory directory) {
        static final DocumentType<Plan> TYPE = DocumentType.of(parts -> new Plan(
                parts.object("text", SharedString.TYPE), parts.object("tree", SharedTree.TYPE),
                parts.object("matrix", SharedMatrix.TYPE), parts.object("map", SharedMap.TYPE),
                parts.object("cell", SharedCell.TYPE), parts.object("counter", SharedCounter.TYPE),
                parts.object("directory", SharedDirectory.TYPE)));

        TreeNode jobs() {
            return tree.root();
        }

        List<String> values(String key) {
            return jobs().children().stream().map(job -> job.get(key).value().toJson().replace("\"", "")).toList();
        }

        List<JsonValue> state() {
            return Stream.of(text, tree, matrix, map, cell, counter, directory).map(part -> part.snapshot()).toList();
        }
    }

    private volatile boolean rejecting;
    private final InMemoryService service = ThalwegClient.inMemory().rule(EditRule.of(Plan.TYPE, id -> true, edit -> {
        if (rejecting) {
            edit.reject("Not now");
        }
    }));
    private final ThalwegClient inesClient = service.client("Ines");
    private final ThalwegClient omarClient = service.client("Omar");
    private final SharedDocument<Plan> ines = inesClient.open(ID, Plan.TYPE, plan -> {
        plan.text().insertText(0, TEXT);
        plan.tree().initialize(SCHEMA, new TreeContent.Elements("jobs", List.of(job("pears"), job("plums"))));
        plan.matrix().insertRows(0, 2);
        plan.matrix().insertCols(0, 1);
        plan.matrix().setCell(1, 0, JsonValue.of("ladder"));
    }).join();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void theOwnRestoreIsAStepAboveTheEditsThatItHasReverted() {
        Random random = new Random(3);
        for (int round = 0; round < 12; round++) {
            List<List<JsonValue>> states = new ArrayList<>(List.of(read(Plan::state)));
            int point = point();
            for (int i = 0; i < 4; i++) {
                edit(plan -> change(plan, random));
                states.add(read(Plan::state));
            }
            restore(inesClient, point);
            states.add(states.get(0));
            for (int i = states.size() - 2; i >= 0; i--) {
                assertThat(ines.undo()).isTrue();
                assertThat(read(Plan::state)).as("round %d, undo to %d", round, i).isEqualTo(states.get(i));
            }
            for (int i = 1; i < states.size() - round % 2; i++) {
                assertThat(ines.redo()).isTrue();
                assertThat(read(Plan::state)).as("round %d, redo to %d", round, i).isEqualTo(states.get(i));
            }
        }
        assertThat(open(omarClient).<List<JsonValue>>read(Plan::state)).isEqualTo(read(Plan::state));
    }

    @Test
    void theRestoreOfAnotherUserLeavesOnlyTheEditsBeforeItsPoint() {
        List<JsonValue> first = read(Plan::state);
        edit(plan -> plan.text().removeText(0, 6));
        int point = point();
        edit(UndoAfterRestoreTest::removeFromEach);
        edit(plan -> plan.text().removeText(0, 1));
        ines.undo();
        restore(omarClient, point);
        assertThat(ines.canRedo()).isFalse();
        assertThat(ines.undo()).isTrue();
        assertThat(read(Plan::state)).isEqualTo(first);
        assertThat(ines.canUndo()).isFalse();
    }

    @Test
    void nodesReturnBeforeTheCopyOfTheirRightNeighbour() {
        SharedDocument<Plan> omar = open(omarClient);
        edit(plan -> plan.jobs().insert(0, List.of(job("figs"), job("limes"))));
        for (boolean offline : List.of(false, true)) {
            edit(plan -> plan.jobs().remove(0, 1));
            edit(plan -> plan.jobs().remove(0, 2));
            int point = point();
            if (offline) {
                ines.disconnect();
                assertThat(List.of(ines.undo(), ines.undo())).containsOnly(true);
            }
            omar.edit(plan -> plan.jobs().remove(0, 1));
            restore(omarClient, point);
            ines.connect();
            if (!offline) {
                assertThat(List.of(ines.undo(), ines.undo())).containsOnly(true);
            }
            point();
            assertThat(ids()).containsExactly("figs", "limes", "pears", "plums")
                    .isEqualTo(omar.read(plan -> plan.values("id")));
        }
    }

    @Test
    void anEditorWithItsOwnStackDoesTheSame() {
        TextUndo editor = read(plan -> plan.text().collaborative().undoManager(List.of("editor")));
        Consumer<Plan> removeSentence = plan -> plan.text().collaborative()
                .apply(List.of(new TextEdit.Delete(17)), "editor");
        int point = point();
        edit(removeSentence);
        restore(inesClient, point);
        assertThat(this.<String>read(plan -> editor.undo() + plan.text().getText())).isEqualTo("trueNet the cherries.");
        assertThat(this.<String>read(plan -> editor.undo() + plan.text().getText())).isEqualTo("true" + TEXT);
        point = point();
        edit(removeSentence);
        restore(omarClient, point);
        assertThat(this.<String>read(plan -> editor.undo() + plan.text().getText())).isEqualTo("false" + TEXT);
    }

    @Test
    void onlyOneTabUndoesARestore() {
        SharedDocument<Plan> tab = open(inesClient);
        int point = point();
        edit(plan -> plan.text().insertText(0, "Today: "));
        restore(inesClient, point);
        assertThat(tab.canUndo()).isTrue();
        ines.undo();
        point();
        assertThat(tab.canUndo()).isFalse();
        assertThat(tab.<String>read(plan -> plan.text().getText())).isEqualTo("Today: " + TEXT);
    }

    @Test
    void aRejectedUndoOfTheRestoreLeavesTheRevertedEditsBlocked() {
        int point = point();
        edit(UndoAfterRestoreTest::removeFromEach);
        restore(inesClient, point);
        rejecting = true;
        ines.undo();
        point();
        assertThat(ines.canUndo()).isFalse();
    }

    @Test
    void theUndoOfAMoveDoesNotBringBackANodeThatWasRestored() {
        edit(plan -> plan.jobs().move(2, plan.jobs(), 0, 1));
        int point = point();
        open(omarClient).edit(plan -> plan.jobs().remove(1, 2));
        restore(omarClient, point);
        ines.undo();
        assertThat(ids()).containsExactly("plums", "pears");
    }

    @Test
    void anUndoThatIsConcurrentToARestoreLeavesOneCopy() {
        undoOfflineDuringRestore(plan -> plan.text().insertText(plan.text().getLength(), " Rest."), plan -> {});
        assertThat(ids()).containsExactly("pears", "plums");
        assertThat(this.<String>read(plan -> plan.text().getText())).isEqualTo(TEXT + " Rest.");
    }

    @Test
    void theEditedOneOfTwoCopiesStays() {
        undoOfflineDuringRestore(plan -> plan.jobs().get(0).set("title", TreeContent.of("hers")), plan -> {});
        assertThat(ids()).containsExactly("pears", "plums");
        assertThat(this.<List<String>>read(plan -> plan.values("title"))).containsExactly("hers", "plums");
    }

    @Test
    void theEditsOfTwoCopiesMeetInOneNode() {
        undoOfflineDuringRestore(plan -> plan.jobs().get(0).set("title", TreeContent.of("hers")),
                plan -> plan.jobs().get(0).set("title", TreeContent.of("his")));
        assertThat(ids()).containsExactly("pears", "plums");
        assertThat(this.<List<String>>read(plan -> plan.values("title"))).containsExactly("hers", "plums");
    }

    @Test
    void textThatWasTypedIntoACopyKeepsItsWords() {
        undoOfflineDuringRestore(plan -> plan.text().insertText(10, "old "), plan -> {});
        assertThat(this.<String>read(plan -> plan.text().getText()))
                .isEqualTo("Prune the old pears. Net the cherries.");
    }

    private void undoOfflineDuringRestore(Consumer<Plan> afterUndo, Consumer<Plan> afterRestore) {
        SharedDocument<Plan> omar = open(omarClient);
        int point = point();
        edit(plan -> {
            plan.text().removeText(0, 17);
            plan.jobs().remove(0, 1);
        });
        ines.disconnect();
        ines.undo();
        ines.edit(afterUndo);
        restore(omarClient, point);
        omar.edit(afterRestore);
        point();
        ines.connect();
        point();
        assertThat(omar.<List<JsonValue>>read(Plan::state)).isEqualTo(read(Plan::state));
    }

    private static void removeFromEach(Plan plan) {
        plan.text().removeText(4, 11);
        plan.jobs().remove(0, 1);
        plan.matrix().removeRows(1, 1);
        plan.counter().increment(4);
    }

    private static void change(Plan plan, Random random) {
        String word = "w" + random.nextInt(100_000);
        JsonValue value = JsonValue.of(word);
        int at = random.nextInt(plan.text().getLength() - 3);
        int job = random.nextInt(plan.jobs().size());
        int row = random.nextInt(plan.matrix().rowCount());
        plan.counter().increment(1);
        switch (random.nextInt(4)) {
            case 0 -> {
                plan.text().insertText(at, word);
                plan.jobs().insert(job, List.of(job(word)));
                plan.matrix().insertRows(row, 1);
                plan.directory().createSubDirectory(word).set("key", value);
            }
            case 1 -> {
                plan.text().replaceText(at, at + 3, word);
                plan.jobs().insert(0, List.of(job(word)));
                plan.jobs().remove(job + 1, job + 2);
                plan.matrix().insertRows(0, 1);
                plan.matrix().removeRows(row + 1, 1);
            }
            case 2 -> {
                plan.text().annotateRange(at, at + 3, JsonObject.of("style", value));
                plan.jobs().get(job).set("title", TreeContent.of(word));
                plan.matrix().setCell(row, 0, value);
                plan.cell().set(value);
            }
            default -> {
                plan.jobs().move(0, plan.jobs(), job, job + 1);
                plan.map().set("key" + job, value);
                plan.directory().set("key", value);
            }
        }
    }

    private static TreeContent job(String id) {
        return new TreeContent.Fields("job", Map.of("id", TreeContent.of(id), "title", TreeContent.of(id)));
    }

    private SharedDocument<Plan> open(ThalwegClient client) {
        point();
        return client.open(ID, Plan.TYPE).join();
    }

    private void edit(Consumer<Plan> edits) {
        ines.edit(edits);
        point();
    }

    private void restore(ThalwegClient client, int point) {
        point();
        client.restore(ID, point).join();
        point();
    }

    /* Delivers everything. */
    private int point() {
        service.settled().join();
        return ines.sequenceNumber();
    }

    private List<String> ids() {
        return read(plan -> plan.values("id"));
    }

    private <R> R read(Function<Plan, R> function) {
        return ines.read(function);
    }
}
