package dev.thalweg.container.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.Rig;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.format.GarbageState;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of collection. {@code CollectionTest} of the embedded service covers summaries and clients. */
class GarbageTest {
    private static final double AFTER = 100;
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("queue", ConsensusQueue.TYPE).build();

    private final Rig rig = new Rig(OBJECTS, SharedMap.TYPE, ConsensusQueue.TYPE, SharedDirectory.TYPE);
    private final Container ada = rig.create().container;
    private final SharedMap root = ada.object("map", SharedMap.TYPE);
    private ContainerReplica replica;

    @BeforeEach
    void load() throws ProtocolException {
        RecordedOutcome<StoredSummary> summary = new RecordedOutcome<>();
        rig.service.link().open(rig.documentId).latestSummary(summary);
        rig.service.settle();
        replica = (ContainerReplica) ContainerReplica.load(rig.types, rig.documentId, summary.get());
    }

    /* Returns the reasons for which batches since the last call would be rejected. These are not applied. */
    private List<String> follow() {
        rig.service.settle();
        List<String> rejected = new ArrayList<>();
        for (SequencedMessage message : rig.service.log(rig.documentId)) {
            if (message.sequenceNumber() > replica.sequenceNumber()) {
                ReplicaProblem problem = replica.prepare(List.of(message)).problem();
                if (problem != null) {
                    assertThat(problem.kind()).isEqualTo(ReplicaProblem.Kind.REMOVED);
                    rejected.add(problem.reason());
                }
                replica.apply(problem == null ? message : new SequencedMessage(message.clientId(),
                        message.sequenceNumber(), message.minimumSequenceNumber(), message.clientSequenceNumber(),
                        message.referenceSequenceNumber(), MessageType.NOOP, null, null, null, null, 0));
            }
        }
        return rejected;
    }

    private int collect(double now) {
        assertThat(follow()).isEmpty();
        return replica.collect(now, AFTER);
    }

    private boolean exists(Handle handle) {
        return !(replica.container().resolve(handle) instanceof Resolved.Missing);
    }

    private Handle upload(int content) {
        RecordedOutcome<Handle> handle = new RecordedOutcome<>();
        ada.uploadBlob(new byte[] {(byte) content}, handle);
        rig.service.settle();
        return handle.get();
    }

    private GarbageState state() {
        SummaryNode.Tree folder = replica.garbage.addTo(SummaryNode.Tree.EMPTY).tree(GarbageState.FOLDER);
        String text = Objects.requireNonNull(folder).text(GarbageState.BLOB);
        assertThat(GarbageState.read(text, replica.sequenceNumber() + 1).since()).as("in a later summary").isEmpty();
        return GarbageState.read(text, replica.sequenceNumber());
    }

    @Test
    void aCommentKeepsWhatItsBodyMentionsButNotItsText() {
        Handle text = ada.handle(ada.create(SharedMap.TYPE));
        Handle image = upload(1);
        root.set("card", text.toJson());
        root.set("thread/comment", JsonObject.builder().put("author", "ada").put("name", "Ada")
                .put("body", "See " + image.path()).put("created", 1).put("order", 0).put("text", text.path())
                .put("quote", "Pegs").build());
        root.delete("card");
        collect(1000);
        assertThat(exists(text)).isTrue();
        collect(1100);
        assertThat(exists(text)).isFalse();
        assertThat(exists(image)).isTrue();
    }

    @Test
    void removesCyclesStoresAndAttachmentsAfterTheTimeAndKeepsWhatIsReached() {
        SharedMap one = ada.create(SharedMap.TYPE);
        SharedMap two = ada.create(SharedMap.TYPE);
        SharedMap kept = ada.create(SharedMap.TYPE);
        Handle store = ada.addStore(List.of("note"), ContainerSchema.builder().object("m", SharedMap.TYPE).build());
        Handle keptStore = ada.addStore(List.of("note"), ContainerSchema.builder().object("m", SharedMap.TYPE).build());
        Handle image = upload(1);
        Handle copy = upload(2);
        Handle original = upload(2);
        one.set("next", ada.handle(two).toJson());
        two.set("next", ada.handle(one).toJson());
        two.set("image", image.toJson());
        ada.object("queue", ConsensusQueue.TYPE).add(ada.handle(kept).toJson(), outcome -> {});
        kept.set("channel", new Handle(keptStore.path() + "/m").toJson());
        ada.channel(keptStore.path() + "/m", SharedMap.TYPE).set("markdown",
                JsonValue.of("![](" + original.path() + ")"));

        assertThat(collect(1000)).isZero();
        assertThat(state().due(1099, AFTER)).isFalse();
        assertThat(collect(1099)).isZero();
        assertThat(state().due(1100, AFTER)).isTrue();
        assertThat(collect(1100)).isPositive();

        assertThat(List.of(ada.handle(one), ada.handle(two), store, image, copy)).noneMatch(this::exists);
        assertThat(List.of(ada.handle(root), ada.handle(kept), keptStore, original)).allMatch(this::exists);
        assertThat(ContainerRuntime.of(replica.container).parts.blobs.write().entries().keySet())
                .containsExactly("0", ".redirectTable");
        assertThat(state().due(1e9, AFTER)).isFalse();
    }

    @Test
    void aReferenceOrAnEditBetweenTwoCollectionsStartsTheTimeAgain() {
        SharedMap card = ada.create(SharedMap.TYPE);
        SharedMap description = ada.create(SharedMap.TYPE);
        SharedMap edited = ada.create(SharedMap.TYPE);
        card.set("description", ada.handle(description).toJson());
        collect(1000);

        root.set("card", ada.handle(card).toJson());
        rig.service.settle();
        root.delete("card");
        edited.set("from outside", JsonValue.of(true));
        follow();
        assertThat(state().complete()).isFalse();

        assertThat(collect(1100)).isZero();
        assertThat(state().due(1199, AFTER)).isFalse();
        assertThat(collect(1200)).isEqualTo(3);
    }

    @Test
    void refusesEditsAndHandlesOfWhatWasRemovedButNoTextOrOtherHandle() {
        SharedMap card = ada.create(SharedMap.TYPE);
        Handle store = ada.addStore(List.of("note"), ContainerSchema.builder().object("m", SharedMap.TYPE).build());
        Handle image = upload(1);
        collect(1000);
        collect(1100);

        card.set("late", JsonValue.of(1));
        assertThat(follow()).singleElement().asString().contains("changes " + ada.path(card));
        ada.channel(store.path() + "/m", SharedMap.TYPE).set("late", JsonValue.of(1));
        assertThat(follow()).singleElement().asString().contains("changes " + store.path());
        for (Handle handle : List.of(new Handle("/rootDOId/" + card.id()), store, image)) {
            root.set("back", handle.toJson());
            assertThat(follow()).singleElement().asString().contains("refers to " + handle.path());
        }
        ada.object("queue", ConsensusQueue.TYPE).add(image.toJson(), outcome -> {});
        assertThat(follow()).hasSize(1);

        root.set("text", JsonValue.of(ada.path(card)));
        root.set("of another document", new Handle("/A/unknown").toJson());
        Handle again = upload(1);
        root.set("again", again.toJson());
        root.set("by content", Handle.blob(((Resolved.Attachment) ada.resolve(again)).storageId()).toJson());
        assertThat(follow()).isEmpty();
        assertThat(exists(again)).isTrue();
    }

    @Test
    void removesNothingWhileAStructureCannotBeRead() {
        SharedMap card = ada.create(SharedMap.TYPE);
        var unused = ada.create(SharedCell.TYPE);
        collect(1000);
        assertThat(collect(2000)).isZero();
        assertThat(exists(ada.handle(card))).isTrue();
    }
}
