package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.Replicas;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica that was loaded again decides alike about the structures to which nothing refers. */
class ReloadedReplicaTest {
    record Shelf(SharedMap recipes, SharedMap remarks, DocumentObjects objects) {
        static final DocumentType<Shelf> TYPE = DocumentType.of(parts -> new Shelf(
                parts.object("recipes", SharedMap.TYPE), parts.object("remarks", SharedMap.TYPE), parts.objects()));
    }

    private final List<String> seen = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"false, nobody", "false, service", "false, client", "true, nobody", "true, service"})
    void knowsTheLastPlaceFromTheLogAndFromASummary(boolean ruled, String summarizer) throws Exception {
        boolean summarized = summarizer.equals("service");
        EmbeddedService.Builder builder = EmbeddedService.builder().inMemory().tenant("acme", Setting.KEY).port(0);
        if (summarized) {
            builder.settings(settings -> settings.withLimits(settings.limits().with(Limit.SUMMARY_OPERATIONS, 1)));
        }
        if (ruled) {
            builder.rule(EditRule.of(Shelf.TYPE, id -> true,
                    edit -> edit.changes().forEach(change -> seen.add(change.part() + change.path()))));
        }
        try (EmbeddedService service = builder.start()) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("shelf", Shelf.TYPE)).close();
            SharedDocument<Shelf> cook = open(service, "recipes");
            SharedDocument<Shelf> guest = open(service, "remarks");
            SharedString stew = cook.read(shelf -> shelf.objects().create(SharedString.TYPE));
            SharedString draft = cook.read(shelf -> shelf.objects().create(SharedString.TYPE));
            JsonValue handle = cook.read(shelf -> shelf.objects().handle(stew).toJson());
            cook.edit(shelf -> shelf.recipes().set("stew", handle));
            cook.edit(shelf -> shelf.recipes().delete("stew"));
            get(cook.synced());
            if (summarized) {
                int removedAt = cook.sequenceNumber();
                until(() -> {
                    // Further operations make a summary due.
                    for (int i = 0; i < 10; i++) {
                        guest.edit(shelf -> shelf.remarks().set("visits", JsonValue.of(1)));
                    }
                    return get(backend.versions("shelf")).stream()
                            .anyMatch(version -> version.sequenceNumber() >= removedAt);
                });
            }
            if (summarizer.equals("client")) {
                summarize(service);
            }
            // This is applied before it is rejected, so the service loads its replica again.
            guest.edit(shelf -> shelf.remarks().set("mine now", handle));
            assertThatThrownBy(() -> get(guest.synced())).hasMessageContaining("may not edit the part 'recipes'");
            seen.clear();
            cook.edit(shelf -> stew.insertText(0, "Leeks. "));
            cook.edit(shelf -> draft.insertText(0, "Soup? "));
            get(cook.synced());
            assertThat(seen).isEqualTo(ruled ? List.of("recipes[stew]") : List.of());
            // The two insertions, and the removal.
            for (int step = 0; step < 3; step++) {
                assertThat(cook.undo()).isTrue();
            }
            get(cook.synced());
            assertThat(cook.<Boolean>read(shelf -> shelf.recipes().has("stew"))).isTrue();
        }
    }

    private static void summarize(EmbeddedService service) {
        CompletableFuture<SummaryReport> report = new CompletableFuture<>();
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                Setting.ISSUER.provider(Setting.user("archivist"), Scopes.ALL), Replicas.TYPES,
                ContainerServices.SUMMARIZER)) {
            SharedDocument<Container> document = get(client.open("shelf",
                    DocumentType.of(ContainerSchema.builder().object("recipes", SharedMap.TYPE).build())));
            until(() -> document.read(Container::connectionState) == ConnectionState.CONNECTED);
            document.edit(container -> container.summarize(new Outcome<>() {
                @Override
                public void succeeded(SummaryReport written) {
                    report.complete(written);
                }

                @Override
                public void failed(Failure failure) {
                    report.completeExceptionally(new AssertionError(failure.message()));
                }
            }));
            get(report);
        }
    }

    private static SharedDocument<Shelf> open(EmbeddedService service, String part) {
        return get(service.client(new DocumentAccess("acme", JsonObject.of("id", JsonValue.of(part)),
                List.of(Scopes.READ, "part:write:" + part))).open("shelf", Shelf.TYPE));
    }
}
