package dev.thalweg.container.internal.edits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Device;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the ids of new data structures, which count up. */
class ChannelIdsTest {
    private static final int PREFIX = 32;

    private final Rig rig = new Rig();
    private final List<String> ids = new ArrayList<>();

    private String create(Container container) {
        ids.add(container.create(SharedMap.TYPE).id());
        return ids.getLast();
    }

    private void createThree(Container container) {
        for (int i = 0; i < 3; i++) {
            create(container);
        }
        container.flush();
    }

    private static DataStore root(Container container) {
        return ContainerRuntime.of(container).stores.all().values().iterator().next();
    }

    private static String successor(String id) {
        UUID uuid = UUID.fromString(id);
        return new UUID(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits() + 1).toString();
    }

    /* Each series has its own prefix, so no length of the series could make two of them meet. */
    private void assertSeries(int count, Container reader) {
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(ids.stream().map(id -> id.substring(0, PREFIX)).distinct()).hasSize(count);
        assertThat(root(reader).channels().keySet()).containsAll(ids);
        assertThat(reader.quarantined()).isEmpty();
    }

    @Test
    void idsCountUpAcrossBatches() {
        Peer ada = rig.create();
        String first = create(ada.container);
        rig.service.settle();

        assertThat(create(ada.container)).isEqualTo(successor(first));
    }

    @Test
    void aNewSeriesBeginsWhenTheDigitsAreUsedUp() {
        ChannelIds generator = new ChannelIds(rig.ids);
        DataStore store = root(rig.detached().container);
        Set<String> all = new HashSet<>();
        for (int i = 0; i < 70_000; i++) {
            String id = generator.next(store);
            UUID uuid = UUID.fromString(id);
            assertThat(all.add(id) && uuid.version() == 4 && uuid.variant() == 2 && uuid.toString().equals(id))
                    .as(id).isTrue();
        }

        assertThat(all.stream().map(id -> id.substring(0, PREFIX)).distinct()).hasSizeBetween(2, 3);
    }

    @Test
    void clientsReloadsAndDraftsHaveTheirOwnSeries() {
        Peer ada = rig.detached();
        createThree(ada.container);
        rig.attach(ada);
        RecordedOutcome<OpenDraft> draft = new RecordedOutcome<>();
        new DocumentVersions(rig.services(rig.link(), ContainerServices.WRITER), rig.documentId).draft(Rig.SCHEMA,
                draft);
        Peer ben = rig.join();

        List.of(ada.container, ben.container, draft.get().container()).forEach(this::createThree);
        draft.get().merge(false, new RecordedOutcome<>());
        rig.service.advance(60_000);
        ada.container.dispose();
        createThree(rig.join().container);
        rig.service.settle();

        assertSeries(4, ben.container);
    }

    @Test
    void aProgramDoesNotContinueTheSeriesOfStoredEdits() {
        Device device = new Device(rig, Rig.SCHEMA);
        Device.Program first = device.open(true);
        first.container().disconnect();
        createThree(first.container());
        first.store();
        first.kill();
        Device.Program second = device.open(false);
        createThree(second.container());
        second.store();
        second.kill();

        createThree(device.open(true).container());
        rig.service.advance(60_000);

        assertSeries(3, rig.join().container);
    }

    @Test
    void anIdThatAnotherClientHasTakenIsSkipped() {
        Peer ada = rig.create();
        String taken = successor(create(ada.container));
        ContainerRuntime.of(ada.container).stores.create(root(ada.container), taken, SharedMap.TYPE, 0);

        assertThat(create(ada.container)).doesNotStartWith(taken.substring(0, PREFIX));
    }

    @Test
    void aStructureIsRejectedIfAnotherClientTakesItsIdAtTheSameMoment() {
        Peer ada = rig.checked().create();
        Peer ben = rig.join();
        String first = create(ada.container);
        rig.service.settle();
        ContainerRuntime.of(ben.container).stores.channelIds.last = first;

        SharedMap his = ben.container.create(SharedMap.TYPE);
        his.set("author", JsonValue.of("Ben"));
        ben.container.flush();
        SharedCounter hers = ada.container.create(SharedCounter.TYPE);
        ada.container.flush();
        hers.increment(1);
        ada.gauges().set("notes", ada.container.handle(hers).toJson());
        rig.service.advance(60_000);

        assertThat(hers.id()).isEqualTo(his.id());
        assertThat(ada.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(3));
        assertThat(ada.events(ContainerEvent.OperationUnreadable.class)).isEmpty();
        for (Peer peer : List.of(ada, ben, rig.join())) {
            assertThat(peer.get("notes")).isNull();
            assertThat(root(peer.container).channel(his.id()).object().snapshot()).isEqualTo(his.snapshot());
        }
        assertThat(his.get("author")).isEqualTo(JsonValue.of("Ben"));
    }

    @Test
    void othersCannotPredictTheIdsOfAnOfflineClient() {
        Peer ada = rig.create();
        createThree(ada.container);
        rig.service.settle();

        ada.container.disconnect();
        createThree(ada.container);
        ada.container.connect();
        rig.service.settle();

        assertSeries(2, rig.join().container);
    }
}
