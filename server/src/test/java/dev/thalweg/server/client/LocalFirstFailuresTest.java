package dev.thalweg.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedList;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Field;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Local-first documents of the Java client whose edit, opening or closing fails. */
class LocalFirstFailuresTest {
    private record Stock(String place) {}

    private static final Codec<Stock> STOCK = Codecs.object(Field.of("place", Codecs.STRING, Stock::place), Stock::new);

    private ThalwegServer server;
    private ThalwegClient ada;
    private ThalwegClient bob;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
        ada = client("", "Ada");
        bob = client("", "Bob");
    }

    @AfterEach
    void stop() throws Exception {
        ada.close();
        bob.close();
        server.close();
    }

    private ThalwegClient client(String path, String user) {
        return ThalwegClient.at(server.address() + path, new InsecureTokenProvider("12345", user));
    }

    private static <T> void failAfter(SharedDocument<T> document, Consumer<T> edits) {
        assertThatThrownBy(() -> document.edit(value -> {
            document.edit(edits);
            throw new ArithmeticException();
        })).isInstanceOf(ArithmeticException.class);
        document.synced().join();
    }

    @Test
    void aTextKeepsItsContentAndItsUndoSteps() {
        SharedDocument<RichText> notice = ada.openText("notice").join();
        notice.edit(text -> text.insert(0, "High water"));
        notice.edit(text -> text.insert(10, " at six"));
        notice.undo();
        failAfter(notice, text -> {
            text.delete(0, 4);
            text.insert(0, "Low");
        });

        assertThat(bob.openText("notice").join().<String>read(RichText::text)).isEqualTo("High water");
        assertThat(notice.redo()).isTrue();
        assertThat(notice.<String>read(RichText::text)).isEqualTo("High water at six");
        notice.undo();
        notice.undo();
        assertThat(notice.<String>read(RichText::text)).isEmpty();
        assertThat(notice.canUndo()).isFalse();
    }

    @Test
    void tablesAndListsKeepTheirContent() {
        SharedDocument<Tables> depot = ada.openTables("depot").join();
        depot.edit(tables -> tables.table("stock", STOCK).upsert("sacks", new Stock("shed")));
        failAfter(depot, tables -> {
            tables.table("stock", STOCK).upsert("sacks", new Stock("levee"));
            tables.table("stock", STOCK).upsert("pumps", new Stock("levee"));
        });
        failAfter(ada.openList("crew", Codecs.STRING).join(), list -> list.insert(0, "Ines"));

        bob.openTables("depot").join().edit(tables -> {
            assertThat(tables.table("stock", STOCK).ids()).containsExactly("sacks");
            assertThat(tables.table("stock", STOCK).get("sacks").orElse(new Stock("")).place()).isEqualTo("shed");
        });
        assertThat(bob.openList("crew", Codecs.STRING).join().<Integer>read(TypedList::size)).isZero();
    }

    @Test
    void aWrongAddressFailsTheOpeningUnlessThereIsAStore(@TempDir Path store) {
        try (ThalwegClient lost = client("/elsewhere", "Ada")) {
            assertThatThrownBy(lost.openText("notice")::join).hasCauseInstanceOf(ServiceException.class);
            lost.openText("notice", store).join().close();
        }
    }

    @Test
    void closingFailsOnlyForOwnEditsThatTheServiceLacks() {
        SharedDocument<RichText> written = ada.openText("notice").join();
        SharedDocument<RichText> read = bob.openText("notice").join();
        written.edit(text -> text.insert(0, "High"));
        await().until(() -> read.read(RichText::text).equals("High"));
        read.disconnect();
        read.close();

        written.disconnect();
        written.edit(text -> text.insert(4, " water"));
        assertThatThrownBy(written::close).isInstanceOf(ServiceException.class).hasMessageContaining("notice");
    }
}
