package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerTest {
    private final Rig rig = new Rig();

    @Test
    void createdDocumentContainsDetachedEdits() {
        Peer a = new Peer(rig.service.link(), Container.create(
                rig.services(rig.service.link(), ContainerServices.WRITER), Rig.SCHEMA));
        a.set("mill-race", 24);
        a.sandbags().increment(120);
        assertThat(a.container.attached()).isFalse();
        assertThat(a.container.dirty()).isFalse();

        rig.attach(a);
        Peer b = rig.join();

        assertThat(b.get("mill-race")).isEqualTo(JsonValue.of(24));
        assertThat(b.sandbags().value()).isEqualTo(120);
        assertThat(rig.operations()).isEmpty();
        assertThat(a.container.documentId()).isEqualTo(rig.documentId);
        assertThat(a.events).contains(new ContainerEvent.Attached(rig.documentId));
    }

    @Test
    void editsDuringAttachAreSentAsOperations() {
        Peer a = new Peer(rig.service.link(), Container.create(
                rig.services(rig.service.link(), ContainerServices.WRITER), Rig.SCHEMA));
        RecordedOutcome<String> box = new RecordedOutcome<>();
        a.container.attach(box);
        a.set("mill-race", 24);
        assertThat(a.container.pendingCount()).isEqualTo(1);
        assertThatThrownBy(() -> a.container.attach(new RecordedOutcome<>())).isInstanceOf(IllegalStateException.class);
        rig.service.settle();
        rig.documentId = box.get();

        assertThat(rig.operations()).hasSize(1);
        Rig.assertSame(a, rig.join());
    }

    @Test
    void failedAttachCanBeRepeated() {
        rig.create();
        Peer a = new Peer(rig.service.link(), Container.create(
                rig.services(rig.service.link(), ContainerServices.WRITER), Rig.SCHEMA));
        a.set("mill-race", 24);
        RecordedOutcome<String> taken = new RecordedOutcome<>();
        a.container.attach(rig.documentId, taken);
        rig.service.settle();
        assertThat(taken.requireFailure().code()).isEqualTo(409);
        a.set("mill-race", 25);

        rig.attach(a);
        Peer b = rig.join();
        assertThat(b.get("mill-race")).isEqualTo(JsonValue.of(25));
        Rig.assertSame(a, b);
    }

    @Test
    void concurrentEditsConverge() {
        Peer a = rig.create();
        Peer b = rig.join();
        List<MapEvent> received = new ArrayList<>();
        b.gauges().subscribe(received::add);

        a.set("mill-race", 34);
        b.set("mill-race", 14);
        a.sandbags().increment(5);
        b.sandbags().increment(7);
        assertThat(a.get("mill-race")).isEqualTo(JsonValue.of(34));
        assertThat(b.get("mill-race")).isEqualTo(JsonValue.of(14));
        assertThat(a.container.pendingCount()).isEqualTo(2);
        assertThat(a.container.pendingCount(a.gauges())).isEqualTo(1);
        rig.service.settle();

        Rig.assertSame(a, b);
        assertThat(a.get("mill-race")).isEqualTo(JsonValue.of(14));
        assertThat(a.sandbags().value()).isEqualTo(12);
        assertThat(received).extracting(MapEvent::local).containsOnly(true);
        assertThat(a.events(ContainerEvent.Dirty.class)).hasSize(1);
        assertThat(a.events(ContainerEvent.Saved.class)).hasSize(1);
    }

    @Test
    void editsBeforeConnectAreQueuedAndSent() {
        Peer a = rig.create();
        rig.service.settle();
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container.load(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, box);
        while (!box.isDone()) {
            assertThat(rig.service.step()).isTrue();
        }
        Container b = box.get();
        assertThat(b.connectionState()).isEqualTo(ConnectionState.CONNECTING);
        b.object("gauges", SharedMap.TYPE).set("low-ford", JsonValue.of(42));
        rig.timers.advance(0);
        b.object("sandbags", SharedCounter.TYPE).increment(1);
        rig.timers.advance(0);
        assertThat(b.pendingCount()).isEqualTo(2);
        rig.service.settle();

        assertThat(b.pendingCount()).isZero();
        assertThat(a.get("low-ford")).isEqualTo(JsonValue.of(42));
        assertThat(a.sandbags().value()).isEqualTo(1);
        // The batch was never sent, so its id is random.
        assertThat(rig.operations().get(0).metadata().text()).endsWith("_[-1]\"}");
    }

    @Test
    void newClientLoadsSummaryAndDeltas() {
        Peer a = rig.create();
        for (int i = 0; i < 30; i++) {
            a.set("gauge-" + i % 7, i);
            rig.service.settle();
        }
        Peer late = rig.join();
        Rig.assertSame(a, late);
        assertThat(late.container.sequenceNumber()).isEqualTo(a.container.sequenceNumber())
                .isEqualTo(rig.service.sequenceNumber(rig.documentId));
    }

    @Test
    void duplicateMessageIsProcessedOnce() {
        Peer a = rig.create();
        Peer b = rig.join();
        a.sandbags().increment(3);
        rig.service.settle();
        assertThat(b.link.duplicate()).isTrue();
        assertThat(a.link.duplicate()).isTrue();
        rig.service.settle();
        assertThat(b.sandbags().value()).isEqualTo(3);
        Rig.assertSame(a, b);
    }

    @Test
    void missingMessagesAreReadAndEarlyOnesBuffered() {
        LossyService gapped = new LossyService(rig.create());
        Peer a = gapped.peer;
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container.load(new ContainerServices(gapped.over(rig.service.link()), rig.timers, rig.ids, rig.types,
                ContainerOptions.DEFAULT, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, box);
        rig.service.settle();
        Peer b = new Peer(rig.service.link(), box.get());

        gapped.dropNext = 2;
        for (int i = 1; i <= 4; i++) {
            a.sandbags().increment(i);
            rig.service.settle();
        }
        assertThat(gapped.requests).isEqualTo(1);
        assertThat(b.sandbags().value()).isEqualTo(10);
        assertThat(b.events(ContainerEvent.Sequenced.class)).extracting(e -> e.message().sequenceNumber())
                .isSorted().doesNotHaveDuplicates();
        Rig.assertSame(a, b);
    }

    @Test
    void readsLongRecordInPages() {
        Peer a = rig.create();
        LossyService gapped = new LossyService(a);
        gapped.pageSize = 3;
        for (int i = 0; i < 11; i++) {
            a.sandbags().increment(1);
            rig.service.settle();
        }
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container.load(new ContainerServices(gapped.over(rig.service.link()), rig.timers, rig.ids, rig.types,
                ContainerOptions.DEFAULT, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, box);
        rig.service.settle();
        Peer b = new Peer(rig.service.link(), box.get());
        Rig.assertSame(a, b);
        assertThat(gapped.concurrent).isEqualTo(1);
    }

    @Test
    void failedLoadReportsReason() {
        Peer a = rig.create();
        RecordedOutcome<Container> none = new RecordedOutcome<>();
        Container.load(rig.services(a.link, ContainerServices.WRITER), "nowhere", Rig.SCHEMA, none);
        rig.service.settle();
        assertThat(none.requireFailure().code()).isEqualTo(404);

        RecordedOutcome<Container> lacking = new RecordedOutcome<>();
        ContainerSchema more = ContainerSchema.builder().object("duty", SharedMap.TYPE).build();
        Container.load(rig.services(a.link, ContainerServices.WRITER), rig.documentId, more, lacking);
        rig.service.settle();
        assertThat(lacking.requireFailure().code()).isEqualTo(422);
        assertThat(lacking.requireFailure().message()).contains("duty");

        RecordedOutcome<Container> other = new RecordedOutcome<>();
        ContainerSchema wrong = ContainerSchema.builder().object("gauges", SharedCounter.TYPE).build();
        Container.load(rig.services(a.link, ContainerServices.WRITER), rig.documentId, wrong, other);
        rig.service.settle();
        assertThat(other.requireFailure().message()).contains("types/map").contains("types/counter");
        assertThatThrownBy(() -> a.container.object("gauges", SharedCounter.TYPE))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void loadIsRetriedLimitedTimes() {
        Peer a = rig.create();
        a.set("k", 1);
        rig.service.settle();
        LoopbackLink link = rig.service.link();
        link.cut();
        RecordedOutcome<Container> late = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, late);
        rig.service.settle();
        assertThat(late.isDone()).isFalse();
        link.restore();
        rig.service.advance(5_000);
        assertThat(new Peer(link, late.get()).get("k")).isEqualTo(JsonValue.of(1));

        link.cut();
        RecordedOutcome<Container> never = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, never);
        rig.service.advance(60_000);
        assertThat(never.requireFailure().retryable()).isTrue();
    }

    @Test
    void disconnectDuringLoadEndsInDocumentOrFailure() {
        Peer a = rig.create();
        a.set("k", 1);
        rig.service.settle();
        for (int steps = 0; steps < 12; steps++) {
            LoopbackLink link = rig.service.link();
            RecordedOutcome<Container> box = new RecordedOutcome<>();
            Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA, box);
            for (int i = 0; i < steps; i++) {
                rig.service.step();
            }
            link.cut();
            rig.service.settle();
            link.restore();
            rig.service.advance(30_000);
            Peer b = new Peer(link, box.get());
            assertThat(b.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
            Rig.assertSame(a, b);
            b.container.dispose();
        }
    }

    @Test
    void findsChannelsByPath() {
        Peer a = rig.create();
        assertThat(a.container.path(a.gauges())).isEqualTo("/A/_C");
        assertThat(a.container.channel("/A/_C", SharedMap.TYPE)).isSameAs(a.gauges());
        assertThat(a.container.channel("/rootDOId/_E", SharedCounter.TYPE)).isSameAs(a.sandbags());
    }

    @Test
    void addedChannelReachesExistingAndNewClients() {
        Peer a = rig.create();
        Peer b = rig.join();
        SharedMap added = a.container.create(SharedMap.TYPE);
        String path = a.container.path(added);
        added.set("k", JsonValue.of(1));
        a.gauges().set("link", JsonValue.of(path));
        rig.service.settle();

        SharedMap atB = b.container.channel(path, SharedMap.TYPE);
        assertThat(atB.get("k")).isEqualTo(JsonValue.of(1));
        atB.set("k", JsonValue.of(2));
        rig.service.settle();
        assertThat(added.get("k")).isEqualTo(JsonValue.of(2));
        assertThat(rig.join().container.channel(path, SharedMap.TYPE).snapshot()).isEqualTo(added.snapshot());
        assertThat(b.events(ContainerEvent.ChannelAttached.class)).hasSize(1);
        // One turn produces one message with the channel, its edit and its handle.
        assertThat(rig.operations().get(0).metadata().text()).isEqualTo("{\"groupedOpCount\":3}");
    }

    @Test
    void closedContainerRejectsEdits() {
        Peer a = rig.create();
        a.container.dispose();
        a.container.dispose();
        assertThat(a.container.connectionState()).isEqualTo(ConnectionState.CLOSED);
        assertThat(a.events(ContainerEvent.Closed.class)).hasSize(1);
        assertThatThrownBy(() -> a.set("k", 1)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
        assertThatThrownBy(() -> a.container.connect()).isInstanceOf(IllegalStateException.class);
        rig.service.advance(60_000);
        List<SequencedMessage> log = rig.service.log(rig.documentId);
        assertThat(log.get(log.size() - 1).type()).isIn(MessageType.LEAVE, MessageType.NO_CLIENT);
        assertThat(rig.timers.size()).isZero();
    }

    @Test
    void listenerExceptionsDoNotAffectContainer() {
        Peer a = rig.create();
        Peer b = rig.join();
        RuntimeException mine = new RuntimeException("mine");
        b.gauges().subscribe(event -> {
            throw mine;
        });
        a.set("k", 1);
        a.set("l", 2);
        rig.service.settle();
        assertThat(b.events(ContainerEvent.ListenerFailed.class)).extracting(e -> e.failure()).contains(mine);
        Rig.assertSame(a, b);
    }
}
