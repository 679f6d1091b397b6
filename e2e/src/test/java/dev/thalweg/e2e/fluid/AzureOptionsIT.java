package dev.thalweg.e2e.fluid;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fluid's Azure client with compressed summaries, and in its mode "local". */
@Tag("interop")
@Tag("deep")
class AzureOptionsIT {
    @TempDir
    Path folder;

    private static String fluid(ServiceProcess service, String command, String id) throws Exception {
        String output = ProcessCommand.of("node", "options.mjs", service.address(""), command, id)
                .folder(Samples.install("e2e/stock")).run().strip();
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    @Test
    void bothClientsReadCompressedSummariesAndTheirSuccessors() throws Exception {
        try (ServiceProcess service = ServiceProcess.start(folder);
                ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(""), "tinylicious"),
                        new InsecureTokenProvider("12345", "Ben"), ChannelTypes.of(SharedMap.TYPE),
                        ContainerServices.SUMMARIZER)) {
            String id = fluid(service, "create", "");
            SharedDocument<Container> document = get(client.openExisting(id,
                    DocumentType.of(ContainerSchema.builder().object("map", SharedMap.TYPE).build())));
            SharedMap map = document.read(container -> container.object("map", SharedMap.TYPE));
            assertThat(document.<JsonValue>read(container -> map.get("minutes")))
                    .isEqualTo(JsonValue.of("ü".repeat(3000)));

            document.edit(container -> map.set("java", JsonValue.of("edits")));
            get(document.synced());
            String version = get(document.<SummaryReport>ask(Container::summarize)).handle();

            assertThat(fluid(service, "read", id)).isEqualTo("agenda:2000 java:5 minutes:3000");
            assertThat(fluid(service, "read", get(client.copy(id, version))))
                    .isEqualTo("agenda:2000 java:5 minutes:3000");
        }
    }

    @Test
    void theErrorInLocalModeNamesTheMissingOption() throws Exception {
        try (ServiceProcess service = ServiceProcess.start(folder)) {
            assertThat(fluid(service, "local", "")).contains("--tenant local:");
        }
    }
}
