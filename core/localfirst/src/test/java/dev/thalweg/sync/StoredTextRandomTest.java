package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.LogRecord;
import dev.thalweg.sync.SimulatedDevice.Tab;
import dev.thalweg.sync.internal.SyncJournal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Mixes edits in several tabs of several devices with everything that can happen to the service and to stores. Each edit
 * inserts a word of its own, by which it is traced.
 */
@Tag("slow")
class StoredTextRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 2_000) / 10;
    private static final int FIRST_SEED = Integer.getInteger("thalweg.fuzz.seed", 0);
    private static final int STEPS = 80;
    private static final Pattern WORD = Pattern.compile("<\\d+>");

    @Test
    void syncedReplicasAreEqualAndEditsArriveOrAreReported() {
        int offered = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + CASES; seed++) {
            Run run = new Run(seed);
            try {
                run.play();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + " after " + run.steps, e);
            }
            offered += run.reported.size();
        }
        assertThat(offered).as("edits that were reported instead of sent").isPositive();
    }

    private static Set<String> words(String text) {
        return new TreeSet<>(WORD.matcher(text).results().map(MatchResult::group).toList());
    }

    private static final class Run {
        private final Random random;
        private final SimulatedService service = new SimulatedService();
        private final List<SimulatedDevice> devices = new ArrayList<>();
        private final List<Tab> tabs = new ArrayList<>();
        private final List<Journal> backups = new ArrayList<>(List.of(new MemoryJournal()));
        private final List<Journal> copies = new ArrayList<>(List.of(new MemoryJournal()));
        private final List<String> steps = new ArrayList<>();
        /* The edits that have existed on a device after every event that destroys data. */
        private final Set<String> existing = new TreeSet<>();
        private final Set<String> reported = new HashSet<>();
        private final Set<String> arrived = new HashSet<>();
        /* The edits of deleted documents, unless the service was restored since. */
        private final Set<String> deleted = new HashSet<>();
        private int edits;

        Run(int seed) {
            random = new Random(seed);
            for (int i = 0; i < 3; i++) {
                devices.add(new SimulatedDevice(service, random.nextLong()));
            }
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        void play() {
            for (int i = 0; i < STEPS; i++) {
                step(any(devices));
                service.pass(any(List.of(0, 2, 10, 40, 200, 1_500)));
            }
            for (SimulatedDevice device : devices) {
                device.full = false;
                device.tabs.stream().filter(Run::isOpen).toList().forEach(tab -> tab.session.start());
            }
            // The first opening may find that the text was deleted, and the others get what the last device has sent.
            for (int i = 0; i < 2; i++) {
                service.pass(60_000);
                devices.forEach(device -> tabs.add(device.open(true)));
            }
            service.pass(60_000);
            assertThat(compare()).isGreaterThanOrEqualTo(devices.size());
            String text = atService();
            assertThat(words(text)).noneMatch(deleted::contains);
            for (Tab tab : tabs) {
                if (tab.started) {
                    tab.stored.unsentTexts().forEach(unsent -> reported.addAll(words(unsent)));
                }
            }
            existing.removeAll(words(text));
            existing.removeAll(reported);
            // An application that learns of a deletion is not offered the edits that the service had.
            for (Tab tab : tabs) {
                if (tab.closedBy != null && tab.closedBy.code() == SyncSession.DELETED) {
                    words(tab.text.text()).stream().filter(arrived::contains).forEach(existing::remove);
                }
            }
            assertThat(existing).as("edits that neither arrived nor were reported").isEmpty();
        }

        private static boolean isOpen(Tab tab) {
            return tab.started && tab.session.state() != SyncSession.State.CLOSED;
        }

        private void step(SimulatedDevice device) {
            List<Tab> open = device.tabs.stream().filter(Run::isOpen).toList();
            int choice = random.nextInt(100);
            steps.add(devices.indexOf(device) + ":" + choice);
            if (choice < 24) {
                disturb(device, choice / 2);
            } else if (open.isEmpty() || (choice < 30 && open.size() < 3)) {
                tabs.add(device.open(random.nextInt(3) > 0));
            } else if (choice < 36) {
                close(device, any(open));
            } else if (choice < 42) {
                any(open).session.stop();
            } else if (choice < 48) {
                any(open).session.start();
            } else if (choice < 52) {
                compare();
            } else {
                Tab tab = any(open);
                String text = tab.text.text();
                String word = "<" + edits++ + ">";
                tab.insert(text.lastIndexOf('>', random.nextInt(text.length() + 1)) + 1, word);
                existing.add(word);
            }
        }

        private void close(SimulatedDevice device, Tab tab) {
            tab.close();
            while (device.tabs.contains(tab)) {
                service.pass(1);
            }
            if (tab.stored.loss() != null) {
                reported.addAll(words(tab.text.text()));
            }
            if (device.full) {
                // The service may have had the only copy of sent edits.
                forgetDestroyed();
            }
        }

        private void disturb(SimulatedDevice device, int event) {
            switch (event) {
                case 0, 1 -> backups.add(SimulatedDevice.copy(service.journal));
                case 2 -> {
                    arrived.addAll(words(atService()));
                    deleted.clear();
                    service.restart(SimulatedDevice.copy(any(backups)));
                }
                case 3 -> {
                    Set<String> words = words(atService());
                    arrived.addAll(words);
                    deleted.addAll(words);
                    service.hub.delete(Outcome.ignored());
                }
                case 4, 5 -> copies.add(SimulatedDevice.copy(device.disk));
                case 6 -> replaceDisk(device, SimulatedDevice.copy(any(copies)));
                case 7 -> device.disk = new MemoryJournal();
                case 8 -> replaceDisk(device, SimulatedDevice.copy(device.disk,
                        (stream, version) -> stream.startsWith(DeviceStore.LOG) && random.nextInt(6) == 0));
                case 9 -> replaceDisk(device, device.disk);
                default -> device.full = random.nextInt(3) == 0;
            }
            if (event >= 6 && event <= 9) {
                forgetDestroyed();
            }
        }

        private static void replaceDisk(SimulatedDevice device, Journal disk) {
            List.copyOf(device.tabs).forEach(Tab::kill);
            device.disk = disk;
        }

        /* Reads the stores without the code under test. */
        private void forgetDestroyed() {
            StringBuilder found = new StringBuilder();
            for (SimulatedDevice device : devices) {
                device.tabs.stream().filter(Run::isOpen).forEach(tab -> found.append(tab.text.text()));
                TextDocument stored = new TextDocument("reader");
                for (byte[] record : SimulatedDevice.records(device.disk, DeviceStore.LOG + "text/acme/minutes")) {
                    try {
                        stored.merge(new LogRecord(record).contents);
                    } catch (ProtocolException e) {
                        // It is damaged, or has no events.
                    }
                }
                found.append(stored.text()).append(stored.waitingText());
                SimulatedDevice.records(device.disk, DeviceStore.UNSENT + "text/acme/minutes")
                        .forEach(text -> found.append(new String(text, StandardCharsets.UTF_8)));
            }
            existing.retainAll(words(found.toString()));
        }

        private String atService() {
            RecordedOutcome<SyncJournal> read = new RecordedOutcome<>();
            SyncJournal.open(service.journal, "t/d", "reader", SyncLimits.DEFAULT, read);
            try {
                return ((TextDocument) read.get().declare(DocumentKind.TEXT)).text();
            } catch (ProtocolException e) {
                throw new AssertionError(e);
            }
        }

        /* Compares the replicas that report that they are synchronized, and returns their number. */
        private int compare() {
            List<Tab> open = devices.stream().flatMap(device -> device.tabs.stream()).filter(Run::isOpen).toList();
            open.forEach(Tab::whenSynced);
            service.pass(40_000);
            List<RecordedOutcome<SyncClient.SyncReport>> results = open.stream().map(Tab::whenSynced).toList();
            service.pass(1_000);
            String text = atService();
            int synced = 0;
            for (int i = 0; i < open.size(); i++) {
                if (results.get(i).value() != null) {
                    assertThat(open.get(i).text.text()).isEqualTo(text);
                    assertThat(open.get(i).stored.isDirty()).isFalse();
                    synced++;
                }
            }
            return synced;
        }
    }
}
