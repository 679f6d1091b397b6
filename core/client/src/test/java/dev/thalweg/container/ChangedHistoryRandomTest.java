package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.protocol.Client;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Random edits over unreliable links, while the service is restored and the document is deleted and created again.
 * Replicas that are synchronized must be equal, each edit must arrive or be reported, and none may reach a successor.
 */
class ChangedHistoryRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 100);
    private static final int STEPS = 150;

    @Test
    void replicasAreEqualAndEditsArriveOrAreReported() {
        Set<Replacement.Cause> causes = new HashSet<>();
        for (int seed = 0; seed < CASES; seed++) {
            try {
                new Run(seed, causes).go();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(causes).contains(Replacement.Cause.RESTORED, Replacement.Cause.RECREATED);
    }

    private static final class Run {
        private final Rig rig = new Rig();
        private final LoopbackIds chance;
        private final Set<Replacement.Cause> causes;
        private final List<Device> devices = new ArrayList<>();
        private final List<LoopbackBackup> backups = new ArrayList<>();
        /* Each edit sets a key of its own. This is the metadata of the document in which it was made. */
        private final Map<String, DocumentMetadata> origins = new HashMap<>();
        /* The messages that the service had stored when it was restored. */
        private final StringBuilder onceStored = new StringBuilder();

        Run(int seed, Set<Replacement.Cause> causes) {
            this.causes = causes;
            chance = new LoopbackIds(seed);
            rig.options = ContainerOptions.DEFAULT.withBackoff(50, 2_000).withNoop(500, 5);
        }

        void go() {
            rig.beforeRestore = () -> rig.operations().forEach(operation -> onceStored.append(operation.contents()));
            devices.add(new Device(rig.create()));
            for (Client client : List.of(ContainerServices.WRITER, ContainerServices.WRITER,
                    ContainerServices.READER)) {
                devices.add(new Device(rig.join(client)));
            }
            backups.add(rig.backup());
            for (int i = 0; i < STEPS; i++) {
                act(devices.get(chance.below(devices.size())));
                compareSynchronized();
            }
            for (Device device : devices) {
                device.peer.link.resume();
                device.peer.link.restore();
                device.peer.container.connect();
            }
            rig.service.advance(120_000);
            Peer fresh = rig.join();
            for (Device device : devices) {
                assertThat(device.peer.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
                Rig.assertSame(fresh, device.peer);
                assertThat(fresh.gauges().keys()).containsAll(device.expected);
            }
        }

        private void act(Device device) {
            Peer peer = device.peer;
            switch (chance.below(24)) {
                case 0, 1, 2, 3, 4 -> device.edit();
                case 5, 6, 7, 8 -> {
                    for (int steps = chance.below(12); steps > 0; steps--) {
                        rig.service.stepAny();
                    }
                }
                case 9, 10, 11 -> rig.service.advance(chance.below(1_500));
                case 12 -> peer.link.cut();
                case 13 -> peer.link.pauseDown(true);
                case 14, 15, 16 -> {
                    peer.link.resume();
                    peer.link.restore();
                    peer.container.connect();
                }
                case 17 -> peer.container.disconnect();
                case 18 -> Container.summarize(rig.services(rig.service.link(), ContainerServices.WRITER),
                        rig.documentId, new RecordedOutcome<>());
                case 19, 20 -> backups.add(rig.backup());
                case 21 -> rig.restore(backups.get(Math.max(0, backups.size() - 1 - chance.below(3))));
                case 22 -> {
                    if (chance.below(3) == 0) {
                        rig.recreate();
                    }
                }
                default -> peer.link.duplicate();
            }
        }

        private void compareSynchronized() {
            List<Peer> synced = new ArrayList<>();
            for (Device device : devices) {
                Container container = device.peer.container;
                assertThat(container.disposed()).as("%s", device.peer.events(ContainerEvent.Closed.class)).isFalse();
                for (String key : device.peer.gauges().keys()) {
                    assertThat(ContainerRuntime.of(container).parts.metadata
                            .sameDocument(origins.getOrDefault(key, new DocumentMetadata())
                                    .value()))
                            .as("%s belongs to this document", key).isTrue();
                }
                if (container.connectionState() == ConnectionState.CONNECTED && !container.dirty()
                        && container.sequenceNumber() == rig.service.sequenceNumber(rig.documentId)
                        && device.peer.link.queued() == 0) {
                    synced.add(device.peer);
                }
            }
            Rig.assertSame(synced.toArray(Peer[]::new));
        }

        private final class Device {
            /* The keys that this device has set, except for those that were reported as lost. */
            final Set<String> expected = new HashSet<>();
            Peer peer;

            Device(Peer first) {
                peer = first;
                observe();
            }

            void edit() {
                if (!peer.container.readOnly()) {
                    String key = "<" + origins.size() + ">";
                    origins.put(key, ContainerRuntime.of(peer.container).parts.metadata);
                    expected.add(key);
                    peer.set(key, 1);
                    peer.sandbags().increment(1);
                }
            }

            private void observe() {
                peer.container.replaceWhenOutdated(this::replaced);
            }

            private void replaced(Replacement replacement) {
                causes.add(replacement.cause());
                Peer next = new Peer(peer.link, replacement.container());
                String reported = replacement.unsent().toString();
                boolean historyLost = replacement.unsent().stream().anyMatch(edit -> edit.path().equals("/"));
                // An acknowledged edit is reported with the lost history, and can be read in the previous container.
                expected.removeIf(key -> next.get(key) == null && (reported.contains(key)
                        || historyLost && peer.get(key) != null && onceStored.indexOf(key) >= 0));
                peer = next;
                observe();
            }
        }
    }
}
