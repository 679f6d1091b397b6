package dev.thalweg.web.rig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.testkit.cli.PageTraces;
import dev.thalweg.web.link.ConditionedService;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkObserver;
import dev.thalweg.web.sheet.Action;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import dev.thalweg.web.sheet.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the whole demo without a browser: the same containers, sequencer and links, with a clock that the test
 * controls.
 */
class DemoModelTest {
    private static final int LATENCY = 300;
    private static final String ADDRESS = "http://localhost";

    private final LoopbackTimers clock = new LoopbackTimers();
    private final LoopbackIds ids = new LoopbackIds(11);
    private final List<String> travelled = new ArrayList<>();
    private final List<LoopbackLink> ways = new ArrayList<>();
    private final LoopbackService service = LoopbackService.automatic(clock, ids, LoopbackOptions.DEFAULT);
    private final DemoModel model = model("");

    static Stream<Panel<?>> panels() {
        return Panels.all().stream();
    }

    @Test
    void startsWithTheInitialContent() {
        settle();
        assertThat(values(0, "map")).containsExactly("mill-race=24", "kettle-run=61", "low-ford=42");
        assertThat(values(1, "counter")).containsExactly("sandbags-placed=120");
        assertThat(values(0, "pn-counter")).containsExactly("earthwork-balance=44");
        assertThat(values(1, "or-map")).containsExactly("spoil-north=18", "borrow-pit-7=-6", "wash-fill=12");
        assertThat(values(0, "claims")).containsExactly("north-levee=free", "spillway-gate=free", "pump-house=Survey");
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    @ParameterizedTest
    @MethodSource("panels")
    void clientsAreReloadedWhileTheirLinksAreCut(Panel<?> panel) {
        settle();
        model.pick(panel);
        model.replicas().forEach(model::toggleLink);
        model.race();
        clock.advance(1_000);
        for (Replica replica : model.replicas()) {
            var before = replica.container();
            int pending = replica.pending();
            var state = replica.boundPanel(panel).snapshot();
            model.reload(replica);
            clock.advance(1);
            assertThat(replica.container()).isNotNull().isNotSameAs(before);
            assertThat(replica.container().pendingCount()).isPositive().isEqualTo(pending);
            assertThat(replica.pending()).isEqualTo(panel.makesRequests() ? 0 : pending);
            assertThat(replica.boundPanel(panel).snapshot()).isEqualTo(state);
        }
        assertRequestsAreMarked(panel);
        model.replicas().forEach(model::toggleLink);
        settle();
        assertRequestsAreMarked(panel);
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    private void assertRequestsAreMarked(Panel<?> panel) {
        for (Replica replica : model.replicas()) {
            assertThat(replica.boundPanel(panel).rows()).filteredOn(row -> row.note().equals(BoundPanel.NOT_SENT))
                    .hasSize(panel.makesRequests() ? 1 : 0);
        }
    }

    @ParameterizedTest
    @MethodSource("panels")
    void clientsConvergeAfterARace(Panel<?> panel) {
        settle();
        model.pick(panel);
        model.race();
        assertThat(model.replicas()).allMatch(replica -> replica.pending() == 1);
        assertThat(model.replicas())
                .allMatch(replica -> replica.boundPanel(panel).rows().stream().anyMatch(Row::pending));
        clock.advance(1);
        assertThat(model.status()).isEqualTo(
                panel.returnsSecondEdit() ? new DemoStatus.LinkCut(List.of("B"), 1) : new DemoStatus.Revising(2, 2));
        settle();
        assertThat(model.status()).isEqualTo(
                panel.returnsSecondEdit() ? new DemoStatus.WithReturnedWork(List.of("B")) : new DemoStatus.Converged());
        assertThat(values(0, panel.id())).isEqualTo(values(1, panel.id()));
        // Both clients also send an accept message for a pact. A late edit is never sent.
        assertThat(travelled).hasSize(panel.id().equals("pact-map") ? 12 : panel.returnsSecondEdit() ? 2 : 6);
    }

    @ParameterizedTest
    @MethodSource("panels")
    void resetRestoresTheInitialContent(Panel<?> panel) {
        settle();
        List<String> before = values(0, panel.id());
        model.pick(panel);
        model.race();
        settle();
        model.race();
        settle();
        model.reset();
        settle();
        assertThat(values(0, panel.id())).isEqualTo(before);
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
        for (Replica replica : model.replicas()) {
            assertThat(replica.returned).isEmpty();
            assertThat(replica.boundPanel(panel).rows()).extracting(Row::note)
                    .noneMatch(note -> note.matches("(lost|rejected|replaced|back|another|got).*"));
        }
    }

    @Test
    void lastSequencedWriteWins() {
        settle();
        model.race();
        settle();
        String last = model.log().entries().get(0).what();
        assertThat(values(0, "map")).anyMatch(value -> last.equals("set " + value.replace("=", " = ")));
    }

    @Test
    void concurrentIncrementsAddUp() {
        settle();
        pick("counter");
        model.race();
        settle();
        assertThat(values(1, "counter")).containsExactly("sandbags-placed=128");
    }

    @Test
    void concurrentIncrementKeepsARemovedKey() {
        settle();
        pick("or-map");
        model.race();
        settle();
        assertThat(model.replicas().get(0).boundPanel(model.panel()).rows())
                .noneMatch(row -> row.look() == Row.Look.GONE);
    }

    @Test
    void removedKeyStaysUntilSequencedAndRetainsItsCounter() {
        settle();
        pick("or-map");
        Replica a = model.replicas().get(0);
        model.act(a, "spoil-north", Action.STRIKE);
        assertThat(row(a, "spoil-north").look()).isEqualTo(Row.Look.STRUCK);
        assertThat(row(a, "spoil-north").value()).isEqualTo("18");
        settle();
        assertThat(row(a, "spoil-north").look()).isEqualTo(Row.Look.GONE);
        model.act(model.replicas().get(1), "spoil-north", Action.REOPEN);
        settle();
        assertThat(row(a, "spoil-north").value()).isEqualTo("18");
    }

    @Test
    void claimTakesEffectWhenSequencedAndTheLoserIsNotified() {
        settle();
        pick("claims");
        model.race();
        assertThat(values(0, "claims")).contains("north-levee=free", "spillway-gate=free");
        settle();
        assertThat(values(0, "claims")).containsAnyOf("north-levee=A", "spillway-gate=A");
        assertThat(model.replicas().get(1).boundPanel(model.panel()).rows())
                .anyMatch(row -> row.note().equals("lost: A was first"));
        assertThat(model.log().entries()).anyMatch(entry -> entry.kind() == LogEntry.Kind.ASIDE
                && entry.text().endsWith("· B · rejected, A was first"));
    }

    /** This includes client A, although its link delivers the operation first and without delay. */
    @Test
    void anyReplicaMarksRejectedOperationsInTheLog() {
        settle();
        pick("pact-map");
        for (int latency : new int[] {0, LATENCY}) {
            model.latency(latency);
            for (int first : new int[] {0, 1}) {
                model.act(model.replicas().get(first), "flood-stage", Action.SET);
                model.act(model.replicas().get(1 - first), "flood-stage", Action.SET);
                settle();
                String loser = model.replicas().get(1 - first).name();
                assertThat(model.log().entries().stream().filter(entry -> entry.what().startsWith("propose")).limit(2)
                        .map(LogEntry::text))
                        .anyMatch(line -> line.endsWith("· " + loser + " · rejected, another was first"))
                        .anyMatch(line -> line.endsWith("· " + model.replicas().get(first).name()));
            }
        }
    }

    @Test
    void duplicateOperationsHaveNoEffect() {
        settle();
        for (String panel : List.of("pn-counter", "or-map", "g-counter", "g-set", "2p-set", "or-set")) {
            pick(panel);
            assertThat(model.canRedeliver()).isFalse();
            model.race();
            settle();
            List<String> before = values(0, panel);
            int number = model.log().latest();
            model.redeliver();
            settle();
            assertThat(model.log().entries().get(0).text()).endsWith("· no effect");
            assertThat(model.log().latest()).isEqualTo(number);
            assertThat(values(0, panel)).isEqualTo(before);
            assertThat(values(1, panel)).isEqualTo(before);
        }
    }

    @Test
    void restoredLinkResubmitsPendingEdits() {
        settle();
        Replica b = model.replicas().get(1);
        model.toggleLink(b);
        clock.advance(10);
        assertThat(b.connection()).isEqualTo("disconnected");
        model.act(b, "low-ford", Action.INCREMENT);
        model.act(b, "low-ford", Action.INCREMENT);
        model.act(model.replicas().get(0), "mill-race", Action.DECREMENT);
        clock.advance(60_000);
        assertThat(model.status()).isEqualTo(new DemoStatus.LinkCut(List.of("B"), 2));
        model.toggleLink(b);
        settle();
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
        assertThat(values(0, "map")).containsExactly("mill-race=23", "kettle-run=61", "low-ford=44");
    }

    @Test
    void editInFlightSurvivesACut() {
        settle();
        Replica b = model.replicas().get(1);
        model.act(b, "low-ford", Action.INCREMENT);
        clock.advance(LATENCY / 2);
        model.toggleLink(b);
        clock.advance(5_000);
        model.toggleLink(b);
        settle();
        assertThat(values(0, "map")).contains("low-ford=43");
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    @Test
    void showsThatTheServerIsUnreachable() {
        settle();
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
        ways.forEach(LoopbackLink::cut);
        clock.advance(1);
        assertThat(model.status().text()).as("one loss may have any reason").startsWith("Revising");
        model.act(model.replicas().get(0), "mill-race", Action.INCREMENT);
        clock.advance(20_000);
        assertThat(model.status()).isEqualTo(new DemoStatus.ServerNotReached(List.of("A", "B"), 1));
        assertThat(model.message()).startsWith("The server does not respond.");
        ways.forEach(LoopbackLink::restore);
        clock.advance(60_000);
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
        assertThat(model.message()).matches("The server responds to [AB] again\\.");
        assertThat(values(1, "map")).contains("mill-race=25");
    }

    @Test
    void clientReloadsFromASummary() {
        settle();
        model.race();
        settle();
        model.actions().summarize();
        settle();
        assertThat(model.message()).startsWith("Summary written");
        assertThat(model.actions().summary().written()).isPositive();
        assertThat(model.actions().busy()).isFalse();
        List<String> before = values(1, "map");
        model.actions().reloadFromSummary();
        assertThat(model.status().state()).isEqualTo("loading");
        settle();
        assertThat(values(1, "map")).isEqualTo(before);
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    @Test
    void reloadFromASummaryWaitsForPendingEdits() {
        settle();
        Replica b = model.replicas().get(1);
        var before = b.container();
        model.toggleLink(b);
        model.act(b, "low-ford", Action.INCREMENT);
        model.actions().reloadFromSummary();
        settle();
        assertThat(b.container()).isSameAs(before);
        model.toggleLink(b);
        settle();
        assertThat(b.container()).isNotSameAs(before);
        assertThat(values(1, "map")).contains("low-ford=43");
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    @Test
    void clientLoadsWhenItsLinkIsRestored() {
        settle();
        Replica b = model.replicas().get(1);
        model.actions().reloadFromSummary();
        model.toggleLink(b);
        clock.advance(600_000);
        model.toggleLink(b);
        settle();
        assertThat(model.status()).isEqualTo(new DemoStatus.Converged());
    }

    @Test
    void lateRemovalIsReturnedEachTime() {
        settle();
        LateRemoval late = new LateRemoval(model);
        for (String soundings : List.of("17", "22")) {
            assertThat(late.canStart()).isTrue();
            late.start();
            settle();
            assertThat(model.status()).isEqualTo(new DemoStatus.WithReturnedWork(List.of("B")));
            assertThat(late.step()).isEqualTo(3);
            Replica b = model.replicas().get(1);
            assertThat(row(b, "upper-reach").value()).isEqualTo(soundings);
            assertThat(b.returned).singleElement()
                    .satisfies(returned -> assertThat(returned.item().code()).isEqualTo("late-removal"));
        }
    }

    @Test
    void lateRemovalStopsIfTheVisitorRestoresTheLink() {
        settle();
        LateRemoval late = new LateRemoval(model);
        late.start();
        clock.advance(1_000);
        assertThat(late.step()).isEqualTo(1);
        model.toggleLink(model.replicas().get(1));
        settle();
        assertThat(late.step()).isZero();
        assertThat(model.message()).contains("has stopped");
        assertThat(late.canStart()).isTrue();
    }

    @Test
    void aWriterLearnsThatAnEarlierDeletionHasTakenItsValue() {
        settle();
        pick("directory");
        Replica b = model.replicas().get(1);
        model.act(model.replicas().get(0), "estuary", Action.DELETE);
        model.act(b, "estuary", Action.INCREMENT);
        settle();
        assertThat(row(b, "estuary").value()).isEqualTo("no book");
        assertThat(row(b, "estuary").note()).isEqualTo("removed by another client");
    }

    @Test
    void traceCanBeReplayed(@TempDir Path folder) throws IOException {
        settle();
        for (Panel<?> panel : Panels.all()) {
            model.pick(panel);
            model.race();
            settle();
        }
        String text = trace();
        model.status();
        assertThat(text).contains("\"format\":\"thalweg-trace-1\"", "\"client\":\"B\"",
                model.replicas().get(0).digest());
        int at = model.replicas().get(0).sequenceNumber();
        PageTraces.Report report = PageTraces.replay(Files.writeString(folder.resolve("trace.json"), text));
        assertThat(report.lines()).containsExactly("A at " + at + ": holds", "B at " + at + ": holds");
        assertThat(report.same()).isTrue();

        pick("counter");
        model.replicas().get(1).link().latency(60_000);
        model.act(model.replicas().get(0), "sandbags-placed", Action.INCREMENT);
        clock.advance(5_000);
        assertThat(PageTraces.replay(Files.writeString(folder.resolve("behind.json"), trace())).lines())
                .containsExactly("A at " + model.replicas().get(0).sequenceNumber() + ": holds",
                        "B at " + at + ": holds");

        Path wrong = Files.writeString(folder.resolve("wrong.json"),
                text.replaceFirst("\"counter\":128", "\"counter\":127"));
        assertThat(PageTraces.replay(wrong)).isEqualTo(new PageTraces.Report(false, List.of(
                "A at " + at + ": comes out otherwise", "  counter: recorded 127, replayed 128",
                "B at " + at + ": holds")));
    }

    private String trace() {
        List<String> texts = new ArrayList<>();
        model.actions().trace(new Outcome<>() {
            @Override
            public void succeeded(String text) {
                texts.add(text);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        });
        clock.advance(0);
        assertThat(texts).hasSize(1);
        return texts.get(0);
    }

    @Test
    void threeClientsConverge() {
        DemoModel three = model("\"clients\":3,");
        settle();
        three.race();
        settle();
        assertThat(three.replicas()).hasSize(3);
        assertThat(three.status()).isEqualTo(new DemoStatus.Converged());
        assertThat(three.log().entries()).extracting(LogEntry::author).containsOnly("A", "B", "C");
    }

    @Test
    void firstClientCreatesANamedDocument() {
        String named = "\"document\":\"handbook\",";
        DemoModel first = model(named, ADDRESS);
        DemoModel other = model(named, ADDRESS);
        settle();
        assertThat(List.of(first.documentId(), other.documentId())).containsOnly("handbook");
        other.act(other.replicas().get(1), "mill-race", Action.INCREMENT);
        settle();
        DemoModel late = model(named, ADDRESS);
        settle();
        for (DemoModel each : List.of(first, other, late)) {
            assertThat(each.status()).isEqualTo(new DemoStatus.Converged());
            assertThat(each.replicas()).allSatisfy(replica -> assertThat(row(replica, "mill-race").value())
                    .isEqualTo("25"));
        }
    }

    @Test
    void stoppedDemoDoesNotConnect() {
        settle();
        DemoModel ended = model("", ADDRESS, DemoModel::stop);
        int before = ways.size();
        ended.begin(demoService(ADDRESS));
        settle();
        assertThat(ways).hasSize(before);
    }

    @Test
    void demoStoppedWhileLoadingDisconnects() {
        for (int millis : new int[] {0, 1, 10, LATENCY, 2 * LATENCY}) {
            String named = "\"document\":\"left-after-" + millis + "\",";
            DemoModel left = model(named, ADDRESS);
            clock.advance(millis);
            left.stop();
            DemoModel next = model(named, ADDRESS);
            settle();
            assertThat(next.status()).isEqualTo(new DemoStatus.Converged());
            assertThat(next.others()).as("connected besides, after %d ms", millis).isEmpty();
        }
    }

    @Test
    void reportsMissingWebSocketSupport() {
        DemoModel blocked = model("", ADDRESS);
        clock.advance(1);
        ways.forEach(LoopbackLink::cut);
        clock.advance(60_000);
        assertThat(blocked.message())
                .startsWith("The server responds to HTTP requests, but not to WebSocket connections");
        assertThat(blocked.status()).isEqualTo(new DemoStatus.ServerNotReached(List.of("A", "B"), 0));
    }

    private DemoModel model(String more) {
        return model(more, "");
    }

    /** @param address the address of the service, or an empty text for one inside the page */
    private DemoModel model(String more, String address) {
        return model(more, address, made -> made.begin(demoService(address)));
    }

    private DemoModel model(String more, String address, Consumer<DemoModel> first) {
        try {
            DemoOptions options = DemoOptions.read("{" + more + "\"latency\":" + LATENCY + ",\"loopback\":true}", 0);
            Platform platform = new Platform(clock, ids, (url, listener) -> {
                throw new AssertionError("no socket is needed");
            }, (request, outcome) -> {
                assertThat(request.url()).isEqualTo(address + "/api/demo/token");
                outcome.succeeded(new Http.Response(200, "{\"tenantId\":\"tinylicious\",\"token\":\"t\"}", 0));
            });
            DemoModel made = new DemoModel(options, "", platform, new DemoModel.Listener() {
                @Override
                public void changed() {}

                @Override
                public void travelled(Replica replica, boolean up, String label, double millis) {
                    travelled.add(replica.name() + (up ? " up " : " down ") + label);
                }

                @Override
                public void opened(String documentId) {}

                @Override
                public void picked(String panelId) {}
            });
            first.accept(made);
            return made;
        } catch (dev.thalweg.json.ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    /** Like the service of the page, with links that can be cut. */
    private DemoService demoService(String address) {
        return new DemoService() {
            @Override
            public ServiceFactory service(String user, Link link, LinkObserver observer) {
                LoopbackLink way = service.link();
                ways.add(way);
                return new ConditionedService(way, link, observer);
            }

            @Override
            public String note() {
                return "test";
            }

            @Override
            public String address() {
                return address;
            }
        };
    }

    private void settle() {
        clock.advance(10_000);
    }

    private void pick(String id) {
        model.pick(Panels.named(List.of(id)).get(0));
    }

    private List<String> values(int replica, String id) {
        List<String> values = new ArrayList<>();
        for (Row row : model.replicas().get(replica).boundPanel(Panels.named(List.of(id)).get(0)).rows()) {
            values.add(row.key() + "=" + row.value());
        }
        return values;
    }

    private Row row(Replica replica, String key) {
        return replica.boundPanel(model.panel()).rows().stream().filter(row -> row.key().equals(key)).findFirst()
                .orElseThrow();
    }
}
