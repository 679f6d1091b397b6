package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.addList;
import static dev.thalweg.container.RepeatedEditsTest.card;
import static dev.thalweg.container.RepeatedEditsTest.grid;
import static dev.thalweg.container.RepeatedEditsTest.root;
import static dev.thalweg.container.RepeatedEditsTest.schema;
import static dev.thalweg.container.RepeatedEditsTest.text;
import static dev.thalweg.container.RepeatedEditsTest.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client has edits with positions, and the service has deleted messages that it lacks. */
class OutdatedPositionsTest {
    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE,
            SharedDirectory.TYPE);
    private final Peer writer = rig.create();
    private final Container ben = writer.container;
    private final LossyService gapped = new LossyService(writer);
    private final LoopbackLink link = rig.service.link();
    private final List<Replacement> replacements = new ArrayList<>();
    private final Container ada;

    OutdatedPositionsTest() {
        tree(ben).initialize(schema(), new TreeContent.Elements("List", List.of(TreeContent.of("old"))));
        text(ben).insertText(0, "old");
        grid(ben).insertCols(0, 1);
        rig.service.settle();
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(new ContainerServices(gapped.over(link), rig.timers, rig.ids, rig.types, rig.options,
                ContainerServices.WRITER), rig.documentId, OBJECTS, loaded);
        rig.service.settle();
        ada = loaded.get();
        ada.replaceWhenOutdated(replacements::add);
    }

    private List<UnsentEdit> returnAfterRetention() {
        link.cut();
        for (int i = 0; i < 3; i++) {
            ben.object("map", SharedMap.TYPE).set("key", JsonValue.of(i));
            rig.service.settle();
        }
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        gapped.deleted = summary.get().sequenceNumber();
        link.restore();
        rig.service.advance(60_000);
        assertThat(replacements).hasSize(1);
        Container next = replacements.get(0).container();
        assertThat(next.quarantined()).isEmpty();
        assertThat(ben.quarantined()).isEmpty();
        ben.initialObjects().forEach(
                (key, object) -> assertThat(next.initialObjects().get(key).snapshot()).isEqualTo(object.snapshot()));
        return replacements.get(0).unsent();
    }

    @Test
    void failedLoadsAreReportedAndKeepTheEdits() {
        List<Integer> codes = new ArrayList<>();
        ada.subscribe(event -> {
            if (event instanceof ContainerEvent.ReconnectScheduled retry) {
                codes.add(retry.reason().code());
            }
        });
        link.cut();
        text(ada).insertText(3, "!");
        for (int i = 0; i < 3; i++) {
            ben.object("map", SharedMap.TYPE).set("key", JsonValue.of(i));
            rig.service.settle();
        }
        gapped.gone = true;
        link.restore();
        rig.service.advance(200_000);

        assertThat(codes).containsSubsequence(410, 410);
        assertThat(ada.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        gapped.gone = false;
        assertThat(returnAfterRetention()).isEmpty();
        assertThat(text(ben).getText()).isEqualTo("old!");
    }

    private String json() {
        return tree(ben).snapshot().toJson().replace('"', '\'');
    }

    @Test
    void editsOfUnchangedStructuresAreAppliedAndTheOthersReported() {
        link.cut();
        addList(root(ada), "a").add(TreeContent.of("b"));
        grid(ada).insertRows(0, 2);
        grid(ada).setCell(1, 0, JsonValue.of(7));
        text(ada).insertText(3, "!");
        SharedString created = ada.create(SharedString.TYPE);
        created.insertText(0, "new");
        text(ben).insertText(0, "very ");
        assertThat(returnAfterRetention()).extracting(UnsentEdit::path).containsExactly(ada.path(text(ada)));
        assertThat(json()).isEqualTo("['old',['a','b']]");
        assertThat(grid(ben).getCell(1, 0)).isEqualTo(JsonValue.of(7));
        assertThat(text(ben).getText()).isEqualTo("very old");
        assertThat(ben.channel(ada.path(created), SharedString.TYPE).getText()).isEqualTo("new");
    }

    @Test
    void editsInPlacesThatWereDeletedMeanwhileAreReported() {
        SharedMap map = ben.object("map", SharedMap.TYPE);
        SharedString deleted = ben.create(SharedString.TYPE);
        SharedString kept = ben.create(SharedString.TYPE);
        SharedDirectory shelves = ben.create(SharedDirectory.TYPE);
        shelves.createSubDirectory("top");
        map.set("deleted", ben.handle(deleted).toJson());
        map.set("kept", ben.handle(kept).toJson());
        map.set("shelves", ben.handle(shelves).toJson());
        rig.service.settle();
        link.cut();
        ada.channel(ben.path(deleted), SharedString.TYPE).insertText(0, "gone");
        ada.channel(ben.path(kept), SharedString.TYPE).insertText(0, "here");
        SharedDirectory own = ada.channel(ben.path(shelves), SharedDirectory.TYPE);
        own.getSubDirectory("top").set("jar", JsonValue.of(1));
        own.set("box", JsonValue.of(2));
        map.delete("deleted");
        shelves.deleteSubDirectory("top");

        assertThat(returnAfterRetention()).extracting(UnsentEdit::path)
                .containsExactly(ben.path(deleted), ben.path(shelves));
        assertThat(kept.getText()).isEqualTo("here");
        assertThat(shelves.get("box")).isEqualTo(JsonValue.of(2));
    }

    @Test
    void editsFollowTheMessagesThatTheClientHasSeenSince() {
        link.pauseUp(true);
        text(ada).removeText(0, 1);
        root(ada).remove(0, 1);
        text(ben).insertText(0, "very ");
        root(ben).insert(0, List.of(TreeContent.of("first")));
        rig.service.settle();
        assertThat(returnAfterRetention()).isEmpty();
        assertThat(text(ben).getText()).isEqualTo("very ld");
        assertThat(json()).isEqualTo("['first']");
    }

    @Test
    void anEditThatTheServiceHasIsNotAppliedAgain() {
        link.pauseDown(true);
        text(ada).insertText(0, "x");
        root(ada).add(TreeContent.of("x"));
        rig.service.settle();
        assertThat(returnAfterRetention()).hasSize(2);
        assertThat(text(ben).getText()).isEqualTo("xold");
        assertThat(json()).isEqualTo("['old','x']");
    }

    @Test
    void anOfflineUpgradeDoesNotReplaceALaterOne() {
        link.cut();
        tree(ada).upgradeSchema(schema("due"));
        root(ada).add(card("due", "today"));
        tree(ben).upgradeSchema(schema("due", "tag"));
        assertThat(returnAfterRetention()).isEmpty();
        assertThat(tree(ben).schema()).isEqualTo(schema("due", "tag"));
        assertThat(json()).isEqualTo("['old',{'due':'today'}]");
    }

    @Test
    void editsDuringTheReplacementAreApplied() {
        TreeHistory history = tree(ada).history(1);
        link.cut();
        root(ada).remove(0, 1);
        text(ada).insertText(3, "er");
        // The removal reaches this client before the new container has its acknowledgement.
        tree(ben).subscribe(event -> {
            if (root(ben).size() == 0) {
                history.undo();
                text(ada).insertText(5, "!");
            }
        });
        link.latency(5, 0);
        assertThat(returnAfterRetention()).isEmpty();
        assertThat(json()).isEqualTo("['old']");
        assertThat(history.canRedo()).isTrue();
        assertThat(text(ben).getText()).isEqualTo("older!");
    }
}
