package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.string.StringKernels;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests structures behind handles, which are loaded when they are first used. */
class LazyChannelsTest {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("cards", SharedMap.TYPE).build();

    private final Rig rig = new Rig(OBJECTS, SharedMap.TYPE, SharedString.TYPE);
    private final Peer author = rig.detached();
    private final String first = card("first");
    private final String second = card("second");

    private String card(String description) {
        SharedString text = author.container.create(SharedString.TYPE);
        text.insertText(0, description);
        author.container.object("cards", SharedMap.TYPE).set(description, author.container.handle(text).toJson());
        return author.container.path(text);
    }

    private static SharedString text(Peer peer, String path) {
        return peer.container.channel(path, SharedString.TYPE);
    }

    private static boolean isDeferred(Peer peer, String path) {
        return Objects.requireNonNull(ContainerRuntime.of(peer.container).stores.resolve(path)).isDeferred();
    }

    private void summarize() {
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
        rig.service.settle();
        summary.get();
    }

    @Test
    void onlyTheStructuresThatAreUsedAreLoaded() {
        rig.attach(author);
        Peer reader = rig.join();
        author.container.disconnect();
        rig.service.settle();

        text(reader, first).insertText(0, "the ");
        author.container.connect();
        rig.service.settle();

        assertThat(text(reader, first)).isSameAs(text(reader, first));
        assertThat(text(author, first).getText()).isEqualTo("the first");
        assertThat(isDeferred(reader, second)).isTrue();
    }

    @Test
    void anEditOfAnotherClientLoadsItsStructure() {
        rig.attach(author);
        Peer reader = rig.join();

        text(author, second).insertText(6, " card");
        rig.service.settle();

        assertThat(isDeferred(reader, first)).isTrue();
        assertThat(text(reader, second).getText()).isEqualTo("second card");
    }

    @Test
    void aLateRemovalLoadsOnlyTheStructuresThatHaveHandles() {
        String third = card("third");
        SharedMap archive = author.container.create(SharedMap.TYPE);
        SharedMap cards = author.container.object("cards", SharedMap.TYPE);
        archive.set("copy", Objects.requireNonNull(cards.get("second")));
        cards.set("archive", author.container.handle(archive).toJson());
        rig.attach(author);
        Peer remover = rig.join();

        removeWhileTheAuthorTypes(remover, "first", "second");

        assertThat(cards.keys()).containsExactlyInAnyOrder("first", "third", "archive");
        assertThat(remover.rejected).extracting(RejectedEdit::code).containsExactly("late-removal");
        assertThat(isDeferred(remover, third)).isTrue();
    }

    @Test
    void aLaterSearchFindsTheHandlesThatAStructureHasGot() {
        SharedMap archive = author.container.create(SharedMap.TYPE);
        SharedMap cards = author.container.object("cards", SharedMap.TYPE);
        cards.set("archive", author.container.handle(archive).toJson());
        rig.attach(author);
        Peer remover = rig.join();
        removeWhileTheAuthorTypes(remover, "first");
        archive.set("copy", Objects.requireNonNull(cards.get("second")));
        rig.service.settle();

        removeWhileTheAuthorTypes(remover, "second");

        assertThat(cards.keys()).containsExactlyInAnyOrder("first", "archive");
    }

    private void removeWhileTheAuthorTypes(Peer remover, String... keys) {
        remover.container.disconnect();
        for (String key : keys) {
            remover.container.object("cards", SharedMap.TYPE).delete(key);
            remover.container.flush();
        }
        text(author, first).insertText(0, "the ");
        text(author, second).insertText(0, "the ");
        rig.service.settle();
        remover.container.connect();
        rig.service.advance(60_000);
    }

    @Test
    void readingAndWatchingAStringDoNotBuildItsSequence() {
        SharedString original = text(author, first);
        original.insertMarker(2, 1, JsonObject.of("markerId", JsonValue.of("m")));
        original.annotateRange(3, 5, JsonObject.of("bold", JsonValue.of(true)));
        original.insertText(6, "x".repeat(12_000));
        original.insertMarker(original.getLength(), 0, JsonObject.EMPTY);
        rig.attach(author);
        Peer reader = rig.join();
        SharedString text = text(reader, first);

        new UndoRedoStackManager(reader.container).trackWithEditors(text);
        text.subscribe(event -> {});
        text.collaborative();
        reader.container.disconnect();
        reader.container.connect();
        rig.service.settle();

        assertThat(text.getText()).isEqualTo(original.getText());
        assertThat(text.getSegments(0, text.getLength())).isEqualTo(original.getSegments(0, original.getLength()));
        assertThat(text.snapshot()).isEqualTo(original.snapshot());
        assertThat(StringKernels.isBuilt(text)).isFalse();

        assertThat(text.getText(1, 4)).isEqualTo("ir");
        assertThat(StringKernels.isBuilt(text)).isTrue();
        assertThat(text.getMarkerPosition("m")).isEqualTo(2);
        assertThat(text.snapshot()).isEqualTo(original.snapshot());
    }

    @Test
    void aStringThatWasOnlyReadGetsRemoteEditsAndCanBeUndone() {
        rig.attach(author);
        Peer reader = rig.join();
        UndoRedoStackManager undo = new UndoRedoStackManager(reader.container);
        List<StringEvent> events = new ArrayList<>();
        for (String path : List.of(first, second)) {
            undo.trackWithEditors(text(reader, path));
            text(reader, path).subscribe(events::add);
        }

        text(author, first).insertText(5, " card");
        rig.service.settle();

        assertThat(events).hasSize(1);
        assertThat(text(reader, first).getText()).isEqualTo("first card");
        assertThat(StringKernels.isBuilt(text(reader, second))).isFalse();

        text(reader, second).removeText(0, 3);
        undo.undoOperation();
        rig.service.settle();

        assertThat(events).hasSize(3);
        assertThat(text(author, second).getText()).isEqualTo("second");
    }

    @Test
    void aStringWithIntervalsKeepsThem() {
        text(author, first).getIntervalCollection("comments").add(1, 3, JsonObject.EMPTY);
        rig.attach(author);

        assertThat(text(rig.join(), first).snapshot()).isEqualTo(text(author, first).snapshot());
    }

    @Test
    void aSummaryKeepsWhatWasNotLoaded() {
        rig.attach(author);
        text(author, first).insertText(0, "the ");
        rig.service.settle();

        summarize();

        Peer reader = rig.join();
        assertThat(isDeferred(reader, second)).isTrue();
        assertThat(text(reader, first).getText()).isEqualTo("the first");
        assertThat(text(reader, second).getText()).isEqualTo("second");
    }

    @Test
    void aStringWhoseSummaryHasEditsIsLoadedAtOnceSoThatTheNextOneCanOmitThem() {
        rig.attach(author);
        text(author, first).removeText(0, 3);
        rig.service.settle();

        summarize();

        assertThat(isDeferred(rig.join(), first)).isFalse();
    }

    @Test
    void anObserverGetsEachStructureOnce() {
        rig.attach(author);
        Peer reader = rig.join();
        List<SharedObject<?, ?>> seen = new ArrayList<>();

        reader.container.observeObjects(seen::add);

        assertThat(seen).containsExactlyInAnyOrder(reader.container.object("cards", SharedMap.TYPE),
                text(reader, first), text(reader, second));
    }

    @Test
    void aClosedDocumentCanStillBeReadButNotEdited() {
        rig.attach(author);
        Peer reader = rig.join();

        reader.container.dispose();

        assertThat(text(reader, first).getText()).isEqualTo("first");
        assertThatThrownBy(() -> text(reader, second).insertText(0, "x")).hasMessageContaining("closed");
    }

    @Test
    void aDamagedStructureIsQuarantinedWhicheverWayItIsFirstAskedFor() {
        rig.found(damaged(ContainerRuntime.of(author.container).writer.create()));

        assertThat(rig.join().container.quarantined()).containsOnlyKeys(first);
        assertThat(rig.join().container.resolve(new Handle(first))).isInstanceOf(Resolved.Foreign.class);
        Peer reader = rig.join();
        assertThatThrownBy(() -> text(reader, first)).hasMessageContaining("cannot be read");
        assertThat(text(reader, second).getText()).isEqualTo("second");
    }

    /* Cuts off the segments of the first string. */
    private static SummaryNode.Tree damaged(SummaryNode.Tree tree) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        entries.replaceAll((name, node) -> node instanceof SummaryNode.Tree folder ? damaged(folder)
                : node instanceof SummaryNode.Blob blob && blob.text().contains("[\"first\"]")
                        ? SummaryNode.Blob.of(blob.text().substring(0, 40)) : node);
        return new SummaryNode.Tree(entries);
    }
}
