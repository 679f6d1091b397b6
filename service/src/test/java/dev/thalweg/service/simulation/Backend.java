package dev.thalweg.service.simulation;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.DocumentVersions;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.Replay;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.MigrationClients;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.server.http.internal.rest.Refusal;
import dev.thalweg.server.http.internal.rest.RestoreRequests;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.retention.Cleaning;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** What the application's backend and the service's background jobs do. Each method returns whether it did anything. */
final class Backend {
    private static final int CONFLICT = 409;
    private static final int GONE = 410;

    final User user = new User(World.BACKEND, Role.MANAGER);

    private final World world;
    private final Oracle oracle;
    private final Scheduler.Program program;
    private final Link link;
    private final DocumentVersions history;
    /* The points of the named versions. */
    private final List<Integer> versions = new ArrayList<>();
    private final List<JsonValue> handled = new ArrayList<>();
    private View projected;
    private boolean projecting;
    private boolean expired;

    Backend(World world) {
        this.world = world;
        oracle = world.oracle;
        program = world.scheduler.start();
        link = new Link(world, program, user, null);
        history = new DocumentVersions(world.services(link, program), Node.KEY.documentId());
    }

    private static int number(JsonObject object, String name) {
        return (int) ((JsonNumber) object.get(name)).value();
    }

    private <T> Outcome<T> call(String name, Consumer<T> next) {
        return world.call(name, program, next, failure -> expected(name, failure));
    }

    private void expected(String name, Failure failure) {
        oracle.require(failure.retryable() || expired && (failure.code() == GONE || failure.code() == 404),
                Invariant.ENDS, () -> name + " fails: " + failure);
    }

    /* Returns null after a temporary failure. */
    private JsonObject manage(ManagementRequest request, String target, JsonObject arguments) {
        try {
            return world.node.management.answer(request, Node.KEY.tenantId(), target, arguments);
        } catch (Refusal e) {
            oracle.require(e.status() >= 500, Invariant.ENDS, () -> request + " fails: " + e.getMessage());
            return null;
        } catch (ProtocolException | StoreException e) {
            throw new Violation(e);
        }
    }

    // ---- locks and migrations

    boolean lock(Random random) {
        List<String> except = random.nextBoolean() ? List.of() : List.of(Board.COMMENTS);
        oracle.lockExcept = null;
        oracle.everLocked = true;
        JsonObject result = manage(ManagementRequest.LOCK, Node.KEY.documentId(),
                JsonObject.of("except", JsonArray.ofStrings(except)));
        oracle.lockExcept = result == null ? null : except;
        world.note("the lock except " + except + " gives " + result);
        return result != null;
    }

    boolean unlock() {
        oracle.lockExcept = null;
        return oracle.everLocked && manage(ManagementRequest.UNLOCK, Node.KEY.documentId(), JsonObject.EMPTY) != null;
    }

    /** Adds the missing parts and writes a field, also in a locked document. An attempt ends with its connection. */
    boolean migrate(Random random) {
        Tab tab = new Tab(world, "the migration", user, world.release);
        ContainerServices services = world.services(tab.link, tab.program);
        Client usual = services.client();
        tab.open(services.withClient(new Client(usual.mode(), false, MigrationClients.OF_LOCKED, usual.environment(),
                usual.user(), usual.scopes())), false);
        boolean edits = world.scheduler.until(
                () -> tab.isOpen() && tab.container.connectionState() == ConnectionState.CONNECTED, 1000)
                && Edits.make(world, tab, random, Edits::setField);
        if (!edits) {
            tab.kill();
            return false;
        }
        tab.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Saved || event instanceof ContainerEvent.Nacked
                    || event instanceof ContainerEvent.ConnectionChanged) {
                tab.kill();
            }
        });
        return true;
    }

    // ---- the history

    /* Mostly a recent one. Returns -1 for the moment between a doubled item and its repair. */
    int point(Random random) {
        List<Integer> points = random.nextInt(4) == 0 && !versions.isEmpty() ? versions : oracle.points();
        int point = points.get(Math.max(0, points.size() - 1 - random.nextInt(random.nextBoolean() ? 4 : 20)));
        return oracle.at(point).doubled.isEmpty() ? point : -1;
    }

    boolean restore(User caller, Random random) {
        int point = point(random);
        if (point < 0) {
            return false;
        }
        Node node = world.node;
        Restorer.Request request;
        try {
            request = RestoreRequests.of(node.replicas, Node.KEY, point);
        } catch (HistoryException e) {
            expected("a restore", Failure.permanent(e.status(), e.getMessage()));
            return false;
        } catch (ProtocolException | StoreException e) {
            throw new Violation(e);
        }
        world.note(caller + " restores #" + point);
        caller.editedParts.addAll(List.of(Board.TREE, Board.MAP));
        Link own = new Link(world, node.threads, caller, new Oracle.Restore(point, world.head()));
        own.latency = 1 + random.nextInt(10);
        Restorer.run(world.services(own, node.threads).withClient(Replay.RESTORER), request, 20_000,
                e -> oracle.report(new Violation(e)),
                world.call("the restore", node.threads, result -> world.note("the restore gives " + result),
                        failure -> {
                            if (failure.code() != 403) {
                                expected("a restore", failure);
                            }
                        }));
        return true;
    }

    boolean saveVersion(Random random) {
        int point = Math.max(0, point(random));
        history.request(HistoryRequest.SAVE_VERSION,
                JsonObject.builder().put("name", "Draft").put("sequenceNumber", point).build(),
                call("saving a version", version -> {
                    world.note("a version has #" + point);
                    versions.add(point);
                    link.summary(View.text(version.get("id")), call("reading a version", summary -> {
                        if (summary != null) {
                            oracle.requireOnly("a version", text(summary.tree()), point, point);
                        }
                    }));
                }));
        return true;
    }

    private static String text(SummaryNode node) {
        return node instanceof SummaryNode.Tree tree
                ? String.join(" ", tree.entries().values().stream().map(Backend::text).toList())
                : node instanceof SummaryNode.Blob blob ? String.valueOf(blob.text()) : "";
    }

    boolean openAt(Random random) {
        openAt(Math.max(0, point(random)));
        return true;
    }

    /** Opens the latest point and all named versions. */
    void openAll() {
        openAt(world.head());
        versions.stream().distinct().forEach(this::openAt);
    }

    private void openAt(int point) {
        history.openAt(point, Board.type(world.release).schema(), world.call("openAt", program, container -> {
            oracle.read("openAt", point, new View(container));
            container.dispose();
        }, failure -> {
            oracle.require(failure.retryable() || !versions.contains(point), Invariant.NOTHING_VANISHES,
                    () -> "a named version does not open: " + failure);
            expected("openAt", failure);
        }));
    }

    boolean erase(Random random) {
        erase(random.nextBoolean() ? world.head() : Math.max(0, point(random)));
        return true;
    }

    private void erase(int point) {
        int[] later = {-1};
        expired = true;
        oracle.collected = true;
        versions.removeIf(version -> version < point);
        boolean[] ended = {false};
        history.request(HistoryRequest.ERASE, JsonObject.of("sequenceNumber", JsonValue.of(point)),
                world.call("the erasure", program, result -> {
                    ended[0] = true;
                    world.note("the erasure before #" + point + " keeps #" + number(result, "oldest"));
                    oracle.requireOnly("the erased history", world.database.dump(),
                            Math.min(point, number(result, "oldest")), Integer.MAX_VALUE);
                }, failure -> {
                    ended[0] = true;
                    if (failure.code() == CONFLICT) {
                        later[0] = Integer.parseInt(failure.message().replaceAll(".* ", ""));
                    } else {
                        expected("the erasure", failure);
                    }
                }));
        world.scheduler.until(() -> ended[0], 30_000);
        versions.removeIf(version -> version < point);
        if (later[0] >= 0) {
            erase(later[0]);
        }
    }

    // ---- background jobs

    /** Lets a day pass without clients, in which the service collects what has no handle and deletes old operations. */
    boolean expire() {
        expired = true;
        oracle.collected = true;
        world.scheduler.advance(6000);
        world.scheduler.skip(25 * Node.RETENTION);
        world.scheduler.advance(1);
        Node node = world.node;
        node.run(document -> !document.hasWriters() && node.replicas.collection().appliesTo(Node.KEY)
                && document.replica() != null ? node.replicas.collection().collect(document, world.scheduler.now())
                        : null);
        world.scheduler.advance(10);
        return clean();
    }

    boolean clean() {
        try {
            world.note("retention deletes "
                    + Cleaning.once(world.node.store, Node.KEY, Node.RETENTION, world.scheduler.now()).operations()
                    + " messages");
            return true;
        } catch (StoreException e) {
            return false;
        }
    }

    /** Polls the feed of changed documents once, and reads the document if it is due. */
    boolean project() {
        if (projecting) {
            return false;
        }
        JsonObject page = manage(ManagementRequest.POLL_FEED, "table",
                JsonObject.builder().put("consumer", "backend").put("handled", new JsonArray(handled)).build());
        handled.clear();
        for (JsonValue due : ((JsonArray) page.get("documents")).values()) {
            JsonObject entry = (JsonObject) due;
            JsonObject edits = manage(ManagementRequest.EDITS, Node.KEY.documentId(),
                    JsonObject.of("created", entry.get("created"), "from", entry.get("sequenceNumber")));
            JsonObject done = entry.with("created", edits.get("created")).with("sequenceNumber",
                    edits.get("sequenceNumber"));
            if (edits.get("edited").equals(JsonValue.of(true))) {
                read(done);
            } else {
                handled.add(done);
            }
        }
        return projecting;
    }

    private void read(JsonObject done) {
        int release = world.release;
        projecting = true;
        history.openLatest(Board.type(release).schema(), world.<Container>call("the projection", program, container -> {
            projecting = false;
            projected = new View(container);
            oracle.read("the projection", container.sequenceNumber(), projected);
            if (projected.doubled.isEmpty()) {
                Board.type(release).in(container).root().value();
            }
            container.dispose();
            handled.add(done);
        }, failure -> {
            projecting = false;
            expected("the projection", failure);
        }));
    }

    /** Returns what the projection has written last. */
    View projected() {
        return projected;
    }
}
