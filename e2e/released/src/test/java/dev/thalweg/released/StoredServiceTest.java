package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Folders of services that releases wrote, opened by a service of this build and read by clients on the JVM. */
@Tag("gate")
class StoredServiceTest {
    /* Missing where nothing was compiled for browsers. */
    private static final Path MODULES = Node.ROOT.resolve("web/target/module");

    static List<Release.Service> services() throws Exception {
        List<Release.Service> services = new ArrayList<>();
        for (Release release : Release.all()) {
            services.addAll(release.services());
        }
        return services;
    }

    @ParameterizedTest
    @MethodSource("services")
    void isReadCompletely(Release.Service service, @TempDir Path directory) throws Exception {
        Path folder = Release.copy(service.folder(), directory);
        QueuedJournal[] journal = new QueuedJournal[1];
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(service.release().tenants())), SqliteStore.open(folder), executor -> {
                    journal[0] = new QueuedJournal(Release.files(folder.resolve("local-first")), executor);
                    return journal[0];
                })) {
            Map<String, String> read = new TreeMap<>();
            Map<String, String> expected = new TreeMap<>();
            for (JsonObject entry : service.entries()) {
                String about = entry.string("about");
                expected.put(about, CanonicalJson.of(entry.require("is")));
                read.put(about, CanonicalJson.of(ServiceDocuments.read(server.address(), entry)));
            }
            Path saves = service.release().folder().resolve("module");
            if (service.name().equals("service") && Files.exists(MODULES.resolve("thalweg.js"))) {
                String is = Files.readString(saves.resolve("expected.json"));
                expected.put("module", CanonicalJson.of(JsonValue.parse(is)));
                read.put("module", saves(saves, server.address()));
            }
            assertThat(read).isEqualTo(expected);
        } finally {
            journal[0].close();
        }
    }

    /* What an application saved of the ES modules, some of it at the service. */
    private static String saves(Path saves, String address) throws Exception {
        Node.install();
        return CanonicalJson.of(JsonValue.parse(Node.run("e2e/released/saves.mjs", MODULES.toString(), saves.toString(),
                address, Node.PROJECT).getLast()));
    }
}
