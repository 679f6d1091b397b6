package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.TextUndo;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One undo stack for a tree and the structures behind its handles. */
class DocumentUndoTest {
    private static final String TEXT = "Buy milk. Call the bank.";
    private static final DocumentType<Board> TYPE = DocumentType.of(
            parts -> new Board(parts.tree("tree", TreeTypes.array("board", "Cards", Handle.class)), parts.objects()));

    private record Board(TypedTree<List<Handle>> tree, DocumentObjects objects) {
        void add(String text) {
            SharedString string = objects.create(SharedString.TYPE);
            string.insertText(0, text);
            tree.root().array(Handle.class).add(objects.handle(string));
        }

        SharedString text(int card) {
            return objects.find(tree.root().value().get(card), SharedString.TYPE).orElseThrow();
        }

        void split(int card, int at) {
            SharedString text = text(card);
            add(text.getText(at + 1, text.getLength()));
            text.removeText(at, text.getLength());
        }

        List<String> texts() {
            return tree.root().value().stream()
                    .map(handle -> objects.find(handle, SharedString.TYPE).orElseThrow().getText()).toList();
        }
    }

    private final InMemoryService service = ThalwegClient.inMemory();
    private final SharedDocument<Board> ben = service.client("Ben").open("board", TYPE, board -> {
        board.tree().initialize(List.of());
        board.add(TEXT);
    }).join();
    private final SharedDocument<Board> ada = service.client("Ada").open("board", TYPE.undoAll()).join();

    @AfterEach
    void close() {
        service.close();
    }

    private void assertTexts(String... expected) {
        service.settled().join();
        assertThat(ada.read(Board::texts)).containsExactly(expected);
        assertThat(ben.read(Board::texts)).containsExactly(expected);
    }

    @Test
    void anEditOfTheTreeAndOfLoadedAndNewStringsIsOneStep() {
        assertThat(ada.undo()).isFalse();
        ada.edit(board -> board.split(0, 9));
        ada.edit(board -> board.split(1, 4));
        assertTexts("Buy milk.", "Call", "the bank.");
        ben.edit(board -> board.text(0).insertText(0, "1. "));
        service.settled().join();

        ada.undo();
        assertTexts("1. Buy milk.", "Call the bank.");
        ada.undo();
        assertTexts("1. " + TEXT);
        ada.redo();
        ada.redo();
        assertTexts("1. Buy milk.", "Call", "the bank.");
    }

    @Test
    void structuresOfOtherClientsAndOfOtherTypesAreCoveredAlsoOffline() {
        ben.edit(board -> board.add("Oil"));
        service.settled().join();
        ada.disconnect();
        SharedMap[] map = new SharedMap[1];
        ada.edit(board -> map[0] = board.objects().create(SharedMap.TYPE));
        ada.edit(board -> {
            board.text(1).insertText(3, " the lock");
            map[0].set("oiled", JsonValue.of(true));
        });

        ada.undo();
        assertThat(ada.<List<String>>read(board -> map[0].keys())).isEmpty();
        ada.connect();
        ada.synced().join();
        assertTexts(TEXT, "Oil");
    }

    @Test
    void aFailedEditLeavesTheStepsAsTheyWere() {
        ada.edit(board -> board.split(0, 9));
        ada.undo();
        assertThatThrownBy(() -> ada.edit(board -> {
            board.split(0, 3);
            throw new IllegalStateException("no");
        })).hasMessage("no");

        assertThat(ada.undo()).isFalse();
        ada.redo();
        assertTexts("Buy milk.", "Call the bank.");
    }

    @Test
    void anEditorSharesTheStepsOfTheDocument() {
        List<CollaborativeText.Changed> events = new ArrayList<>();
        CollaborativeText text = ada.read(board -> board.text(0).collaborative());
        TextUndo editor = ada.read(board -> text.undoManager(List.of("editor")));
        // Unlike edit, read does not start a transaction, and so stands for the event handlers of an editor.
        ada.read(board -> {
            type(text, "a", "editor");
            type(text, "b", "editor");
            editor.stopCapturing();
            type(text, "c", "editor");
            type(text, "!", "nobody");
            return text.subscribe(events::add);
        });
        ada.edit(board -> board.add("Oil"));
        assertTexts("!cba" + TEXT, "Oil");

        assertThat(ada.<Boolean>read(board -> editor.undo())).isTrue();
        assertTexts("!cba" + TEXT);
        ada.undo();
        assertTexts("!ba" + TEXT);
        assertThat(ada.<Boolean>read(board -> editor.undo() && !editor.canUndo())).isTrue();
        assertTexts("!" + TEXT);
        assertThat(events).extracting(CollaborativeText.Changed::origin).containsExactly(null, editor);

        assertThat(ada.<Boolean>read(board -> {
            editor.close();
            return editor.canRedo();
        })).isFalse();
        ada.redo();
        assertTexts("!ba" + TEXT);
    }

    @Test
    void withoutTheOptionUndoAlsoCoversTheStringsBehindHandles() {
        ben.edit(board -> board.add("Oil"));
        ben.edit(board -> board.text(0).insertText(0, "1. "));
        assertThat(ben.undo()).isTrue();
        assertTexts(TEXT, "Oil");
    }

    private static void type(CollaborativeText text, String typed, String origin) {
        text.apply(List.of(new TextEdit.Insert(typed, JsonObject.EMPTY)), origin);
    }
}
