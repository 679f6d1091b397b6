package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Service documents in folders, at a real server. */
class DocumentStoreOnDeviceTest {
    private record Board(SharedCounter votes, SharedString notes, SharedClaims seats) {
        static final DocumentType<Board> TYPE = DocumentType.of(parts -> new Board(
                parts.object("votes", SharedCounter.TYPE), parts.object("notes", SharedString.TYPE),
                parts.object("seats", SharedClaims.TYPE)));
    }

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ThalwegServer server;

    @BeforeEach
    void editOffline() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
        opened.add(server);
        try (ThalwegClient client = online()) {
            get(client.open("board", Board.TYPE, folder, board -> board.notes().insertText(0, "agenda")));
        }
        try (ThalwegClient client = client(refusing(Failure.temporary(0, "no network")))) {
            SharedDocument<Board> board = get(client.openExisting("board", Board.TYPE, folder));
            board.disconnect();
            board.edit(now -> {
                now.votes().increment(1);
                now.notes().insertText(0, "offline ");
                now.seats().claim("window", JsonValue.of("Ada"), outcome -> {});
            });
            get(board.stored());
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    private static TokenProvider refusing(Failure failure) {
        return (request, outcome) -> outcome.failed(failure);
    }

    private ThalwegClient online() {
        return client(new InsecureTokenProvider("12345", "Ada"));
    }

    private ThalwegClient client(TokenProvider tokens) {
        ThalwegClient client = ThalwegClient.at(server.address(), tokens);
        opened.add(client);
        return client;
    }

    private static void assertFails(CompletableFuture<?> future, int code) {
        assertThatThrownBy(() -> get(future)).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).isEqualTo(code));
    }

    @Test
    void aFolderAndItsCopySendEachEditOnce(@TempDir Path copy) throws Exception {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        var first = online().open("board", Board.TYPE, folder);
        var second = online().open("board", Board.TYPE, copy);
        for (SharedDocument<Board> board : List.of(get(first), get(second))) {
            CompletableFuture<UnsentEdit> unsent = new CompletableFuture<>();
            board.onUnsentEdit(unsent::complete);
            get(board.synced());
            assertThat(get(unsent).operation().toJson()).contains("window");
        }
        SharedDocument<Board> result = get(online().open("board", Board.TYPE));
        assertThat(result.<String>read(board -> board.votes().value() + " " + board.notes().getText()))
                .isEqualTo("1 offline agenda");
    }

    @Test
    void aStoreIsClearedWhenItsEditsAreSentAndReceived() throws Exception {
        ThalwegClient client = online();
        assertFails(client.clearStore(folder), 409);
        SharedDocument<Board> board = get(client.open("board", Board.TYPE, folder));
        get(board.synced());
        assertFails(client.clearStore(folder), 409);
        board.onUnsentEdit(edit -> {});
        get(client.clearStore(folder));
        assertFails(board.closed(), 0);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void withoutAccessTheEditsAreHandedOver() throws Exception {
        ThalwegClient client = client(refusing(Failure.permanent(403, "no access")));
        SharedDocument<Board> board = get(client.open("board", Board.TYPE, folder));
        assertFails(board.closed(), 403);
        assertFails(client.clearStore(folder), 409);
        List<UnsentEdit> unsent = new CopyOnWriteArrayList<>();
        board.onUnsentEdit(unsent::add);
        assertThat(unsent).hasSize(3);
    }

    @Test
    void withoutAccessTheValueIsHandedOverAsTheUserSawIt() throws Exception {
        ThalwegClient client = client(refusing(Failure.permanent(403, "no access")));
        CompletableFuture<String> seen = new CompletableFuture<>();
        get(client.open("board", Board.TYPE, folder).thenAccept(board -> board.onUnsentWork(
                work -> seen.complete(work.document().notes().getText() + ", " + work.edits().size()))));
        assertThat(get(seen)).isEqualTo("offline agenda, 3");
    }

    @Test
    void withoutAStoreTheValueIsHandedOverToo() throws Exception {
        AtomicBoolean member = new AtomicBoolean(true);
        TokenProvider shortLived = new TokenIssuer("tinylicious", "12345").withLifetime(Duration.ofSeconds(25))
                .provider(JsonObject.of("id", JsonValue.of("Ada")), Scopes.ALL);
        SharedDocument<Board> board = get(client((request, outcome) -> (member.get() ? shortLived
                : refusing(Failure.permanent(403, "no access"))).token(request, outcome)).open("board", Board.TYPE));
        board.disconnect();
        board.edit(now -> now.notes().insertText(0, "my "));
        assertThatThrownBy(() -> get(board.discardPending())).hasMessageContaining("without a store");
        member.set(false);
        board.connect();
        assertFails(board.closed(), 403);
        List<String> seen = new CopyOnWriteArrayList<>();
        board.onUnsentWork(work -> seen.add(work.document().notes().getText()));
        assertThat(seen).containsExactly("my agenda");
    }

    @Test
    void editsAreSentAfterTheNextLogin() throws Exception {
        List<UnsentEdit> unsent = new CopyOnWriteArrayList<>();
        try (ThalwegClient client = client(refusing(Failure.permanent(401, "log in")))) {
            SharedDocument<Board> board = get(client.open("board", Board.TYPE, folder));
            board.onUnsentEdit(unsent::add);
            assertFails(board.closed(), 401);
            assertThat(board.<String>read(now -> now.notes().getText())).isEqualTo("offline agenda");
        }
        assertThat(unsent).isEmpty();
        get(get(online().open("board", Board.TYPE, folder)).synced());
        assertThat(get(online().open("board", Board.TYPE)).<String>read(now -> now.notes().getText()))
                .isEqualTo("offline agenda");
    }

    @Test
    void discardedEditsLeaveTheValueAndTheStore() throws Exception {
        ThalwegClient client = client(refusing(Failure.temporary(0, "no network")));
        SharedDocument<Board> board = get(client.open("board", Board.TYPE, folder));
        CompletableFuture<?> synced = board.synced();
        get(board.discardPending());
        assertFails(synced, 410);
        assertThat(board.<String>read(now -> now.notes().getText())).isEqualTo("agenda");
        assertThat(board.isDirty()).isFalse();
        get(client.clearStore(folder));
    }

    @Test
    void anAttachmentThatIsTooLargeFailsSyncedAndIsHandedOver() throws Exception {
        server.close();
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                .withLimits(ResourceLimits.DEFAULT.with(Limit.MAX_BODY, 20_000)), new MemoryStore(),
                outcomes -> new MemoryJournal());
        opened.add(server);
        SharedDocument<Container> album = get(online().open("album", DocumentType.of(Board.TYPE.schema()), folder));
        album.disconnect();
        Handle photo = get(album.<Handle>ask((container, handle) -> container.uploadBlob(new byte[20_001], handle)));
        album.edit(container -> Board.TYPE.in(container).votes().increment(1));
        CompletableFuture<?> synced = album.synced();
        CompletableFuture<UnsentEdit> unsent = new CompletableFuture<>();
        album.onUnsentEdit(unsent::complete);
        album.connect();
        assertFails(synced, 413);
        assertThat(get(unsent).path()).isEqualTo(photo.path());
        assertThat(get(online().open("album", Board.TYPE)).<Long>read(now -> now.votes().value())).isEqualTo(1);
    }

    @Test
    void aStoreThatCannotBeOpenedIsReportedAndTheClientContinuesOnline(@TempDir Path other) throws Exception {
        Path file = Files.writeString(other.resolve("no-folder"), "");
        assertThatThrownBy(() -> get(client(refusing(Failure.permanent(403, "no access"))).open("board", Board.TYPE,
                file))).hasMessageContaining("no access").hasMessageContaining("no-folder");
        SharedDocument<Board> board = get(online().open("board", Board.TYPE, file));
        CompletableFuture<ServiceException> reported = new CompletableFuture<>();
        board.onStoreFailure(reported::complete);
        assertThat(get(reported)).hasMessageContaining("no-folder");
        board.edit(now -> now.votes().increment(5));
        assertFails(board.stored(), 0);
        get(board.synced());
        assertThat(get(online().open("board", Board.TYPE)).<Long>read(now -> now.votes().value())).isEqualTo(5);
    }
}
