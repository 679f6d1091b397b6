package dev.thalweg.container.internal.edits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests a second release of an application, whose schema has objects that documents of the first one lack. */
class InitialObjectsTest {
    private static final String NOTES = "notes/2";
    private static final ContainerSchema SECOND = ContainerSchema.builder().object("gauges", SharedMap.TYPE)
            .object("likes", SharedCounter.TYPE).object(NOTES, SharedString.TYPE).build();

    private Rig rig = new Rig();

    private RecordedOutcome<Container> load(LoopbackLink link, Client client, ContainerSchema schema) {
        RecordedOutcome<Container> outcome = new RecordedOutcome<>();
        Container.load(rig.services(link, client), rig.documentId, schema, outcome);
        return outcome;
    }

    private Failure failure(Client client, ContainerSchema schema) {
        RecordedOutcome<Container> outcome = load(rig.service.link(), client, schema);
        rig.service.settle();
        return outcome.requireFailure();
    }

    private static SharedCounter likes(Container container) {
        return container.object("likes", SharedCounter.TYPE);
    }

    private static SharedString notes(Container container) {
        return container.object(NOTES, SharedString.TYPE);
    }

    private Peer edited() {
        Peer second = rig.load(ContainerServices.WRITER, SECOND);
        likes(second.container).increment(3);
        notes(second.container).insertText(0, "rising");
        rig.service.settle();
        return second;
    }

    @Test
    void concurrentClientsReceiveTheSameObjectsAndLoseNoEdit() {
        int races = 0;
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            rig = new Rig();
            Peer first = rig.create();
            List<LoopbackLink> links = new ArrayList<>();
            List<Container> opened = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                links.add(rig.service.link());
                links.get(i).latency(random.nextInt(40), 20);
                Container.load(rig.services(links.get(i), ContainerServices.WRITER), rig.documentId,
                        SECOND, Outcome.then(new RecordedOutcome<>(), container -> {
                            assertThat(container.dirty()).isFalse();
                            opened.add(container);
                            likes(container).increment(1);
                            notes(container).insertText(0, "x");
                        }));
            }
            rig.service.advance(random.nextInt(400));
            LoopbackLink broken = links.get(random.nextInt(links.size()));
            broken.cut();
            broken.restore();
            rig.service.advance(60_000);
            assertThat(opened).as("seed " + seed).hasSize(3).allSatisfy(container -> {
                assertThat(likes(container).value()).isEqualTo(3);
                assertThat(notes(container).getText()).isEqualTo("xxx");
            });
            races += first.events(ContainerEvent.DataStoreAttached.class).size() > 2 ? 1 : 0;
        }
        assertThat(races).isGreaterThan(10);
    }

    @Test
    void theFirstReleaseKeepsWorkingAndItsSummariesKeepTheObjects() {
        rig.types = ChannelTypes.of(SharedMap.TYPE, SharedCounter.TYPE, SharedString.TYPE);
        Peer first = rig.create();
        Peer second = edited();
        first.set("level", 4);
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId, summary);
        rig.service.advance(5_000);
        assertThat(summary.get().sequenceNumber()).isPositive();
        assertThat(second.get("level")).isEqualTo(JsonValue.of(4));
        assertThat(first.events(ContainerEvent.OperationUnreadable.class)).isEmpty();

        int operations = rig.operations().size();
        assertThat(notes(rig.load(ContainerServices.READER, SECOND).container).getText()).isEqualTo("rising");
        assertThat(likes(rig.load(ContainerServices.WRITER, SECOND).container).value()).isEqualTo(3);
        assertThat(rig.operations()).hasSize(operations);
    }

    @Test
    void explainsWhyAnObjectIsNotAdded() {
        rig.create();
        assertThat(failure(ContainerServices.WRITER, ContainerSchema.builder().object("likes", SharedCounter.TYPE)
                .build())).isEqualTo(Failure.permanent(422,
                        "document " + rig.documentId + ": there is no initial object likes; it has gauges, sandbags"));
        assertThat(failure(ContainerServices.WRITER, ContainerSchema.builder().object("likes", SharedCounter.TYPE)
                .object("gauges", SharedCounter.TYPE).build()).message()).contains("gauges is of type");
        assertThat(rig.operations()).isEmpty();
    }

    @Test
    void aClientWithoutAConnectionAddsTheObjectsLater() {
        rig.create();
        LoopbackLink link = rig.service.link();
        for (int i = 0; i < rig.options.loadAttempts(); i++) {
            link.failNextConnect(Failure.temporary(0, "no route"));
        }
        List<Container> opened = new ArrayList<>();
        List<Boolean> couldEdit = new ArrayList<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, SECOND,
                Outcome.then(new RecordedOutcome<>(), container -> {
                    opened.add(container);
                    couldEdit.add(container.canEdit("likes"));
                }));
        rig.service.advance(120_000);
        assertThat(couldEdit).containsExactly(false);
        assertThat(opened).singleElement().satisfies(container -> likes(container).increment(2));
        rig.service.settle();
        assertThat(likes(rig.load(ContainerServices.READER, SECOND).container).value()).isEqualTo(2);
    }

    @Test
    void ofTwoTypesForOneKeyTheFirstWins() {
        rig.create();
        RecordedOutcome<Container> counter = load(rig.service.link(), ContainerServices.WRITER, SECOND);
        RecordedOutcome<Container> map = load(rig.service.link(), ContainerServices.WRITER,
                ContainerSchema.builder().object("gauges", SharedMap.TYPE).object("likes", SharedMap.TYPE).build());
        rig.service.settle();
        assertThat(likes(counter.get()).value()).isZero();
        assertThat(map.requireFailure().message()).contains("likes is of type");
    }

    @Test
    void objectsAreAddedAgainAfterAnOlderBackupWasRestored() {
        rig.create().container.dispose();
        LoopbackBackup backup = rig.backup();
        Peer second = edited();
        List<Replacement> replacements = new ArrayList<>();
        second.container.replaceWhenOutdated(replacements::add);
        second.link.cut();
        likes(second.container).increment(1);
        rig.restore(backup);
        second.link.restore();
        rig.service.advance(120_000);
        assertThat(replacements).singleElement().satisfies(next -> {
            assertThat(likes(next.container()).value()).isZero();
            assertThat(next.unsent()).extracting(UnsentEdit::path).containsExactly("/",
                    second.container.path(likes(second.container)));
        });
    }
}
