package dev.thalweg.game;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedTable;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.Field;
import dev.thalweg.schema.Reading;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The JVM host: the service, the page, and a thread for each room with players. */
public final class GameServer {
    private static final int MAX_ROOMS = 200;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / Loop.TICKS_PER_SECOND;
    /* Only this column is written, so a player can change the name at the same time. */
    private static final Codec<Double> SCORE = Codecs
            .object(Field.<Double, Double>of("score", Codecs.NUMBER, score -> score), score -> score);

    private final CompletableFuture<ThalwegClient> client = new CompletableFuture<>();
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    private GameServer() {}

    /** Takes the port, the folder for documents, and the folder of the page. */
    public static void main(String[] args) throws InterruptedException {
        GameServer game = new GameServer();
        ServerOptions options = ServerOptions.DEFAULT.withAddress("127.0.0.1", Integer.parseInt(args[0]))
                .withPages(Path.of(args[2])).withEndpoint("/start", game::start);
        try (ThalwegServer server = ThalwegServer.start(options, SqliteStore.open(Path.of(args[1])))) {
            game.client.complete(ThalwegClient.at(server.address(),
                    new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Loop")));
            Thread.currentThread().join();
        } catch (ServerException | StoreException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /* Pages call this whenever their room has no loop. */
    private synchronized JsonObject start(JsonObject request) throws ProtocolException {
        String room = request.string("room");
        if (!room.matches("[a-z0-9-]{1,32}")) {
            throw new ProtocolException("The name of a room has 1 to 32 characters of a-z, 0-9 and -");
        }
        if (!running.contains(room) && running.size() >= MAX_ROOMS) {
            throw new ProtocolException("All " + MAX_ROOMS + " rooms are in use");
        }
        boolean started = running.add(room);
        if (started) {
            Thread.ofPlatform().name("room " + room).start(() -> play(room));
        }
        return JsonObject.of("started", JsonValue.of(started));
    }

    private void play(String room) {
        try (SharedDocument<Tables> document = client.join().openTables(room).join()) {
            Loop loop = new Loop(new DocumentRoom(document, document.presence("move", Codecs.JSON),
                    document.presence("world", Codecs.JSON)));
            long due = System.nanoTime();
            while (loop.tick()) {
                // Ticks that were missed are skipped.
                due = Math.max(due + TICK_NANOS, System.nanoTime());
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.remove(room);
        }
    }

    private record DocumentRoom(SharedDocument<Tables> document, PresenceValue<JsonValue> move,
            PresenceValue<JsonValue> world) implements Room {
        @Override
        public List<JsonValue> moves() {
            return move.others().stream().map(PresenceValue.Other::value).toList();
        }

        @Override
        public void show(JsonObject next) {
            world.set(next);
        }

        @Override
        public void addPoints(String player, int points) {
            document.edit(tables -> {
                TypedTable<Double> scores = tables.table("players", SCORE);
                Reading<Double> score = scores.get(player);
                if (!(score instanceof Reading.Absent)) {
                    scores.upsert(player, score.orElse(0.0) + points);
                }
            });
        }
    }
}
