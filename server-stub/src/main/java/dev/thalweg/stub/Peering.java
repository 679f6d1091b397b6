package dev.thalweg.stub;

import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.sync.internal.SyncBridge;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Synchronizes local-first documents with other servers. It pulls and pushes the events of each document that is open
 * here, one document after another. Documents that are open only on the other server are synchronized by that one if it
 * has this server as a peer.
 */
final class Peering implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(Peering.class);
    private static final double PAUSE = 500;
    private static final double LONGEST_PAUSE = 30_000;
    private static final JsonObject USER = JsonObject.builder().put("id", "peer").put("name", "peer").build();

    private record Way(DocumentKey document, String peer) {}

    private final JvmPlatform machine = new JvmPlatform();
    private final ThalwegServer server;
    private final List<String> peers;
    private final Map<String, String> keys;
    /* The retry delay of each unreachable peer, and the time of the next attempt. */
    private final Map<String, Double> pauses = new HashMap<>();
    private final Map<String, Double> until = new HashMap<>();

    private Peering(ThalwegServer server, List<String> peers, Map<String, String> keys) {
        this.server = server;
        this.peers = peers;
        this.keys = keys;
    }

    /**
     * Starts synchronizing.
     *
     * @param keys by tenant, equal on all servers
     */
    static Peering start(ThalwegServer server, List<String> peers, Map<String, String> keys) {
        Peering peering = new Peering(server, List.copyOf(peers), Map.copyOf(keys));
        var _ = peering.machine.run(peering::round);
        return peering;
    }

    private Platform platform() {
        return machine.platform();
    }

    private void round() {
        ArrayDeque<Way> ways = new ArrayDeque<>();
        double now = platform().timers().now();
        for (DocumentKey document : server.syncDocuments()) {
            for (String peer : peers) {
                if (now >= until.getOrDefault(peer, 0.0)) {
                    ways.add(new Way(document, peer));
                }
            }
        }
        next(ways);
    }

    private void next(ArrayDeque<Way> ways) {
        Way way = ways.poll();
        if (way == null) {
            platform().timers().schedule(PAUSE, this::round);
            return;
        }
        new SyncBridge(transport(server.address(), way.document()), transport(way.peer(), way.document()),
                SyncLimits.DEFAULT.maxPull()).carry(new Outcome<>() {
                    @Override
                    public void succeeded(Integer carried) {
                        pauses.remove(way.peer());
                        next(ways);
                    }

                    @Override
                    public void failed(Failure failure) {
                        LOG.log(System.Logger.Level.DEBUG, "{0} and {1}: {2}", way.document(), way.peer(),
                                failure.message());
                        if (failure.retryable()) {
                            double pause = Math.min(LONGEST_PAUSE, 2 * pauses.getOrDefault(way.peer(), PAUSE));
                            pauses.put(way.peer(), pause);
                            until.put(way.peer(), platform().timers().now() + pause);
                            ways.removeIf(other -> other.peer().equals(way.peer()));
                        }
                        next(ways);
                    }
                });
    }

    private HttpSyncTransport transport(String base, DocumentKey document) {
        String key = keys.getOrDefault(document.tenantId(), "");
        return new HttpSyncTransport(platform().http(), base, () -> key.isEmpty() ? ""
                : new InsecureTokens(key, USER).sign(document.tenantId(), document.documentId(),
                        platform().timers().now()));
    }

    @Override
    public void close() {
        machine.close();
    }
}
