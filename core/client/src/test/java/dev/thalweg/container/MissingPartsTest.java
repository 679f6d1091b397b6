package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client that cannot add a part shows it as empty, and follows it when any client has added it. */
class MissingPartsTest {
    private static final ContainerSchema SECOND = ContainerSchema.builder().object("gauges", SharedMap.TYPE)
            .object("notes", SharedMap.TYPE).object("likes", SharedCounter.TYPE).build();
    private static final JsonValue ONE = JsonValue.of(1);

    private final Rig rig = new Rig(Rig.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Peer first = rig.create();

    private Peer open(Client client, ContainerSchema schema) {
        RecordedOutcome<Container> outcome = new RecordedOutcome<>();
        var link = rig.service.link();
        Container.load(rig.services(link, client), rig.documentId, schema, outcome);
        rig.service.advance(10_000);
        return new Peer(link, outcome.get());
    }

    private static SharedMap notes(Peer peer) {
        return peer.container.object("notes", SharedMap.TYPE);
    }

    @Test
    void aReaderKeepsItsObjectsOfEveryTypeWhenTheyAreAdded() {
        Peer reader = open(ContainerServices.READER, MarkedEdit.SCHEMA.forAnyDocument());
        Map<String, SharedObject<?, ?>> before = reader.container.initialObjects();
        assertThat(before).hasSize(2 + DataTypes.all().size());
        assertThat(rig.operations()).isEmpty();

        Peer writer = open(ContainerServices.WRITER, MarkedEdit.SCHEMA.forAnyDocument());
        MarkedEdit.initialize(writer.container);
        MarkedEdit.ALL.forEach(edit -> edit.make().accept(writer.container, "mark-" + edit.name()));
        rig.service.advance(10_000);
        assertThat(reader.container.disposed()).isFalse();
        assertThat(reader.container.initialObjects()).isEqualTo(before);
        writer.container.initialObjects().forEach((key, object) -> {
            assertThat(before.get(key).snapshot()).as(key).isEqualTo(object.snapshot());
            assertThat(reader.container.path(before.get(key))).isEqualTo(writer.container.path(object));
        });
        assertThat(reader.container.quarantined()).isEmpty();
    }

    @Test
    void aLockedDocumentOpensAndGetsItsPartsWhenItIsUnlocked() {
        front.lock(true);
        Peer ada = open(ContainerServices.WRITER, SECOND);
        SharedMap notes = notes(ada);
        UndoRedoStackManager undo = DocumentType.of(SECOND).recordEdits(ada.container);
        assertThat(notes.size()).isZero();
        assertThat(ada.container.dirty()).isFalse();

        front.lock(false);
        rig.service.advance(10_000);
        ada.container.runTransaction(() -> notes.set("kept", ONE));
        ada.container.runTransaction(() -> notes.set("undone", ONE));
        rig.service.settle();
        Peer bob = open(ContainerServices.READER, SECOND);
        assertThat(notes(bob).size()).isEqualTo(2);
        undo.undoOperation();
        rig.service.settle();
        assertThat(notes(bob).has("undone")).isFalse();
    }

    @Test
    void aLockDuringTheAdditionLeavesNothingPending() {
        var link = rig.service.link();
        link.latency(5, 0);
        RecordedOutcome<Container> outcome = new RecordedOutcome<>();
        front.forbidden = text -> {
            if (text.contains("part:")) {
                link.cut();
                rig.timers.schedule(0, () -> {
                    front.lock(true);
                    link.restore();
                });
            }
            return false;
        };
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, SECOND, outcome);
        rig.service.advance(60_000);
        assertThat(outcome.get().locked()).isTrue();
        assertThat(outcome.get().dirty()).isFalse();
    }

    @Test
    void aRejectedPartIsEmptyAndTheOthersAreAdded() {
        front.forbidden = text -> text.contains("part:notes") && text.contains("internalId");
        Peer ada = open(ContainerServices.WRITER, SECOND);
        SharedMap notes = notes(ada);
        assertThat(List.of(ada.container.canEdit("notes"), ada.container.canEdit("likes")))
                .containsExactly(false, true);
        assertThatThrownBy(() -> notes.set("key", ONE))
                .hasMessage("channel \"notes\" does not accept edits: it has not been added to the document");
        Handle early = ada.container.handle(notes);
        ada.gauges().set("link", early.toJson());
        rig.service.advance(600_000);
        assertThat(front.rejections).isOne();
        assertThat(ada.container.unsentEdits()).isEmpty();

        front.forbidden = text -> false;
        Peer bob = open(ContainerServices.WRITER, SECOND);
        assertThat(ada.events(ContainerEvent.ChannelAttached.class)).hasSize(1);
        notes.set("key", ONE);
        rig.service.settle();
        assertThat(notes(bob).get("key")).isEqualTo(ONE);
        assertThat(bob.container.resolve(early)).isEqualTo(new Resolved.Structure(notes(bob)));
    }

    @Test
    void aRejectedPartIsTriedAgainOnALaterConnectionWithoutAReport() {
        front.forbidden = text -> text.contains("part:");
        Peer ada = open(ContainerServices.WRITER, SECOND);
        for (boolean rejects : new boolean[] {true, false}) {
            front.forbidden = text -> rejects && text.contains("part:");
            rig.service.advance(61_000);
            ada.container.disconnect();
            ada.container.connect();
            rig.service.advance(10_000);
            assertThat(ada.container.canEdit("notes")).isEqualTo(!rejects);
        }
        assertThat(front.rejections).isEqualTo(4);
        assertThat(ada.rejected).isEmpty();
    }

    @Test
    void anOpeningDoesNotWaitForAPartThatIsDeferredAgain() {
        var link = rig.service.link();
        for (int i = 0; i < 4; i++) {
            link.refuseNext(Rejections.tryAgain(Reasons.busy("Not yet"), 10));
        }
        RecordedOutcome<Container> outcome = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, SECOND, outcome);
        rig.service.advance(15_000);
        assertThat(outcome.get().canEdit("notes")).isFalse();
        rig.service.advance(120_000);
        assertThat(outcome.get().canEdit("notes")).isTrue();
    }

    @Test
    void aSummaryHasNoPlaceholder() {
        front.forbidden = text -> text.contains("part:");
        Peer summarizer = open(Rig.SUMMARIZER, SECOND);
        assertThat(notes(summarizer).size()).isZero();
        first.set("level", 2);
        rig.service.settle();
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        summarizer.container.summarize(summary);
        rig.service.advance(10_000);
        assertThat(summary.get().sequenceNumber()).isPositive();
        assertThat(ContainerRuntime.of(rig.join().container).stores.all()).hasSize(1);
    }

    @Test
    void aPartOfAnotherTypeMakesTheReaderLoadTheDocumentAgain() {
        Peer reader = open(ContainerServices.READER, SECOND);
        assertThat(notes(reader).size()).isZero();
        List<Replacement> replacements = new ArrayList<>();
        reader.container.replaceWhenOutdated(replacements::add);
        open(ContainerServices.WRITER,
                ContainerSchema.builder().object("gauges", SharedMap.TYPE).object("notes", SharedCounter.TYPE).build());
        assertThat(replacements).singleElement().satisfies(next -> {
            assertThat(next.container().object("notes", SharedCounter.TYPE).value()).isZero();
            assertThat(next.container().object("likes", SharedCounter.TYPE).value()).isZero();
        });
    }
}
