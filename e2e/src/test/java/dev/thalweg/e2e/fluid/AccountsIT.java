package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fluid's Azure client and Thalweg's clients with the token providers for accounts. */
@Tag("interop")
class AccountsIT {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("map", SharedMap.TYPE));
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root")).toAbsolutePath();
    private static final String MODULES = ROOT.resolve("web/target/module").toString();

    @TempDir
    Path folder;

    @Test
    void javaScriptClientsFollowChangesOfTheRole() throws Exception {
        try (AccountsService service = AccountsService.start(folder, "local",
                Map.of("Ada", "member", "Bob", "viewer"))) {
            assertThat(ProcessCommand.of("node", "rights.mjs", MODULES, service.address(), AccountsService.KEY,
                    AccountsService.PASSWORD).folder(ROOT.resolve("e2e/module")).limit(Duration.ofMinutes(3)).run()
                    .lines()).containsExactly("viewer", "demotion", "removal", "documents", "errors of providers");
        }
    }

    @Test
    void fluidsClientsKeepWorkingBesideAddedParts() throws Exception {
        try (AccountsService service = AccountsService.start(folder, "local", Map.of("Ada", "member"))) {
            String result = ProcessCommand.of("node", "parts.mjs", MODULES, service.address(), AccountsService.PASSWORD)
                    .folder(Samples.install("e2e/stock")).limit(Duration.ofMinutes(3)).run().strip();
            assertThat(JsonValue.parse(result.substring(result.lastIndexOf('\n') + 1))).isEqualTo(JsonValue.parse("""
                    {"known":{"summarized":true,"keys":["map"],"byHandle":7,"reopened":7},
                    "unknown":{"summarized":false,"keys":["map"],"reopened":7}}"""));
        }
    }

    @Test
    void clientsEditAccordingToTheRole() throws Exception {
        try (AccountsService service = AccountsService.start(folder, "local",
                Map.of("Ada", "member", "Bob", "member", "Eve", "viewer"))) {
            String result = ProcessCommand.of("node", "accounts.mjs", service.address(), AccountsService.PASSWORD)
                    .folder(Samples.install("e2e/stock")).run().strip();
            JsonObject json = (JsonObject) JsonValue.parse(result.substring(result.lastIndexOf('\n') + 1));
            assertThat(json.array("names").strings()).containsExactly("Ada", "Bob");
            assertThat(json.array("keys").strings()).containsExactly("ada", "bob", "last");
            assertThat(json.string("rejected")).contains("doc:write");
            try (ThalwegClient bob = service.client("Bob"); ThalwegClient eve = service.client("Eve")) {
                SharedDocument<SharedMap> his = bob.open(json.string("id"), TYPE).join();
                his.edit(map -> map.set("java", JsonValue.of(5)));
                his.synced().join();
                SharedDocument<SharedMap> viewed = eve.open(json.string("id"), TYPE).join();
                assertThat(viewed.<Set<String>>read(map -> Set.copyOf(map.keys())))
                        .containsExactlyInAnyOrder("ada", "bob", "last", "java");
            }
        }
    }
}
