package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a service that deletes messages covered by a summary, as Routerlicious can do. */
class DeletedRecordTest {
    private final Rig rig = new Rig();
    private final Peer writer = rig.create();
    private final LossyService gapped = new LossyService(writer);
    private final LoopbackLink link = rig.service.link();

    @Test
    void loadsMessagesFromSummary() {
        edit(3);
        gapped.logTail = rig.service.log(rig.documentId);
        gapped.deleted = rig.lastSequenced().sequenceNumber();
        edit(1);
        Peer late = load();
        rig.service.settle();
        assertThat(late.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        Rig.assertSame(writer, late);
    }

    @Test
    void reconnectedClientContinuesWithMessagesInSummary() {
        Peer away = load();
        link.cut();
        away.set("mine", 1);
        edit(3);
        gapped.logTail = rig.service.log(rig.documentId);
        gapped.deleted = rig.lastSequenced().sequenceNumber();
        link.restore();
        rig.service.advance(60_000);
        assertThat(away.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        Rig.assertSame(writer, away);
    }

    @Test
    void closesIfMissedMessagesWereDeleted() {
        Peer away = load();
        link.cut();
        edit(3);
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        gapped.deleted = summary.get().sequenceNumber();
        link.restore();
        rig.service.advance(60_000);
        assertThat(away.events(ContainerEvent.Closed.class)).singleElement()
                .satisfies(closed -> assertThat(closed.failure().message()).contains("load the document again"));
    }

    private void deleteMissed() {
        edit(3);
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.settle();
        gapped.deleted = summary.get().sequenceNumber();
    }

    @Test
    void editsOfAnOutdatedContainerAreRepeated() {
        Peer away = load();
        List<Replacement> replacements = new ArrayList<>();
        away.container.replaceWhenOutdated(replacements::add);
        link.cut();
        rig.service.settle();
        away.set("mine", 1);
        away.sandbags().increment(10);
        SharedMap added = away.container.create(SharedMap.TYPE);
        added.set("inside", JsonValue.of(2));
        away.gauges().set("added", away.container.handle(added).toJson());
        deleteMissed();
        link.restore();
        away.set("late", 3);
        rig.service.advance(60_000);

        Replacement replacement = replacements.get(0);
        assertThat(replacements).hasSize(1);
        assertThat(replacement.unsent()).isEmpty();
        assertThat(away.container.disposed()).isTrue();
        assertThat(away.container.unsentEdits()).isEmpty();
        Peer next = new Peer(link, replacement.container());
        assertThat(next.get("late")).isEqualTo(JsonValue.of(3));
        assertThat(next.sandbags().value()).isEqualTo(13);
        assertThat(next.container.channel(away.container.path(added), SharedMap.TYPE).get("inside"))
                .isEqualTo(JsonValue.of(2));
        Rig.assertSame(writer, next);
    }

    @Test
    void editsThatMayBeStoredAreNotRepeatedTwice() {
        Peer away = load();
        List<Replacement> replacements = new ArrayList<>();
        away.container.replaceWhenOutdated(replacements::add);
        away.set("sent", 1);
        away.sandbags().increment(10);
        away.container.flush();
        link.cut();
        deleteMissed();
        link.restore();
        rig.service.advance(60_000);
        Replacement replacement = replacements.get(0);
        assertThat(replacement.unsent()).singleElement().satisfies(edit -> {
            assertThat(edit.path()).isEqualTo(away.container.path(away.sandbags()));
            assertThat(edit.operation().toJson()).contains("10");
            assertThat(edit.reason()).isEqualTo("the service may have stored it before");
        });
        Peer next = new Peer(link, replacement.container());
        assertThat(next.get("sent")).isEqualTo(JsonValue.of(1));
        Rig.assertSame(writer, next);
    }

    @Test
    void closedContainersListTheirUnsentEdits() {
        Peer away = load();
        link.cut();
        away.set("mine", 1);
        deleteMissed();
        link.restore();
        rig.service.advance(60_000);
        assertThat(away.container.disposed()).isTrue();
        assertThat(away.container.unsentEdits()).singleElement()
                .satisfies(edit -> assertThat(edit.operation().toJson()).contains("mine"));
    }

    private void edit(int times) {
        for (int i = 0; i < times; i++) {
            writer.sandbags().increment(1);
            rig.service.settle();
        }
    }

    private Peer load() {
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container
                .load(new ContainerServices(gapped.over(link), rig.timers, rig.ids, rig.types, ContainerOptions.DEFAULT,
                        ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, box);
        rig.service.settle();
        return new Peer(link, box.get());
    }
}
