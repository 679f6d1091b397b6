package dev.thalweg.sync;

import static dev.thalweg.sync.SimulatedDevice.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextOperation;
import dev.thalweg.eventgraph.TextRun;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.sync.SimulatedDevice.Tab;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Texts in the store of a device, with a hub in simulated time. */
class StoredTextTest {
    private final SimulatedService service = new SimulatedService();
    private final SimulatedDevice device = new SimulatedDevice(service, 1);
    private int visitors;

    private Tab settled(Tab tab) {
        service.pass(3_000);
        return tab;
    }

    private Tab online() {
        return settled(device.open(true));
    }

    private Tab offline() {
        return settled(device.open(false));
    }

    /* Appends each line as a record of its own, and closes the text. */
    private void write(Tab tab, String... lines) {
        for (String line : lines) {
            tab.append(line);
            service.pass(100);
        }
        settled(tab).close();
        settled(tab);
    }

    private String atService() {
        Tab visitor = settled(new SimulatedDevice(service, 100 + visitors++).open(true));
        visitor.close();
        return visitor.text.text();
    }

    private static int code(Tab tab) {
        return Objects.requireNonNull(tab.closedBy).code();
    }

    private RecordedOutcome<Boolean> requireSent() {
        RecordedOutcome<Boolean> outcome = new RecordedOutcome<>();
        new DeviceStore(device.disk, "the disk", device, List.of()).requireSent(outcome);
        return outcome;
    }

    private static TextDocument earlier(Journal disk, String replica, String... lines) {
        TextDocument text = new TextDocument(replica);
        for (String line : lines) {
            int before = text.graph().size();
            text.insert(text.length(), line);
            disk.append("text/minutes/" + replica, Journal.ANY, List.of(text.encodeFrom(before)), Outcome.ignored());
        }
        return text;
    }

    @Test
    void copiesOfAStoreMergeTheirEdits() {
        write(online(), "List\n");
        SimulatedDevice laptop = new SimulatedDevice(service, 2);
        laptop.disk = SimulatedDevice.copy(device.disk);
        write(offline(), "tea\n");
        write(settled(laptop.open(false)), "jam\n");
        Tab first = online();
        Tab second = settled(laptop.open(true));
        assertThat(first.text.text()).contains("tea\n", "jam\n").isEqualTo(second.text.text());
    }

    @Test
    void anOpeningWithoutEditsLeavesNoTrace() {
        write(online());
        assertThat(SimulatedDevice.streams(device.disk)).isEmpty();
        write(online(), "one");
        long before = device.written;
        write(online());
        assertThat(device.written).isEqualTo(before);
        assertThat(offline().text.versionVector()).hasSize(1);
    }

    @Test
    void aKeystrokeTakesAsManyBytesAfterManyOpenings() throws ProtocolException {
        double first = bytesPerKeystroke(offline());
        Tab tab = offline();
        TextDocument history = tab.replica.document();
        for (int i = 0; i < 10_000; i++) {
            // What an opening with one edit leaves in the document.
            history.merge(List.of(new TextRun(
                    new EventId(device.uuid().substring(16), 0), history.version(),
                    List.of(new TextOperation.Insert(0, "x")))));
        }
        // Compacts the log.
        bytesPerKeystroke(tab);
        assertThat(bytesPerKeystroke(offline())).isLessThan(1.1 * first);
    }

    private double bytesPerKeystroke(Tab tab) {
        long before = device.written;
        for (int i = 0; i < 600; i++) {
            tab.append("x");
            service.pass(50);
        }
        write(tab);
        return (device.written - before) / 600.0;
    }

    @Test
    void anotherTabSendsTheEditsOfAClosedOne() {
        Tab first = offline();
        write(offline(), "Written offline.");
        assertThat(first.text.text()).isEqualTo("Written offline.");
        assertThat(first.stored.isDirty()).isTrue();
        first.session.start();
        assertThat(settled(first).stored.isDirty()).isFalse();
        assertThat(atService()).isEqualTo("Written offline.");
    }

    @Test
    void tabsCompactTheirCommonLog() {
        List<Tab> tabs = List.of(offline(), offline(), offline());
        for (int i = 0; i < 400; i++) {
            tabs.get(i % 3).append("x");
            tabs.get(i * i % 3).append("y");
            service.pass(20);
        }
        tabs.forEach(this::write);
        assertThat(offline().text.length()).isEqualTo(800);
        assertThat(SimulatedDevice.records(device.disk, "stored/log/text/acme/minutes")).hasSizeLessThan(300);
    }

    @Test
    void aClearedStoreGetsTheWholeTextAgain() {
        Tab tab = offline();
        tab.append("one ");
        settled(tab);
        device.disk = new MemoryJournal();
        write(tab, "two");
        assertThat(offline().text.text()).isEqualTo("one two");
    }

    @Test
    void tenantsHaveTextsOfTheirOwn() {
        write(offline(), "Acme's bid");
        assertThat(settled(device.open(ADDRESS, "globex", false, true)).text.text()).isEmpty();
        assertThat(atService()).isEmpty();
    }

    @Test
    void aTextIsSentOnlyToItsOwnServiceUnlessItIsAdopted() {
        write(online(), "one ");
        service.restart();
        write(settled(device.open("http://moved", "acme", false, true)));
        assertThat(atService()).as("same id").isEqualTo("one ");
        service.restart();
        service.id = "second";
        write(settled(device.open("http://moved", "acme", false, true)));
        assertThat(atService()).as("same address").isEqualTo("one ");

        service.restart();
        service.id = "third";
        write(settled(new SimulatedDevice(service, 2).open(true)), "theirs ");
        Tab refused = online();
        assertThat(code(refused)).isEqualTo(412);
        assertThat(refused.text.text()).isEqualTo("one ");
        assertThat(atService()).isEqualTo("theirs ");
        write(refused);
        write(settled(device.open(ADDRESS, "acme", true, true)));
        assertThat(atService()).contains("one ", "theirs ");
        assertThat(online().closedBy).isNull();
    }

    @Test
    void aTabDoesNotSendWhatAnotherHasStoredForAnotherService() {
        Tab test = online();
        test.session.stop();
        service.restart();
        service.id = "production";
        write(settled(device.open("http://production", "acme", false, true)), "secret");
        assertThat(code(test)).isEqualTo(412);
        assertThat(test.text.text()).isEmpty();
    }

    @Test
    void anEarlierStoreBelongsToTheFirstTenantThatSynchronizes() {
        earlier(device.disk, "0000-a", "one ", "two ");
        earlier(device.disk, "0001-b", "tab ");
        assertThat(requireSent().requireFailure().code()).isEqualTo(409);
        Tab late = settled(device.open(ADDRESS, "globex", false, false));
        assertThat(late.text.text()).contains("one two ", "tab ");
        write(online());
        assertThat(atService()).isEqualTo(late.text.text());
        assertThat(SimulatedDevice.streams(device.disk)).noneMatch(stream -> stream.startsWith("text/"));
        assertThat(offline().text.text()).isEqualTo(late.text.text());

        service.restart();
        late.session.start();
        assertThat(code(settled(late))).isEqualTo(412);
        earlier(device.disk, "0002-c", "left over");
        Tab other = settled(device.open(ADDRESS, "globex", false, true));
        assertThat(other.reports).singleElement().asString().contains("belongs to the tenant acme");
        assertThat(atService()).isEmpty();
        write(settled(device.open(ADDRESS, "globex", true, true)));
        assertThat(atService()).isEqualTo("left over");
    }

    @Test
    void aStoreWithReusedIdsOffersItsTextAndWorksAgain() {
        SimulatedDevice desktop = new SimulatedDevice(service, 2);
        earlier(desktop.disk, "0000-a", "List\n", "tea\n");
        earlier(device.disk, "0000-a", "List\n", "jam\n");
        write(settled(desktop.open(true)));
        Tab stuck = online();
        assertThat(code(stuck)).isEqualTo(409);
        assertThat(stuck.text.text()).isEqualTo("List\njam\n");

        Tab next = online();
        assertThat(next.text.text()).isEqualTo("List\ntea\n");
        assertThat(next.stored.unsentTexts()).containsExactly("List\njam\n");
        write(next, "jam\n");
        assertThat(atService()).isEqualTo("List\ntea\njam\n");
        assertThat(requireSent().requireFailure().message()).contains("minutes");
        Tab last = online();
        last.stored.discardUnsentTexts(Outcome.ignored());
        write(last);
        assertThat(requireSent().get()).isTrue();
        assertThat(online().stored.unsentTexts()).isEmpty();
    }

    @Test
    void aDeletedTextIsNotUploadedAgain() {
        write(online(), "To be erased.");
        service.hub.delete(Outcome.ignored());
        Tab told = online();
        assertThat(code(told)).isEqualTo(410);
        assertThat(told.text.text()).isEqualTo("To be erased.");
        Tab successor = online();
        assertThat(successor.stored.unsentTexts()).isEmpty();
        write(successor, "New.");
        assertThat(atService()).isEqualTo("New.");
    }

    @Test
    void unsentEditsOfADeletedTextAreKept() {
        write(online(), "Old. ");
        Tab sleeping = offline();
        write(offline(), "Unsent.");
        service.hub.delete(Outcome.ignored());
        assertThat(code(online())).isEqualTo(410);
        assertThat(code(sleeping)).isEqualTo(410);
        Tab successor = online();
        assertThat(successor.text.text()).isEmpty();
        assertThat(successor.stored.unsentTexts()).containsExactly("Old. Unsent.");
    }

    @Test
    void editsWaitInTheStoreUntilTheServiceSuppliesADamagedRecord() {
        write(online(), "one ", "two ", "three ");
        write(offline(), "offline");
        device.disk = SimulatedDevice.copy(device.disk, (stream, version) -> version == 2);
        Tab damaged = offline();
        assertThat(damaged.reports).containsExactly("the disk: record 2 of stored/log/text/acme/minutes is damaged");
        write(damaged);
        assertThat(requireSent().failure()).isNotNull();
        Tab later = online();
        assertThat(later.reports).isEmpty();
        assertThat(atService()).isEqualTo("one two three offline");
    }

    @Test
    void editsThatDependOnALostOneAreOffered() {
        write(offline(), "one ", "two ", "three");
        device.disk = SimulatedDevice.copy(device.disk, (stream, version) -> version == 2);
        Tab tab = online();
        assertThat(atService()).isEqualTo("one ");
        assertThat(tab.stored.unsentTexts()).containsExactly("three");
        assertThat(tab.reports).hasSize(2);
        tab.stored.discardUnsentTexts(Outcome.ignored());
        write(tab);
        assertThat(online().stored.unsentTexts()).isEmpty();
    }

    @Test
    void aFullStoreDoesNotStopSending() {
        Tab tab = online();
        device.full = true;
        tab.append("Decided.");
        RecordedOutcome<SyncClient.SyncReport> synced = tab.whenSynced();
        RecordedOutcome<Boolean> stored = new RecordedOutcome<>();
        tab.stored.whenStored(stored);
        assertThat(atService()).isEqualTo("Decided.");
        assertThat(synced.get()).isNotNull();
        assertThat(stored.requireFailure().message()).contains("the disk", "no space");
        assertThat(tab.stored.loss()).isNull();

        tab.session.stop();
        tab.append(" Offline.");
        assertThat(settled(tab).stored.loss()).extracting(Failure::message).asString().contains("no space");
        assertThat(tab.reports).hasSize(1);
        device.full = false;
        settled(tab).kill();
        assertThat(offline().text.text()).isEqualTo("Decided. Offline.");
    }

    @Test
    void theStoreKnowsWhetherEditsAreUnsent() {
        write(offline(), "one");
        assertThat(requireSent().requireFailure().code()).isEqualTo(409);
        Tab tab = offline();
        assertThat(tab.stored.isDirty()).isTrue();
        tab.session.start();
        settled(tab).kill();
        assertThat(offline().stored.isDirty()).isFalse();
        assertThat(requireSent().get()).isTrue();
    }

    @Test
    void theLastEditsOfAPageAreRecovered() {
        Tab page = offline();
        page.append("one ");
        assertThat(settled(page).stored.unstored()).isNull();
        page.append("two");
        byte[] last = Objects.requireNonNull(page.stored.unstored());
        page.kill();
        Tab next = offline();
        assertThat(next.text.text()).isEqualTo("one ");
        next.stored.recover(last);
        write(next);
        assertThat(offline().text.text()).isEqualTo("one two");
    }

    @Test
    void mergingAFileKeepsItsWaitingEvents() throws ProtocolException {
        TextDocument author = new TextDocument("author");
        author.insert(0, "one ");
        byte[] first = author.encode();
        author.insert(4, "two");
        TextDocument waiting = new TextDocument("waiting");
        waiting.merge(author.encodeFrom(4));
        TextDocument late = new TextDocument("late");
        late.merge(waiting.encode());
        assertThat(late.waitingText()).isEqualTo("two");
        late.merge(first);
        TextDocument early = TextDocument.load("early", first);
        early.merge(waiting.encode());
        assertThat(List.of(late.text(), early.text())).containsOnly("one two");
    }
}
