package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitCommit;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many users look at a document, so the service writes summaries without edits. */
class ViewsTest {
    /* Each stores a join and a leave. */
    private static final int VIEWS_PER_SUMMARY = 100;

    @TempDir
    Path folder;

    private static Version latest(VersionedPlan plan) throws Exception {
        return Version.latest(plan.store, PLAN);
    }

    private static int head(VersionedPlan plan) throws Exception {
        return plan.store.header(PLAN).headSequenceNumber();
    }

    /* Returns when the service has done what was due, and stored it. */
    private static void settle(VersionedPlan plan) {
        for (int i = 0; i < 2; i++) {
            get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::sequenceNumber));
        }
    }

    private static void view(VersionedPlan plan, int times) {
        for (int i = 0; i < times; i++) {
            try (SharedDocument<SharedMap> opened = get(plan.ada.openExisting("plan", MAP))) {
                until(() -> opened.connectionState() == ConnectionState.CONNECTED);
            }
        }
        settle(plan);
    }

    private static void viewUntilSummary(VersionedPlan plan) throws Exception {
        String before = latest(plan).id();
        for (int views = 0; latest(plan).id().equals(before); views += 5) {
            assertThat(views).as("views without a summary").isLessThan(VIEWS_PER_SUMMARY + 20);
            view(plan, 5);
        }
        assertThat(UneditedSummary.marks(latest(plan).commit())).isTrue();
    }

    private static void awaitNextSecond() {
        long now = System.currentTimeMillis() / 1000;
        until(() -> System.currentTimeMillis() / 1000 > now);
    }

    @Test
    void theSummariesAreNoVersionsAndNoEvents() throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        ServerMonitor monitor = new ServerMonitor() {
            @Override
            public void summarized(DocumentKey document, String commit) {
                events.add(commit);
            }
        };
        try (VersionedPlan plan = new VersionedPlan(at(null).settings(settings -> settings.withMonitor(monitor)
                .withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 10))))) {
            plan.write("Offer");
            String offer = latest(plan).id();
            List<DocumentVersion> versions = get(plan.ada.versions("plan"));
            var periods = get(plan.ada.history("plan")).periods();

            viewUntilSummary(plan);
            viewUntilSummary(plan);

            assertThat(head(plan) - latest(plan).sequenceNumber()).isLessThan(VIEWS_PER_SUMMARY);
            assertThat(get(plan.ada.versions("plan"))).isEqualTo(versions);
            assertThat(get(plan.backend.versions("plan"))).isEqualTo(versions);
            assertThat(get(plan.ada.history("plan")).periods()).isEqualTo(periods);
            assertThat(events).containsExactly(offer);
            assertHas(plan.ada.openExisting("plan", MAP), "Offer");

            plan.write("Order");
            assertThat(get(plan.ada.versions("plan"))).hasSize(versions.size() + 1).endsWith(versions.getLast());
            until(() -> events.size() == 2);
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    @Test
    void theHistoryDoesNotReadTheViewsThatASummaryCovers() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int edited = plan.write("Offer");
            viewUntilSummary(plan);
            List<LoggedMessage> unreadable = List.of(new LoggedMessage(edited + VIEWS_PER_SUMMARY, true, "no JSON"));
            until(() -> ((LogRewrite.Store) plan.store).rewrite(new LogRewrite(PLAN, head(plan), unreadable, null)));
            assertThat(get(plan.ada.history("plan")).periods().getFirst().sequenceNumber()).isEqualTo(edited);
        }
    }

    @Test
    void theViewsBeforeARestartCount() throws Exception {
        Place place = new Place.Folder(folder);
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            plan.write("Offer");
            view(plan, VIEWS_PER_SUMMARY * 6 / 10);
            assertThat(UneditedSummary.marks(latest(plan).commit())).isFalse();
        }
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            view(plan, VIEWS_PER_SUMMARY * 6 / 10);
            assertThat(UneditedSummary.marks(latest(plan).commit())).isTrue();
        }
    }

    @Test
    void aClientReturnsWithItsEditsLongAfterTheRetentionTime() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("Offer");
            int offer = latest(plan).sequenceNumber();
            try (SharedDocument<SharedMap> absent = get(plan.ada.openExisting("plan", MAP))) {
                until(() -> absent.connectionState() == ConnectionState.CONNECTED);
                absent.disconnect();
                absent.edit(map -> map.set("note", JsonValue.of("From the train")));
                viewUntilSummary(plan);
                viewUntilSummary(plan);

                VersionedPlan.age(plan.store);

                assertThat(get(plan.ada.history("plan")).oldest()).isEqualTo(offer);
                assertThat(get(plan.ada.versions("plan"))).hasSize(1);
                absent.connect();
                get(absent.synced());
            }
            JsonValue note = get(plan.backend.read("plan", MAP, map -> map.get("note")));
            assertThat(note).isEqualTo(JsonValue.of("From the train"));

            // A summary with edits lets the retention delete the others.
            plan.write("Order");
            settle(plan);
            VersionedPlan.age(plan.store);
            assertThat(plan.store.commits(PLAN)).containsExactly(latest(plan).id());
            assertHas(plan.ada.openExisting("plan", MAP), "Order");
        }
    }

    @Test
    void aClientWithALimitedHistoryReturnsToo() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("Purchase price");
            plan.write("Offer");
            int offer = latest(plan).sequenceNumber();
            viewUntilSummary(plan);
            long invited = System.currentTimeMillis() / 1000;
            awaitNextSecond();
            viewUntilSummary(plan);
            try (ThalwegClient guest = VersionedPlan.remote(plan.service.address(),
                    List.of(Scopes.READ, Scopes.historySince(invited)))) {
                assertThat(get(guest.history("plan")).oldest()).isEqualTo(offer);
                assertThat(get(guest.versions("plan"))).hasSize(1);
                assertFails(guest.openAt("plan", offer - 1, MAP), 410, "oldest");
                assertHas(guest.openExisting("plan", MAP), "Offer");
            }
        }
    }

    @Test
    void theHistoryNamesAUserWhoJoinedAmongTheViews() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("Offer");
            view(plan, 3);
            try (SharedDocument<SharedMap> ada = get(plan.ada.openExisting("plan", MAP))) {
                viewUntilSummary(plan);
                int edited = VersionedPlan.write(ada, "Order");
                var period = get(plan.ada.history("plan")).periods().getFirst();
                assertThat(period.sequenceNumber()).isEqualTo(edited);
                assertThat(period.users()).extracting(user -> user.id()).containsExactly("ada");
                assertThat(period.from()).isLessThan(latest(plan).sequenceNumber());
            }
        }
    }

    /* A summary keeps what was deleted after its minimum sequence number. */
    @Test
    void theSummaryAfterTheLastClientStillReplacesOneThatKeepsDeletedContent() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            try (SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP))) {
                int edited = VersionedPlan.write(ada, "Offer");
                get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::summarize));
                settle(plan);
                assertThat(latest(plan).state().minimumSequenceNumber()).isLessThan(edited);
                viewUntilSummary(plan);
            }
            until(() -> !UneditedSummary.marks(latest(plan).commit()));
        }
    }

    @Test
    void theMessageOfAClientsSummaryIsNoMark() {
        GitCommit ofClient = new GitCommit("0".repeat(40), List.of(), "Thalweg", "thalweg@localhost", 0,
                "Summary @400\n\nNo edits since: 45:40\n");
        UneditedSummary mark = new UneditedSummary(45, 40, 400);
        assertThat(mark.addTo(ofClient).message()).isEqualTo(ofClient.message());
        assertThat(UneditedSummary.of(mark.addTo(ofClient))).isEqualTo(mark);
        assertThat(UneditedSummary.of(ofClient)).isNull();
    }

    @Tag("slow")
    @Test
    void anotherNodeServesNothingThatWasErasedOrDeleted() throws Exception {
        Place place = new Place.Database(TestDatabase.create());
        List<String> secrets = List.of("secret-price");
        try (VersionedPlan plan = new VersionedPlan(at(place)); VersionedPlan other = new VersionedPlan(at(place))) {
            plan.write("secret-price");
            viewUntilSummary(plan);
            assertThat(text(other)).isEqualTo("secret-price");
            Set<String> ids = new HashSet<>(new DocumentReader(plan.store, PLAN).ids());
            assertThat(Traces.in(responses(other, ids), secrets)).isEqualTo(secrets);
            int clean = plan.write("Offer");
            viewUntilSummary(plan);

            assertThat(get(plan.backend.eraseHistory("plan", clean)).oldest()).isEqualTo(clean);

            assertThat(Traces.in(responses(other, ids), secrets)).isEmpty();
            assertThat(Traces.in(Traces.stored(place), secrets)).isEmpty();
            assertThat(text(other)).isEqualTo("Offer");
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
            viewUntilSummary(plan);
            assertThat(get(other.ada.versions("plan"))).hasSize(2);
            assertThat(text(other)).isEqualTo("Offer");

            get(plan.backend.delete("plan"));
            assertFails(other.ada.read("plan", MAP, map -> map.get("text")), 404, "plan");
            plan.write("Another plan");
            assertThat(text(other)).isEqualTo("Another plan");
        }
    }

    /* It does not connect, so the document stays on its node. */
    private static String text(VersionedPlan node) {
        try (ThalwegClient reader = VersionedPlan.remote(node.service.address(), List.of(Scopes.READ))) {
            return get(reader.read("plan", MAP, map -> map.get("text").toJson())).replace("\"", "");
        }
    }

    private static String responses(VersionedPlan node, Set<String> ids) throws Exception {
        return Traces.responses(node.service.address(), List.of(Scopes.READ), head(node), ids);
    }
}
