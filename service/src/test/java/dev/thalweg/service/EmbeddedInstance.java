package dev.thalweg.service;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.Projection;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * An application with an embedded service, a rule and a projection. It prints each change of its health, and uses only the
 * API of 58de32c2, so that it also runs with that release. Arguments: the URL of the database, and two ports.
 */
final class EmbeddedInstance {
    static final String KEY = "the key of the instances in this test";
    static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    static final String TABLES = "CREATE TABLE public.projected (id TEXT PRIMARY KEY, content TEXT);"
            + " CREATE TABLE public.hanging (id TEXT PRIMARY KEY)";

    private EmbeddedInstance() {}

    public static void main(String[] arguments) throws Exception {
        String database = arguments[0];
        EmbeddedService service = EmbeddedService.builder().tenant("tinylicious", KEY)
                .postgres(database, "postgres", null).port(Integer.parseInt(arguments[1]))
                .cluster("127.0.0.1", Integer.parseInt(arguments[2])).rule(EditRule.of(TYPE, id -> true, edit -> {
                    if (edit.after().has("forbidden")) {
                        edit.reject("The key is forbidden");
                    }
                })).projection(Projection.of("contents", TYPE, id -> true, state -> project(database, state))).start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                service.close();
            } catch (ServerException e) {
                e.printStackTrace();
            }
        }));
        for (String printed = "";; Thread.sleep(Duration.ofMillis(200))) {
            String health = service.health().up() ? "health: up" : "health: down";
            if (!health.equals(printed)) {
                System.out.println(health);
                printed = health;
            }
        }
    }

    static String content(SharedMap map) {
        return map.keys().stream().sorted().map(key -> key + "=" + map.get(key)).collect(Collectors.joining(" "));
    }

    private static void project(String database, Projection.State<SharedMap> state)
            throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection(database + "&socketTimeout=10", "postgres", null);
                PreparedStatement hangs = connection.prepareStatement("SELECT 1 FROM public.hanging WHERE id = ?");
                PreparedStatement upsert = connection.prepareStatement("INSERT INTO public.projected VALUES (?, ?)"
                        + " ON CONFLICT (id) DO UPDATE SET content = excluded.content")) {
            hangs.setString(1, state.documentId());
            while (true) {
                try (ResultSet row = hangs.executeQuery()) {
                    if (!row.next()) {
                        break;
                    }
                }
                Thread.sleep(Duration.ofMillis(500));
            }
            upsert.setString(1, state.documentId());
            upsert.setString(2, state.read(EmbeddedInstance::content));
            upsert.executeUpdate();
        }
    }
}
