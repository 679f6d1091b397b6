package dev.thalweg.container.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Device;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.LossyService;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob makes an edit without having seen one that Ada has saved. */
class LateEditsTest {
    private static final ContainerSchema PARTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("grid", SharedMatrix.TYPE).object("map", SharedMap.TYPE).object("folders", SharedDirectory.TYPE)
            .object("cell", SharedCell.TYPE).object("body", SharedString.TYPE).object("entries", SharedOrMap.REGISTER)
            .build();
    private static final TreeSchema BOARD = new TreeSchema(FieldSchema.required("List"), Map.of(
            "List", new NodeSchema.ArrayNode(List.of("List", "Card")),
            "Card", new NodeSchema.ObjectNode(Map.of("title", FieldSchema.optional(TreeSchema.STRING),
                    "owner", FieldSchema.optional(TreeSchema.STRING), "detail", FieldSchema.optional("Card"),
                    "text", FieldSchema.optional(TreeSchema.HANDLE)))));
    private static final JsonValue HERS = JsonValue.of("hers");
    private static final JsonValue HIS = JsonValue.of("his");

    /** Edits of Bob that would destroy those of Ada. */
    enum Conflict {
        COLUMN("late-removal", ada -> column(ada, 1).add(card("hers")), bob -> root(bob).remove(1, 2)),
        CARD("late-removal", ada -> title(ada, "hers"), bob -> column(bob, 0).remove(0, 1)),
        DESCRIPTION("late-removal", ada -> text(ada, card(ada).value("text")).insertText(0, "hers"),
                bob -> root(bob).remove(0, 1)),
        EDITED_OBJECT("late-removal", ada -> child(card(ada), "detail").set("title", TreeContent.of("hers")),
                bob -> card(bob).set("detail", card("his"))),
        OBJECT_WITH_HANDLE("late-removal", ada -> card(ada).set("detail",
                new TreeContent.Fields("Card", Map.of("text", new TreeContent.Json(newText(ada))))),
                bob -> card(bob).remove("detail")),
        OBJECT_IN_FORM("late-removal", ada -> card(ada).set("detail", card("hers")),
                bob -> inForm(tree(bob), () -> card(bob).set("detail", card("his")))),
        DISCUSSED_TEXT("late-removal", LateEditsTest::commentOnText, bob -> column(bob, 0).remove(0, 1)),
        ROW("late-removal", ada -> grid(ada).setCell(1, 1, HERS), bob -> grid(bob).removeRows(1, 1)),
        MATRIX_COLUMN("late-removal", ada -> grid(ada).setCell(1, 1, HERS), bob -> grid(bob).removeCols(1, 1)),
        TEXT_IN_ROW("late-removal", ada -> text(ada, grid(ada).getCell(0, 0)).insertText(0, "hers"),
                bob -> grid(bob).removeRows(0, 1)),
        SUBDIRECTORY("late-removal", ada -> folder(ada).createSubDirectory("inner").set("key", HERS),
                bob -> folders(bob).deleteSubDirectory("docs")),
        CLEARED_DIRECTORY("late-removal", ada -> folder(ada).set("key", HERS), bob -> folder(bob).clear()),
        CLEARED_MAP("late-removal", ada -> map(ada).set("new", HERS), bob -> map(bob).clear()),
        LAST_HANDLE("late-removal", ada -> text(ada, map(ada).get("notes")).insertText(0, "hers"),
                bob -> map(bob).delete("notes")),
        NEW_STRUCTURE("late-removal", ada -> map(ada).set("plain", newText(ada)), bob -> map(bob).set("plain", HIS)),
        CELL("late-removal", ada -> text(ada, cell(ada).get()).insertText(0, "hers"), bob -> cell(bob).set(HIS)),
        MARKER("late-removal", ada -> footnote(ada).insertText(0, "hers"), bob -> body(bob).removeText(0, 3)),
        PROPERTY("late-removal", ada -> footnote(ada).insertText(0, "hers"),
                bob -> body(bob).annotateRange(0, 3, JsonObject.of("footnote", HIS))),
        NEW_PROPERTY("late-removal", ada -> body(ada).annotateRange(3, 4, JsonObject.of("note", newText(ada))),
                bob -> body(bob).removeText(2, 5)),
        ENTRY("late-removal", ada -> text(ada, Objects.requireNonNull(entries(ada).register("notes")))
                .insertText(0, "hers"), bob -> entries(bob).set("notes", HIS)),
        CROSSED_MOVE("late-move", ada -> column(ada, 0).move(0, root(ada), 1, 2),
                bob -> column(bob, 1).move(0, root(bob), 0, 1)),
        MOVE_TO_REMOVED("late-move", ada -> root(ada).remove(1, 2),
                bob -> column(bob, 1).move(0, column(bob, 0), 0, 1)),
        FIELD("late-write", ada -> title(ada, "hers"), bob -> inForm(tree(bob), () -> title(bob, "his"))),
        EMPTIED_FIELD("late-write", ada -> card(ada).remove("title"),
                bob -> inForm(tree(bob), () -> title(bob, "his"))),
        KEY("late-write", ada -> map(ada).set("plain", HERS),
                bob -> inForm(map(bob), () -> map(bob).set("plain", HIS)));

        final String code;
        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Container> hers;
        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Container> his;

        Conflict(String code, Consumer<Container> hers, Consumer<Container> his) {
            this.code = code;
            this.hers = hers;
            this.his = his;
        }
    }

    /** Edits of Bob that are stored although he has missed those of Ada. */
    enum Harmless {
        OTHER_CARD(ada -> title(ada, "hers"), bob -> root(bob).remove(1, 2)),
        PLAIN_FIELD(ada -> title(ada, "hers"), bob -> title(bob, "his")),
        PLAIN_OBJECT(ada -> card(ada).set("detail", card("hers")), bob -> card(bob).remove("detail")),
        PLAIN_KEY(ada -> map(ada).set("plain", HERS), bob -> map(bob).delete("plain")),
        PLAIN_CELL(ada -> grid(ada).setCell(1, 1, HERS), bob -> grid(bob).setCell(1, 1, HIS)),
        EQUAL_VALUE(ada -> title(ada, "same"), bob -> inForm(tree(bob), () -> title(bob, "same"))),
        OTHER_FIELD(ada -> card(ada).set("owner", TreeContent.of("hers")),
                bob -> inForm(tree(bob), () -> title(bob, "his"))),
        OTHER_REMOVAL(ada -> column(ada, 0).remove(0, 1), bob -> root(bob).remove(0, 1)),
        DELETED_CHARACTERS(ada -> text(ada, card(ada).value("text")).removeText(0, 2), bob -> root(bob).remove(0, 1)),
        BESIDE_MARKER(ada -> footnote(ada).insertText(0, "hers"), bob -> body(bob).removeText(2, 5)),
        OTHER_PROPERTY(ada -> footnote(ada).insertText(0, "hers"),
                bob -> body(bob).annotateRange(0, 3, JsonObject.of("bold", HIS))),
        FORMATTED_CHARACTERS(ada -> body(ada).annotateRange(3, 4, JsonObject.of("link", JsonObject.of("to", HERS))),
                bob -> body(bob).removeText(2, 5)),
        OTHER_ROW(ada -> grid(ada).setCell(1, 1, HERS), bob -> grid(bob).removeRows(0, 1)),
        MOVED_OUT(ada -> {
            title(ada, "hers");
            column(ada, 1).move(0, column(ada, 0), 0, 1);
        }, bob -> root(bob).remove(0, 1)),
        MOVED_HANDLE(ada -> text(ada, map(ada).get("notes")).insertText(0, "hers"), bob -> bob.runTransaction(() -> {
            map(bob).set("archive", Objects.requireNonNull(map(bob).get("notes")));
            map(bob).delete("notes");
        })),
        READ_ONLY_COLUMN(ada -> derived(ada, JsonValue.of(true)), bob -> column(bob, 0).remove(0, 1)),
        HOOK_OF_OWN_VALUE(ada -> derived(ada, JsonValue.of("Bob")), bob -> inForm(tree(bob), () -> title(bob, "his")));

        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Container> hers;
        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Container> his;

        Harmless(Consumer<Container> hers, Consumer<Container> his) {
            this.hers = hers;
            this.his = his;
        }
    }

    private final Rig rig = new Rig(PARTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE,
            SharedDirectory.TYPE, SharedCell.TYPE, SharedOrMap.REGISTER).checked();
    private final Device device = new Device(rig, PARTS);
    private final Peer ada;
    private final LossyService gapped;
    private final Peer bob;

    LateEditsTest() {
        Program creator = device.open(true);
        Container first = creator.container();
        tree(first).initialize(BOARD, list(list(card("first")), list()));
        card(first).set("detail", card("detail"));
        card(first).set("text", TreeContent.of(Objects.requireNonNull(Handle.read(newText(first)))));
        grid(first).insertCols(0, 2);
        grid(first).insertRows(0, 2);
        grid(first).setCell(0, 0, newText(first));
        map(first).set("notes", newText(first));
        map(first).set("plain", JsonValue.of("first"));
        folders(first).createSubDirectory("docs");
        cell(first).set(newText(first));
        body(first).insertText(0, "words");
        body(first).insertMarker(1, 0, JsonObject.of("footnote", newText(first)));
        entries(first).set("notes", newText(first));
        settle();
        creator.kill();
        ada = join("Ada");
        gapped = new LossyService(ada);
        rig.front = link -> link instanceof LoopbackLink own ? gapped.over(own) : link;
        bob = join("Bob");
        rig.front = link -> link;
    }

    private Peer join(String user) {
        JsonObject claim = JsonObject.of("id", JsonValue.of(user));
        LoopbackLink link = rig.service.link(claim, List.of(Scopes.READ, Scopes.WRITE));
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER.granted(claim, List.of())), rig.documentId, PARTS,
                loaded);
        settle();
        return new Peer(link, loaded.get());
    }

    private void settle() {
        rig.service.advance(60_000);
    }

    /* Returns the state after Ada's edits. */
    private List<JsonValue> adaSaves(Consumer<Container> edits) {
        edits.accept(ada.container);
        rig.service.advance(10);
        assertThat(ada.container.dirty()).isFalse();
        return state(ada.container);
    }

    private void bobMakes(Runnable edit) {
        edit.run();
        bob.container.flush();
    }

    private void assertState(List<JsonValue> expected, Container other) {
        settle();
        assertThat(other.dirty()).isFalse();
        assertThat(state(ada.container)).isEqualTo(expected).isEqualTo(state(other));
    }

    @ParameterizedTest
    @EnumSource
    void anOfflineEditIsReturned(Conflict conflict) {
        List<ReturnedWork<Container>> returned = new ArrayList<>();
        bob.container.onReturnedWork(returned::add);
        bob.container.disconnect();
        conflict.his.accept(bob.container);
        List<JsonValue> his = state(bob.container);
        List<JsonValue> saved = adaSaves(conflict.hers);
        bob.container.connect();

        assertState(saved, bob.container);
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly(conflict.code);
        assertThat(returned).hasSize(1);
        assertThat(his).isNotEqualTo(saved);
    }

    @ParameterizedTest
    @EnumSource
    void theServiceDefersAnEditThatIsOnItsWay(Conflict conflict) {
        bob.link.pauseUp(true);
        bobMakes(() -> conflict.his.accept(bob.container));
        List<JsonValue> saved = adaSaves(conflict.hers);
        bob.link.resume();

        assertState(saved, bob.container);
        assertThat(bob.events(ContainerEvent.Nacked.class)).hasSize(1);
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly(conflict.code);
    }

    @ParameterizedTest
    @EnumSource
    void anEditFromAStoreIsReturned(Conflict conflict) {
        Program offline = device.open(false);
        conflict.his.accept(offline.container());
        offline.store();
        offline.kill();
        List<JsonValue> saved = adaSaves(conflict.hers);
        Program reloaded = device.open(true);

        assertState(saved, reloaded.container());
        assertThat(reloaded.rejected).extracting(RejectedEdit::code).containsExactly(conflict.code);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISCUSSED_TEXT")
    void anEditOfAnOutdatedContainerIsNotSent(Conflict conflict) {
        bob.link.cut();
        conflict.his.accept(bob.container);
        List<JsonValue> saved = adaSaves(conflict.hers);
        Replacement replacement = returnAfterRetention();

        assertState(saved, replacement.container());
        assertThat(replacement.unsent()).hasSize(1);
    }

    private Replacement returnAfterRetention() {
        List<Replacement> replacements = new ArrayList<>();
        bob.container.replaceWhenOutdated(replacements::add);
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        gapped.deleted = summary.get().sequenceNumber();
        bob.link.restore();
        rig.service.advance(200_000);
        assertThat(replacements).hasSize(1);
        return replacements.get(0);
    }

    @Test
    void anOutdatedContainerSendsRemovalsOfUnchangedTargets() {
        bob.link.cut();
        bobMakes(() -> map(bob.container).delete("notes"));
        bobMakes(() -> root(bob.container).remove(0, 1));
        bobMakes(() -> inForm(map(bob.container), () -> map(bob.container).set("plain", HIS)));
        adaSaves(hers -> map(hers).set("other", HERS));

        assertThat(returnAfterRetention().unsent()).isEmpty();
        assertThat(map(ada.container).snapshot().toJson()).isEqualTo("{\"plain\":\"his\",\"other\":\"hers\"}");
        assertThat(root(ada.container).size()).isOne();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISCUSSED_TEXT")
    void aDraftKeepsItsEditsAndStoresNothing(Conflict conflict) {
        RecordedOutcome<OpenDraft> opened = new RecordedOutcome<>();
        new DocumentVersions(rig.services(rig.link(), ContainerServices.WRITER), rig.documentId).draft(PARTS, opened);
        settle();
        Container draft = opened.get().container();
        map(draft).set("unrelated", HIS);
        conflict.his.accept(draft);
        List<JsonValue> saved = adaSaves(conflict.hers);

        for (int attempt = 0; attempt < 2; attempt++) {
            RecordedOutcome<Integer> merged = new RecordedOutcome<>();
            opened.get().merge(false, merged);
            settle();
            assertThat(merged.failure().code()).isEqualTo(409);
            assertThat(draft.unsentEdits()).hasSize(2);
            assertThat(state(ada.container)).isEqualTo(saved);
        }
    }

    @ParameterizedTest
    @EnumSource
    void otherOfflineEditsAreStored(Harmless pair) {
        bob.container.disconnect();
        pair.his.accept(bob.container);
        List<JsonValue> saved = adaSaves(pair.hers);
        bob.container.connect();
        settle();

        assertThat(bob.rejected).isEmpty();
        assertThat(bob.container.dirty()).isFalse();
        assertThat(pair == Harmless.EQUAL_VALUE || !state(ada.container).equals(saved)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"READ_ONLY_COLUMN", "HOOK_OF_OWN_VALUE"})
    void theServiceDoesNotDeferThem(Harmless pair) {
        bob.link.pauseUp(true);
        bobMakes(() -> pair.his.accept(bob.container));
        adaSaves(pair.hers);
        bob.link.resume();
        settle();

        assertThat(bob.events(ContainerEvent.Nacked.class)).isEmpty();
        assertThat(bob.container.dirty()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"CARD", "DESCRIPTION", "EDITED_OBJECT", "ROW", "SUBDIRECTORY", "CLEARED_MAP", "LAST_HANDLE",
        "MARKER", "PROPERTY", "ENTRY"})
    void theRepeatedRemovalPassesWhileAdaGoesOnEditing(Conflict conflict) {
        List<JsonValue> saved = List.of();
        for (int attempt = 0; attempt < 2; attempt++) {
            bob.link.pauseUp(true);
            bobMakes(() -> conflict.his.accept(bob.container));
            saved = adaSaves(conflict.hers);
            bob.link.resume();
            settle();
        }
        assertThat(bob.rejected).hasSize(1);
        assertThat(state(ada.container)).isNotEqualTo(saved).isEqualTo(state(bob.container));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommentOnTheTextOfARemovedCardIsReturned(boolean offline) {
        holdBob(offline);
        bobMakes(() -> commentOnText(bob.container));
        List<JsonValue> saved = adaSaves(hers -> column(hers, 0).remove(0, 1));
        releaseBob(offline);

        assertState(saved, bob.container);
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-comment");
    }

    @Test
    void theWholeBatchIsReturnedAndOthersAreSent() {
        bob.container.disconnect();
        bobMakes(() -> map(bob.container).set("before", HIS));
        bob.container.runTransaction(() -> {
            map(bob.container).set("with", HIS);
            root(bob.container).remove(1, 2);
        });
        bobMakes(() -> title(bob.container, "after"));
        adaSaves(Conflict.COLUMN.hers);
        bob.container.connect();
        settle();

        assertThat(map(ada.container).keys()).contains("before").doesNotContain("with");
        assertThat(card(ada.container).value("title")).isEqualTo(JsonValue.of("after"));
        assertThat(bob.rejected.get(0).edits()).extracting(UnsentEdit::reason).containsExactly(
                "it needs an edit that was rejected", "Another user has edited what this change would remove");
    }

    @Test
    void aRemovalAroundAReturnedOneIsReturnedToo() {
        bob.container.disconnect();
        bobMakes(() -> column(bob.container, 0).remove(0, 1));
        bobMakes(() -> root(bob.container).remove(0, 1));
        List<JsonValue> saved = adaSaves(Conflict.CARD.hers);
        bob.container.connect();
        assertState(saved, bob.container);
    }

    @Test
    void theColumnThatAReturnedMoveHasEmptiedStays() {
        bob.container.disconnect();
        bobMakes(() -> Conflict.MOVE_TO_REMOVED.his.accept(bob.container));
        bobMakes(() -> root(bob.container).remove(0, 1));
        List<JsonValue> saved = adaSaves(Conflict.MOVE_TO_REMOVED.hers);
        bob.container.connect();
        assertState(saved, bob.container);
    }

    @Test
    void aCardThatHasArrivedInARemovedColumnIsNotMovedOnToAnotherRemovedOne() {
        adaSaves(hers -> root(hers).add(list()));
        bob.container.disconnect();
        bobMakes(() -> root(bob.container).remove(1, 2));
        bobMakes(() -> column(bob.container, 1).move(0, column(bob.container, 0), 0, 1));
        List<JsonValue> saved = adaSaves(hers -> {
            column(hers, 1).move(0, column(hers, 0), 0, 1);
            root(hers).remove(2, 3);
        });
        bob.container.connect();
        assertState(saved, bob.container);
    }

    @Test
    void anEditedCardThatHasArrivedInARemovedColumnIsNotRemoved() {
        bob.container.disconnect();
        bobMakes(() -> root(bob.container).remove(1, 2));
        bobMakes(() -> column(bob.container, 0).remove(0, 1));
        List<JsonValue> saved = adaSaves(hers -> {
            title(hers, "hers");
            column(hers, 1).move(0, column(hers, 0), 0, 1);
        });
        bob.container.connect();
        assertState(saved, bob.container);
    }

    @Test
    void typingReturnsIfTheUndoThatHasBroughtBackItsTextYields() {
        List<String> returned = new ArrayList<>();
        JsonValue notes = Objects.requireNonNull(map(bob.container).get("notes"));
        bob.container.onReturnedWork(work -> returned.add(text(work.document(), notes).getText()));
        UndoRedoStackManager undo = new UndoRedoStackManager(bob.container);
        undo.track(map(bob.container));
        bob.container.disconnect();
        bobMakes(() -> map(bob.container).clear());
        bobMakes(undo::undoOperation);
        bobMakes(() -> text(bob.container, notes).insertText(0, "his "));
        List<JsonValue> saved = adaSaves(hers -> map(hers).delete("notes"));
        bob.container.connect();

        assertState(saved, bob.container);
        assertThat(returned).containsExactly("his text");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEditsAfterACrossedMoveAreStored(boolean destinationRemoved) {
        bob.container.onReturnedWork(work -> {});
        bob.container.disconnect();
        TreeNode card = card(bob.container);
        bobMakes(() -> Conflict.CROSSED_MOVE.his.accept(bob.container));
        bobMakes(() -> card.set("title", TreeContent.of("his")));
        adaSaves(Conflict.CROSSED_MOVE.hers);
        if (destinationRemoved) {
            adaSaves(hers -> column(hers, 0).remove(0, 1));
        }
        bob.container.connect();
        settle();

        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-move");
        assertThat(column(ada.container, 0).children().getLast().value("title")).isEqualTo(HIS);
    }

    @Test
    void workInABranchOfACrossedMoveReturnsIfBothBranchesAreRemoved() {
        List<ReturnedWork<Container>> returned = new ArrayList<>();
        bob.container.onReturnedWork(returned::add);
        bob.container.disconnect();
        bobMakes(() -> column(bob.container, 1).add(card("his")));
        bobMakes(() -> Conflict.CROSSED_MOVE.his.accept(bob.container));
        adaSaves(Conflict.CROSSED_MOVE.hers);
        List<JsonValue> saved = adaSaves(hers -> root(hers).remove(0, 1));
        bob.container.connect();

        assertState(saved, bob.container);
        assertThat(returned).anyMatch(work -> tree(work.document()).snapshot().toJson().contains("his"));
    }

    @Test
    void tenUsersWhoEditAndRemoveTheirOwnCardsGetNothingBack() {
        List<Peer> users = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            adaSaves(hers -> root(hers).insert(0, List.of(list(card("first")))));
            users.add(join("user " + i));
        }
        users.forEach(user -> user.link.latency(20, 200));
        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < users.size(); i++) {
                Container own = users.get(i).container;
                TreeNode column = column(own, i);
                column.add(card("new"));
                inForm(tree(own), () -> column.get(1).set("title", TreeContent.of("edited")));
                column.remove(0, 1);
                rig.service.advance(10);
            }
            users.get(round % users.size()).container.disconnect();
            users.get(round % users.size()).container.connect();
        }
        settle();

        assertThat(users).allSatisfy(user -> {
            assertThat(user.rejected).isEmpty();
            assertThat(user.events(ContainerEvent.Nacked.class)).isEmpty();
            assertThat(state(user.container)).isEqualTo(state(ada.container));
        });
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void theUndoOfAMoveIntoARemovedColumnIsReturned(boolean treeHistory, boolean offline) {
        Runnable undo = movesCard(bob.container, treeHistory);
        holdBob(offline);
        bobMakes(undo);
        List<JsonValue> saved = adaSaves(hers -> root(hers).remove(0, 1));
        releaseBob(offline);

        assertState(saved, bob.container);
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-move");
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void theRemovalOfAColumnToWhichAnUndoHasMovedACardIsReturned(boolean treeHistory, boolean offline) {
        Runnable undo = movesCard(ada.container, treeHistory);
        holdBob(offline);
        bobMakes(() -> root(bob.container).remove(0, 1));
        List<JsonValue> saved = adaSaves(hers -> undo.run());
        releaseBob(offline);

        assertState(saved, bob.container);
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-removal");
    }

    @Test
    void aRemovalThatWasUndoneIsNotReturned() {
        UndoRedoStackManager undo = new UndoRedoStackManager(bob.container);
        undo.track(tree(bob.container));
        bob.container.disconnect();
        bobMakes(() -> root(bob.container).remove(0, 1));
        undo.undoOperation();
        List<JsonValue> saved = adaSaves(Conflict.CARD.hers);
        bob.container.connect();
        assertState(saved, bob.container);
        assertThat(bob.rejected).isEmpty();
    }

    @Test
    void aDeletedDirectoryThatIsBackGetsTheEditsOfBoth() {
        UndoRedoStackManager undo = new UndoRedoStackManager(bob.container);
        undo.track(folders(bob.container));
        bob.container.disconnect();
        bobMakes(() -> folders(bob.container).deleteSubDirectory("docs"));
        undo.undoOperation();
        folder(bob.container).set("own", HIS);
        adaSaves(Conflict.CLEARED_DIRECTORY.hers);
        bob.container.connect();
        settle();

        assertThat(bob.rejected).isEmpty();
        assertThat(folder(ada.container).keys()).containsExactlyInAnyOrder("own", "key");
    }

    @Test
    void keysThatAreTypedWhileAnEarlierOneHidesTheOtherValueAreReturnedWithIt() {
        bob.link.pauseUp(true);
        bobMakes(() -> inForm(tree(bob.container), () -> title(bob.container, "h")));
        List<JsonValue> saved = adaSaves(Conflict.FIELD.hers);
        bobMakes(() -> inForm(tree(bob.container), () -> title(bob.container, "hi")));
        bob.link.resume();

        assertState(saved, bob.container);
        assertThat(bob.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(2));
    }

    @Test
    void theWritesOfAListenerAreNoWritesOfTheForm() {
        SharedMap map = map(bob.container);
        map.subscribe(event -> {
            if (event.local() && !map.has("changedBy")) {
                bob.container.flush();
                map.set("changedBy", HIS);
            }
        });
        bob.container.disconnect();
        inForm(map, () -> map.set("plain", HIS));
        adaSaves(hers -> map(hers).set("changedBy", HERS));
        bob.container.connect();
        settle();

        assertThat(bob.rejected).isEmpty();
        assertThat(map(ada.container).get("changedBy")).isEqualTo(HIS);
    }

    @Test
    void aHookOfAnotherUserCounts() {
        bob.container.disconnect();
        Conflict.FIELD.his.accept(bob.container);
        List<JsonValue> saved = adaSaves(hers -> derived(hers, JsonValue.of("Ada")));
        bob.container.connect();
        assertState(saved, bob.container);
    }

    @Test
    void ownEditsOnTheirWayAndThoseOfTheEarlierPageAreNotMissed() {
        bob.link.pauseUp(true);
        bobMakes(() -> title(bob.container, "before the reload"));
        Peer reloaded = join("Bob");
        reloaded.link.pauseUp(true);
        title(reloaded.container, "after it");
        reloaded.container.flush();
        column(reloaded.container, 0).remove(0, 1);
        reloaded.container.flush();
        bob.link.resume();
        rig.service.advance(10);
        reloaded.link.resume();
        settle();

        assertThat(reloaded.rejected).isEmpty();
        assertThat(column(ada.container, 0).size()).isZero();
    }

    @Test
    void aStoreRemembersAConflictWhoseMessagesItHasDropped() {
        Program first = device.open(true);
        first.link.pauseUp(true);
        Conflict.CARD.his.accept(first.container());
        first.container().flush();
        List<JsonValue> saved = adaSaves(Conflict.CARD.hers);
        first.link.cut();
        rig.service.advance(10);
        ContainerRuntime.of(first.container()).store.withdrawn(List.of(), false);
        first.store();
        first.kill();

        Program second = device.open(false);
        root(second.container()).remove(0, 1);
        second.link.restore();
        assertState(saved, second.container());
    }

    private static List<JsonValue> state(Container container) {
        List<JsonValue> state = new ArrayList<>();
        container.initialObjects().values().forEach(part -> state.add(part.snapshot()));
        return state;
    }

    /* Moves the card to the second column, and returns the undo. */
    private Runnable movesCard(Container container, boolean treeHistory) {
        Runnable undo;
        if (treeHistory) {
            undo = tree(container).history(1)::undo;
        } else {
            UndoRedoStackManager stacks = new UndoRedoStackManager(container);
            stacks.track(tree(container));
            undo = stacks::undoOperation;
        }
        column(container, 1).move(0, column(container, 0), 0, 1);
        settle();
        return undo;
    }

    private void holdBob(boolean offline) {
        if (offline) {
            bob.container.disconnect();
        } else {
            bob.link.pauseUp(true);
        }
    }

    private void releaseBob(boolean offline) {
        if (offline) {
            bob.container.connect();
        } else {
            bob.link.resume();
        }
    }

    private static void inForm(SharedObject<?, ?> structure, Runnable write) {
        marked(structure, Marks.OF_FORM, write);
    }

    private static void commentOnText(Container container) {
        String path = Objects.requireNonNull(Handle.read(card(container).value("text"))).path();
        marked(map(container), Marks.about("", path), () -> map(container).set("comment", HERS));
    }

    private static void derived(Container link, JsonValue from) {
        marked(tree(link), JsonObject.of(Marks.DERIVED, from), () -> title(link, "derived"));
    }

    private static void marked(SharedObject<?, ?> structure, JsonObject marks, Runnable write) {
        JsonObject before = ChannelDriver.mark(structure, marks);
        write.run();
        ChannelDriver.mark(structure, before);
    }

    private static TreeContent list(TreeContent... elements) {
        return new TreeContent.Elements("List", List.of(elements));
    }

    private static TreeContent card(String title) {
        return new TreeContent.Fields("Card", Map.of("title", TreeContent.of(title)));
    }

    private static JsonValue newText(Container container) {
        SharedString text = container.create(SharedString.TYPE);
        text.insertText(0, "text");
        return container.handle(text).toJson();
    }

    private static SharedString text(Container container, JsonValue handle) {
        return container.channel(Objects.requireNonNull(Handle.read(handle)).path(), SharedString.TYPE);
    }

    private static SharedTree tree(Container container) {
        return container.object("tree", SharedTree.TYPE);
    }

    private static TreeNode root(Container container) {
        return Objects.requireNonNull(tree(container).root());
    }

    private static TreeNode column(Container container, int index) {
        return root(container).get(index);
    }

    private static TreeNode card(Container container) {
        return column(container, 0).get(0);
    }

    private static TreeNode child(TreeNode node, String key) {
        return Objects.requireNonNull(node.get(key));
    }

    private static void title(Container container, String title) {
        card(container).set("title", TreeContent.of(title));
    }

    private static SharedMatrix grid(Container container) {
        return container.object("grid", SharedMatrix.TYPE);
    }

    private static SharedMap map(Container container) {
        return container.object("map", SharedMap.TYPE);
    }

    private static SharedString body(Container container) {
        return container.object("body", SharedString.TYPE);
    }

    private static SharedString footnote(Container container) {
        return text(container, Objects.requireNonNull(body(container).getPropertiesAtPosition(1).get("footnote")));
    }

    private static SharedOrMap entries(Container container) {
        return container.object("entries", SharedOrMap.REGISTER);
    }

    private static SharedCell cell(Container container) {
        return container.object("cell", SharedCell.TYPE);
    }

    private static SharedDirectory folders(Container container) {
        return container.object("folders", SharedDirectory.TYPE);
    }

    private static Directory folder(Container container) {
        return Objects.requireNonNull(folders(container).getSubDirectory("docs"));
    }
}
