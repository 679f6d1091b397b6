package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportValuesTest {
    @Test
    void structuresThatCannotBeReadAreNamed(@TempDir Path folder) throws Exception {
        ChannelType<SharedCounter> foreign = ChannelType.of("https://example.org/dial", "1", SharedCounter.TYPE::create,
                SharedCounter.TYPE::load);
        DocumentType<List<SharedCounter>> type = DocumentType
                .of(parts -> List.of(parts.object("votes", SharedCounter.TYPE), parts.object("dial", foreign)));
        Path data = folder.resolve("data");
        try (Storage storage = Storage.open(new Place.Folder(data));
                ThalwegServer server = ThalwegServer.start(
                        ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)), storage.documents(),
                        outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            client.open("poll", type, counters -> counters.forEach(counter -> counter.increment(4))).get(60,
                    TimeUnit.SECONDS);
        }

        assertThat(ends(1, "export", data, "tinylicious/poll", folder.resolve("poll.json"), "--values"))
                .contains("Not exported: dial of type https://example.org/dial").doesNotContain("votes");
        assertThat(folder.resolve("poll.json")).hasContent("{\"votes\":4}");
    }
}
