package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.levee.Levee;
import dev.thalweg.testkit.process.ProcessCommand;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fluid's loader with a driver that uses the service as Levee's does. */
@Tag("interop")
class LeveeClientIT {
    @Test
    void editsReconnectsAndWritesSummaries() throws Exception {
        ServerOptions options = ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(Map.of("fluid", "dev-tenant-secret-key")));
        try (ThalwegServer server = ThalwegServer.start(Levee.addTo(ServerSettings.of(options)), new MemoryStore(),
                outcomes -> new MemoryJournal())) {
            String result = ProcessCommand.of("node", "levee.mjs", server.address(), "fluid", "dev-tenant-secret-key")
                    .folder(Samples.install("e2e/stock")).run().strip();
            JsonObject json = (JsonObject) JsonValue.parse(result.substring(result.lastIndexOf('\n') + 1));
            assertThat(json.number("summaries")).isGreaterThanOrEqualTo(2);
            assertThat(json.require("loadedFromSummary")).hasToString("true");
            assertThat(json.require("other")).hasToString("true");
            assertThat(json.number("keys")).isEqualTo(22);
        }
    }
}
