package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Client;
import dev.thalweg.schema.internal.DataTypes;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A program that knows only maps keeps the other data structures of a document intact. */
class UnknownTypesTest {
    static final List<MarkedEdit> EDITS = MarkedEdit.ALL;
    private static final ChannelTypes ALL = ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new));
    private static final ChannelTypes MAPS = ChannelTypes.of(SharedMap.TYPE);
    private static final ContainerSchema SMALL = ContainerSchema.builder()
            .object(SharedMap.TYPE.attributes().type(), SharedMap.TYPE).build();

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program first = device.open(true);
    private final Container bob = first.container();

    private Rig.Peer small(Client client) {
        rig.types = MAPS;
        Rig.Peer peer = rig.load(client, SMALL);
        rig.types = ALL;
        return peer;
    }

    private RecordedOutcome<SummaryReport> summarize(Rig.Peer peer) {
        rig.service.advance(1_000);
        RecordedOutcome<SummaryReport> outcome = new RecordedOutcome<>();
        peer.container.summarize(outcome);
        rig.service.advance(1_000);
        return outcome;
    }

    private Program open(ChannelTypes types, ContainerSchema schema) {
        device.types = types;
        device.schema = schema;
        return device.open(true);
    }

    private Container atService() {
        rig.service.advance(60_000);
        return rig.join().container;
    }

    private static SharedMap map(Container container) {
        return get(container, SharedMap.TYPE);
    }

    private static SharedString note(Container container) {
        return container.channel(Objects.requireNonNull(Handle.read(map(container).get("note"))).path(),
                SharedString.TYPE);
    }

    private void addNote() {
        SharedString note = bob.create(SharedString.TYPE);
        map(bob).set("note", bob.handle(note).toJson());
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void noSummaryLosesAnEdit(MarkedEdit edit) {
        Rig.Peer small = small(Rig.SUMMARIZER);
        edit.make().accept(bob, "α");
        summarize(small);
        assertThat(edit.count().applyAsInt(atService(), "α")).isOne();

        assertThat(summarize(rig.join(Rig.SUMMARIZER)).get()).isNotNull();
        map(small.container).set("later", JsonValue.of(1));
        assertThat(summarize(small).get()).isNotNull();
        assertThat(edit.count().applyAsInt(atService(), "α")).isOne();
    }

    @Test
    void aStructureWithoutEditsIsSummarizedAsItWasAdded() {
        Rig.Peer small = small(Rig.SUMMARIZER);
        addNote();
        assertThat(summarize(small).get()).isNotNull();
        assertThat(note(atService()).getText()).isEmpty();
    }

    @Test
    void noSummaryLosesTheEffectOfALeave() {
        Container worker = rig.join().container;
        get(worker, ConsensusQueue.TYPE).add(JsonValue.of("job"));
        get(worker, ConsensusQueue.TYPE).acquire(_ -> {});
        assertThat(summarize(rig.join(Rig.SUMMARIZER)).get()).isNotNull();
        Rig.Peer small = small(Rig.SUMMARIZER);

        rig.join().container.dispose();
        assertThat(summarize(small).get()).as("after the leave of a client without a job").isNotNull();

        worker.dispose();
        summarize(small);
        assertThat(get(atService(), ConsensusQueue.TYPE).items()).containsExactly(JsonValue.of("job"));
    }

    @Test
    void aPactIsAcceptedWhenTheProgramThatCannotSignItLeaves() {
        Rig.Peer small = small(ContainerServices.WRITER);
        get(bob, PactMap.TYPE).set("plan", JsonValue.of(1));
        rig.service.advance(1_000);
        small.container.dispose();
        assertThat(get(atService(), PactMap.TYPE).get("plan")).isEqualTo(JsonValue.of(1));
    }

    @Test
    void aLateRemovalDoesNotDestroyTheEditsOfAnUnknownStructure() {
        addNote();
        rig.service.advance(1_000);
        Rig.Peer ada = small(ContainerServices.WRITER);
        ada.link.cut();
        map(ada.container).delete("note");
        note(bob).insertText(0, "Loose ladder");
        rig.service.advance(60_000);
        ada.link.restore();

        assertThat(note(atService()).getText()).isEqualTo("Loose ladder");
        assertThat(ada.rejected).hasSize(1);
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void aStoreKeepsTheEditsOfOthersThatItCannotRead(MarkedEdit edit) {
        Device other = new Device(rig, SMALL);
        other.types = MAPS;
        Program small = other.open(true);
        edit.make().accept(bob, "α");
        // Enough to compact the store.
        for (int i = 0; i < 100; i++) {
            map(small.container()).set("key", JsonValue.of(i + "x".repeat(1_000)));
            rig.service.advance(100);
        }
        small.store();
        small.kill();

        other.types = ALL;
        other.schema = MarkedEdit.SCHEMA;
        assertThat(edit.count().applyAsInt(other.open(false).container(), "α")).isOne();
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void storedWorkIsSentOrReturned(MarkedEdit edit) {
        first.link.cut();
        edit.make().accept(bob, "α");
        first.store();
        first.kill();

        Program small = open(MAPS, SMALL);
        List<UnsentEdit> unsent = small.receive();
        map(small.container()).set("small", JsonValue.of(1));
        rig.service.advance(60_000);
        small.kill();
        assertThat(map(atService()).has("small")).isTrue();

        List<UnsentEdit> returned = open(ALL, MarkedEdit.SCHEMA).receive();
        int saved = edit.count().applyAsInt(atService(), "α");
        assertThat(saved).isEqualTo(unsent.isEmpty() && returned.isEmpty() ? 1 : 0);
    }

    @Test
    void anEditThatCannotBeSentHoldsNoOtherOneBack() {
        List<Program> tabs = List.of(first, device.open(true), device.open(true));
        for (int i = 0; i < tabs.size(); i++) {
            Program tab = tabs.get(i);
            tab.link.cut();
            map(tab.container()).set("tab " + i, JsonValue.of(1));
            if (i == 1) {
                get(tab.container(), SharedString.TYPE).insertText(0, "typed");
            }
            tab.store();
        }
        tabs.forEach(Program::kill);

        Program small = open(MAPS, SMALL);
        List<UnsentEdit> unsent = small.receive();
        assertThat(map(atService()).keys()).containsExactlyInAnyOrder("tab 0", "tab 1", "tab 2");
        assertThat(unsent).singleElement().satisfies(edit -> assertThat(edit.operation().toJson()).contains("typed"));
    }
}
