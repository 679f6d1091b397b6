package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.http.history.HistoryLimits;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tokens with the scope {@code history:since}, while and after retention deletes summaries. */
class LimitedHistoryTest {
    /* Checks a client that connects through HTTP, and one in the process of the service. */
    private static void asGuests(VersionedPlan plan, long since, Consumer<ThalwegClient> check) {
        List<String> scopes = List.of(Scopes.READ, Scopes.historySince(since));
        try (ThalwegClient remote = VersionedPlan.remote(plan.service.address(), scopes);
                ThalwegClient inProcess = ThalwegClient.at(plan.service.server()
                        .access(new DocumentAccess("acme", JsonObject.of("id", JsonValue.of("guest")), scopes)))) {
            List.of(remote, inProcess).forEach(check);
        }
    }

    /* Returns the present second, when it is over. */
    private static long invite() {
        long invited = System.currentTimeMillis() / 1000;
        until(() -> System.currentTimeMillis() / 1000 > invited);
        return invited;
    }

    @Test
    void earlierVersionsStayHiddenWhenTheSummaryOfTheInvitationIsDeleted() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            long beforeCreation = invite();
            NamedVersion internal = plan.save("Purchase price");
            plan.write("Offer");
            long invited = invite();
            plan.write("Order");
            VersionedPlan.age(plan.store);
            int oldest = get(plan.ada.history("plan")).oldest();
            NamedVersion later = plan.save("Invoice");

            asGuests(plan, invited, guest -> {
                assertThat(get(guest.namedVersions("plan"))).containsExactly(later);
                assertThat(get(guest.history("plan")).oldest()).isEqualTo(oldest);
                assertFails(guest.openAt("plan", internal.sequenceNumber(), MAP), 410, "oldest");
                assertFails(guest.openVersion("plan", internal.id(), MAP), 404, internal.id());
                assertHas(guest.openAt("plan", oldest, MAP), "Order");
                assertHas(guest.openExisting("plan", MAP), "Invoice");
            });
            asGuests(plan, beforeCreation, member -> {
                assertThat(get(member.namedVersions("plan"))).containsExactly(later, internal);
                assertHas(member.openAt("plan", internal.sequenceNumber(), MAP), "Purchase price");
            });
        }
    }

    @Test
    void aRepairThatLeavesOutTheSummaryOfTheInvitationShowsNothingEarlier() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.save("Purchase price");
            plan.write("Offer");
            Version damaged = Version.latest(plan.store, PLAN);
            long invited = invite();
            GitCommit repair = new GitCommit(damaged.commit().tree(), damaged.commit().parents(), "Thalweg",
                    "thalweg@localhost", invited + 1, HistoryLimits.REPAIR + damaged.sequenceNumber() + "\n");
            plan.store.write(List.of(new StoreWrite.Put(PLAN, List.of(repair)),
                    new StoreWrite.Append(PLAN, List.of(), null, repair.id())));

            asGuests(plan, invited, guest -> {
                assertThat(get(guest.history("plan")).oldest()).isEqualTo(damaged.sequenceNumber());
                assertThat(get(guest.namedVersions("plan"))).isEmpty();
            });
        }
    }

    @Test
    void aSummaryThatIsPartlyDeletedEndsTheHistory() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            NamedVersion internal = plan.save("Purchase price");
            plan.write("Offer");
            long invited = invite();
            Version old = Version.latest(plan.store, PLAN);
            plan.write("Order");
            String protocol = ((GitTree) plan.store.object(PLAN, old.commit().tree())).entry(ProtocolState.FOLDER).id();
            String attributes = ((GitTree) plan.store.object(PLAN, protocol)).entry("attributes").id();

            for (String id : List.of(attributes, protocol, old.commit().tree(), old.id())) {
                until(() -> plan.store.deleteObjects(PLAN, List.of(id), Set.copyOf(plan.store.commits(PLAN))));
                assertThat(get(plan.ada.versions("plan"))).isNotEmpty();
                assertThat(get(plan.backend.versions("plan"))).extracting(DocumentVersion::id).isNotEmpty()
                        .doesNotContain(old.id());
                asGuests(plan, invited, guest -> {
                    assertThat(get(guest.versions("plan"))).isNotEmpty();
                    assertThat(get(guest.namedVersions("plan"))).doesNotContain(internal);
                    assertHas(guest.openExisting("plan", MAP), "Order");
                });
            }
        }
    }
}
