package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bob previews restores, and takes back single changes of Ada, in a document without a link. */
class RestoreRequestTest {
    record Task(@Identifier String id, String title, List<String> tags) {}

    record Plan(String name, List<Task> tasks) {}

    record Parts(TypedTree<Plan> plan, SharedMap settings, SharedDirectory folders, SharedMatrix sheet,
            DocumentObjects objects) {
        TreeNode tasks() {
            return plan.tree().root().get("tasks");
        }

        SharedString text(String key) {
            return objects.find(Handle.read(settings.get(key)), SharedString.TYPE).orElseThrow();
        }
    }

    private static final DocumentType<Parts> TYPE = DocumentType
            .of(parts -> new Parts(parts.tree("plan", TreeTypes.of("plans", Plan.class)),
                    parts.object("settings", SharedMap.TYPE), parts.object("folders", SharedDirectory.TYPE),
                    parts.object("sheet", SharedMatrix.TYPE), parts.objects()));

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient bob = service.client("Bob");
    private final SharedDocument<Parts> ada = service.client("Ada").open("plan", TYPE, parts -> {
        parts.plan.initialize(new Plan("Trip", List.of(task("a"), task("b"), task("c"))));
        for (String key : List.of("first", "second")) {
            SharedString text = parts.objects.create(SharedString.TYPE);
            text.insertText(0, key);
            parts.settings.set(key, parts.objects.handle(text).toJson());
        }
    }).join();

    @AfterEach
    void close() {
        service.close();
    }

    private static Task task(String id) {
        return new Task(id, "Task " + id, List.of("new"));
    }

    /* Returns the restore that takes the first change of the edit back. */
    private RestoreRequest edit(Consumer<Parts> edit) {
        int before = ada.sequenceNumber();
        ada.edit(edit);
        ada.synced().join();
        StoredEdit stored = bob.changes("plan", before, ada.sequenceNumber()).join().getLast();
        return bob.restoreRequest("plan", stored.sequenceNumber() - 1).only(stored.changes().getFirst());
    }

    /* Checks that the history then lists the changes of the preview. */
    private List<String> confirm(RestoreRequest request) {
        service.settled().join();
        int before = ada.sequenceNumber();
        RestorePreview preview = request.preview().join();
        service.settled().join();
        assertThat(ada.sequenceNumber()).as("the point after the preview").isEqualTo(before);
        RestoreResult result = request.confirm(preview).join();
        service.settled().join();
        List<Change> made = bob.changes("plan", before, result.sequenceNumber()).join().stream()
                .flatMap(edit -> edit.changes().stream()).toList();
        assertThat(made).isEqualTo(preview.changes());
        assertThat(result.omitted()).isEqualTo(preview.omitted());
        return result.omitted();
    }

    private List<String> tasks() {
        return ada.read(parts -> parts.plan.root().value().tasks().stream()
                .map(task -> task.title() + " " + task.tags()).toList());
    }

    @Test
    void aFieldOfARowReturnsWhereverTheRowIsNow() {
        RestoreRequest title = edit(parts -> parts.tasks().get(2).set("title", TreeContent.of("Slip")));
        RestoreRequest tags = edit(parts -> parts.tasks().get(1).get("tags").remove(0, 1));
        edit(parts -> {
            parts.tasks().remove(0, 1);
            parts.tasks().get(1).get("tags").add(TreeContent.of("urgent"));
        });
        assertThat(confirm(title)).isEmpty();
        assertThat(tasks()).containsExactly("Task b []", "Task c [new, urgent]");
        assertThat(confirm(tags)).isEmpty();
        assertThat(tasks()).containsExactly("Task b [new]", "Task c [new, urgent]");
    }

    @Test
    void aRowReturnsLeavesOrMovesBack() {
        RestoreRequest removal = edit(parts -> parts.tasks().remove(1, 2));
        RestoreRequest addition = edit(parts -> parts.plan.root().array("tasks", Task.class).add(task("d")));
        RestoreRequest move = edit(parts -> parts.tasks().move(0, parts.tasks(), 1, 2));
        edit(parts -> parts.tasks().get(1).set("title", TreeContent.of("Kept")));
        confirm(move);
        assertThat(tasks()).containsExactly("Kept [new]", "Task c [new]", "Task d [new]");
        confirm(removal);
        confirm(addition);
        assertThat(tasks()).containsExactly("Kept [new]", "Task b [new]", "Task c [new]");
    }

    @Test
    void aFieldOfARemovedRowIsNamed() {
        RestoreRequest title = edit(parts -> parts.tasks().get(0).set("title", TreeContent.of("Slip")));
        edit(parts -> parts.tasks().remove(0, 1));
        assertThat(confirm(title)).containsExactly("plan: the selected place, which does not exist in both states");
        assertThat(tasks()).hasSize(2);
    }

    @Test
    void oneKeyOrTextReturnsAlone() {
        RestoreRequest key = edit(parts -> parts.settings.set("colour", JsonValue.of("red")));
        RestoreRequest text = edit(parts -> parts.text("first").removeText(0, 2));
        edit(parts -> parts.folders.createSubDirectory("in").set("size", JsonValue.of(1)));
        RestoreRequest nested = edit(parts -> parts.folders.getSubDirectory("in").set("size", JsonValue.of(2)));
        edit(parts -> {
            parts.settings.set("size", JsonValue.of(3));
            parts.text("second").insertText(0, "A ");
            parts.folders.getSubDirectory("in").set("kept", JsonValue.of(4));
        });
        List.of(key, text, nested).forEach(this::confirm);
        assertThat(ada.<List<String>>read(parts -> parts.settings.keys())).containsOnly("first", "second", "size");
        assertThat(ada.<String>read(parts -> parts.text("first").getText() + ", " + parts.text("second").getText()))
                .isEqualTo("first, A second");
        assertThat(ada.<String>read(parts -> parts.folders.getSubDirectory("in").get("size") + " "
                + parts.folders.getSubDirectory("in").get("kept"))).isEqualTo("1 4");
    }

    @Test
    void otherUsersCanStillUndoTheirOtherEdits() {
        RestoreRequest title = edit(parts -> parts.tasks().get(0).set("title", TreeContent.of("Slip")));
        edit(parts -> parts.tasks().get(1).set("title", TreeContent.of("Later")));
        confirm(title);
        assertThat(ada.undo()).isTrue();
        assertThat(tasks()).containsExactly("Task a [new]", "Task b [new]", "Task c [new]");
    }

    @Test
    void theUndoOfARemovalThatWasTakenBackDoesNotDoubleTheRow() {
        confirm(edit(parts -> parts.tasks().remove(0, 1)));
        assertThat(ada.undo()).isFalse();
        assertThat(tasks()).hasSize(3);
    }

    @Test
    void aVersionIsConfirmedOnlyWhileItsPreviewHolds() {
        RestoreRequest version = bob.restoreRequest("plan", ada.sequenceNumber());
        edit(parts -> {
            parts.tasks().remove(0, 1);
            parts.text("first").insertText(0, "The ");
            parts.sheet.insertRows(0, 1);
        });
        RestorePreview outdated = version.preview().join();
        edit(parts -> parts.settings.set("size", JsonValue.of(3)));
        assertThatThrownBy(() -> version.confirm(outdated).join()).cause().isInstanceOfSatisfying(
                ServiceException.class, refused -> assertThat(refused.failure().code()).isEqualTo(409));
        assertThat(tasks()).hasSize(2);
        assertThat(confirm(version)).isEmpty();
        assertThat(tasks()).hasSize(3);
    }

    @Test
    void whatCannotBeRestoredAloneIsRefused() {
        assertThatThrownBy(() -> bob.restoreRequest("plan", 0).only("sheet", "0", "0").preview().join())
                .hasMessageContaining("only with its whole part");
        assertThatThrownBy(() -> bob.restoreRequest("plan", 0).only("other", "key").send().join())
                .hasMessageContaining("has no part 'other'");
    }
}
