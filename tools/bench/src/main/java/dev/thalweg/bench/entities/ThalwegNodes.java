package dev.thalweg.bench.entities;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.jvm.Shared;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EventPage;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Thalweg with its defaults, and a database for each node. */
public final class ThalwegNodes implements Nodes {
    private static final String PREFIX = "counter-";

    private final List<Shared<EntityKind<Integer, Integer, Integer>>> kinds;
    private final String[] offsets = {EntityKind.START, EntityKind.START, EntityKind.START};
    private long stored;

    private static final class Counter implements EventSourced<Integer, Integer, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<Integer> handle(Integer total, Integer amount) {
            return List.of(amount);
        }

        @Override
        public Integer apply(Integer total, Integer amount) {
            return total + amount;
        }

        @Override
        public JsonValue writeEvent(Integer amount) {
            return JsonValue.of(amount);
        }

        @Override
        public Integer readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "amount", 0, Integer.MAX_VALUE);
        }

        @Override
        public JsonValue writeState(Integer total) {
            return writeEvent(total);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return readEvent(json);
        }
    }

    /** @param url of an empty database */
    public ThalwegNodes(String url) throws IOException, SQLException {
        Map<String, InetSocketAddress> addresses = new HashMap<>();
        for (int i = 0; i < COUNT; i++) {
            addresses.put("n" + i, new InetSocketAddress(InetAddress.getLoopbackAddress(), ChildProcess.freePort()));
        }
        var secret = new TcpMessenger.Secret(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        List<CompletableFuture<Shared<EntityKind<Integer, Integer, Integer>>>> opening = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url + "&currentSchema=n" + i);
            pool.setMaximumPoolSize(CONNECTIONS);
            try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("CREATE SCHEMA n" + i);
            }
            opening.add(ReplicaNode.open("n" + i, addresses, secret, SqlJournal.postgresql(pool)).join()
                    .entities(PREFIX, new Counter()));
        }
        kinds = opening.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public CompletionStage<?> command(int node, String id) {
        return kinds.get(node).<Integer>ask((kind, answer) -> kind.command(PREFIX + id, 1, answer));
    }

    /* Reads the events as a projection does. */
    @Override
    public long storedEvents() {
        for (int i = 0; i < COUNT; i++) {
            for (boolean more = true; more;) {
                String offset = offsets[i];
                var page = kinds.get(i).<EventPage<Integer>>ask((kind, answer) -> kind.events(offset, 5000, answer))
                        .join();
                stored += page.events().size();
                offsets[i] = page.next();
                more = page.more();
            }
        }
        return stored;
    }
}
