package dev.thalweg.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedTable;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Field;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signed tables of the Java client, at a real server. */
class SignedTablesTest {
    private static final Codec<Level> LEVEL = Codecs.object(Field.of("level", Codecs.STRING, Level::level),
            Level::new);

    @TempDir
    Path folder;

    private final JvmSigner ada = JvmSigner.generate();
    private final MemoryJournal journal = new MemoryJournal();

    private record Level(String level) {}

    private ThalwegServer start(int port) throws Exception {
        return ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", port)),
                new MemoryStore(), outcomes -> journal);
    }

    private static ThalwegClient client(int port) {
        return ThalwegClient.at("http://127.0.0.1:" + port, new InsecureTokenProvider("12345", "Ada"));
    }

    private static List<String> authors(SharedDocument<Tables> document) {
        return document.read(tables -> {
            TypedTable<Level> gauges = tables.table("gauges", LEVEL);
            return gauges.ids().stream().map(id -> id + " " + gauges.writtenBy(id, "level")).toList();
        });
    }

    @Test
    void oneAuthorWritesOnTwoOfflineDevices() throws Exception {
        int port = ChildProcess.freePort();
        List<String> devices = List.of("phone", "tablet");
        for (String device : devices) {
            try (ThalwegClient client = client(port)) {
                client.openSignedTables("readings", ada, folder.resolve(device)).join()
                        .edit(tables -> tables.table("gauges", LEVEL).upsert(device, new Level("high")));
            }
        }
        String author = SignedReplica.agent(ada);
        try (ThalwegServer unused = start(port)) {
            for (String device : devices) {
                try (ThalwegClient client = client(port)) {
                    var document = client.openSignedTables("readings", ada, folder.resolve(device)).join();
                    assertThat(authors(document)).contains(device + " " + author);
                    document.synced().join();
                }
            }
            try (ThalwegClient bob = client(port)) {
                assertThat(authors(bob.openSignedTables("readings", JvmSigner.generate()).join()))
                        .containsExactly("phone " + author, "tablet " + author);
            }
        }
    }
}
