package dev.thalweg.e2e.fluid;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest client of Fluid and the Java client edit one document. The other tests of this package use Fluid 2. */
@Tag("interop")
class Fluid3IT {
    private static final String TENANT = ServiceEndpoint.DEVELOPMENT_TENANT;
    private static final String KEY = InsecureTokenProvider.DEVELOPMENT_KEY;
    private static final DocumentType<Container> TYPE = DocumentType
            .of(ContainerSchema.builder().object("map", SharedMap.TYPE).build());

    @ParameterizedTest(name = "created by Fluid: {0}")
    @ValueSource(booleans = {true, false})
    void bothEditAndFluidLoadsJavasSummary(boolean createdByFluid, @TempDir Path folder) throws Exception {
        try (ServiceProcess service = ServiceProcess.start(folder);
                ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(service.address(""), TENANT),
                        new InsecureTokenProvider(KEY, "Ben"), ChannelTypes.of(SharedMap.TYPE),
                        ContainerServices.SUMMARIZER);
                ChildProcess fluid = fluid(service, createdByFluid ? "" : get(client.open("gauges", TYPE)).id())) {
            String id = fluid.awaitLine("document ");
            SharedDocument<Container> document = get(client.openExisting(id, TYPE));
            SharedMap map = document.read(container -> container.object("map", SharedMap.TYPE));

            fluid.writeLine("fluid edits");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(document.<JsonValue>read(_ -> map.get("fluid")))
                            .as(fluid::log).isEqualTo(JsonValue.of("edits")));
            document.edit(_ -> map.set("java", JsonValue.of("answers")));
            fluid.awaitLine("map fluid=edits java=answers");

            // A copy has the summary and no operations.
            get(document.synced());
            String version = get(document.<SummaryReport>ask(Container::summarize)).handle();
            try (ChildProcess late = fluid(service, get(client.copy(id, version)))) {
                assertThat(late.awaitLine("map ")).isEqualTo("fluid=edits java=answers");
            }
            assertThat(fluid.finish()).as(fluid::log).isZero();
        }
    }

    private static ChildProcess fluid(ServiceProcess service, String document) throws IOException {
        return ProcessCommand.of("node", "client.ts", service.address("").replaceFirst("/$", ""), TENANT, KEY, document)
                .folder(Samples.install("e2e/fluid3")).start();
    }
}
