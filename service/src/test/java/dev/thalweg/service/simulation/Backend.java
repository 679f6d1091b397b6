package dev.thalweg.service.simulation;

import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.server.internal.http.history.RestoreRequests;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.service.internal.retention.Cleaning;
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
    /** Whether a lock has been requested since the last unlocking. */
    boolean mayBeLocked;

    private final World world;
    private final Oracle oracle;
    private final Scheduler.Program program;
    private final Link link;
    private final DocumentVersions history;
    /* The points of the named versions. */
    private final List<Integer> versions = new ArrayList<>();

    Backend(World world) {
        this.world = world;
        oracle = world.oracle;
        program = world.scheduler.start();
        link = new Link(world, program, user, null, null);
        history = new DocumentVersions(world.services(link, program), Node.KEY.documentId());
    }

    private static int number(JsonObject object, String name) {
        return (int) ((JsonNumber) object.get(name)).value();
    }

    private <T> Outcome<T> call(String name, int point, Consumer<T> next) {
        return world.call(name, program, next, failure -> expected(name, point, failure));
    }

    private void expected(String name, int point, Failure failure) {
        oracle.require(
                failure.retryable() || oracle.kept.mayLack(point) && (failure.code() == GONE || failure.code() == 404),
                Invariant.HISTORY_IS_KEPT, () -> name + " fails: " + failure);
    }

    /** Returns null after a temporary failure. */
    JsonObject manage(ManagementRequest request, String target, JsonObject arguments) {
        try {
            return world.node.management.answer(request, Node.KEY.tenantId(), target, arguments);
        } catch (Refusal e) {
            oracle.require(e.status() >= 500, Invariant.ENDS, () -> request + " fails: " + e.getMessage());
            return null;
        } catch (ProtocolException | StoreException e) {
            throw new Violation(e);
        }
    }

    // ---- locks

    boolean lock(Random random) {
        List<String> except = random.nextBoolean() ? List.of() : List.of(Board.COMMENTS);
        oracle.lockExcept = null;
        mayBeLocked = true;
        JsonObject result = manage(ManagementRequest.LOCK, Node.KEY.documentId(),
                JsonObject.of("except", JsonArray.ofStrings(except)));
        world.note("the lock except " + except + " gives " + result);
        if (result == null) {
            return false;
        }
        oracle.lockExcept = except;
        try {
            oracle.require(StoredLock.of(world.database.contents.header(Node.KEY)).locked(), Invariant.AS_INTENDED,
                    () -> "a lock is confirmed, but not stored");
        } catch (ProtocolException e) {
            throw new Violation(e);
        }
        oracle.operations.tailMap(number(result, "sequenceNumber") + 1).forEach((number, operation) -> {
            View before = oracle.at(number - 1);
            oracle.at(number).without(before).forEach(entry -> oracle.require(
                    except.contains(entry.part()) || operation.author().role() == Role.MANAGER,
                    Invariant.NOTHING_FORBIDDEN, () -> "the document has got after its lock " + entry));
        });
        return true;
    }

    boolean unlock() {
        oracle.lockExcept = null;
        boolean unlocks = mayBeLocked
                && manage(ManagementRequest.UNLOCK, Node.KEY.documentId(), JsonObject.EMPTY) != null;
        mayBeLocked &= !unlocks;
        return unlocks;
    }

    // ---- the history

    /* Mostly a recent one. Returns -1 for one with a doubled item. */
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
            expected("a restore", point, Failure.permanent(e.status(), e.getMessage()));
            return false;
        } catch (ProtocolException | StoreException e) {
            throw new Violation(e);
        }
        world.note(caller + " restores #" + point);
        Oracle.Restore restore = new Oracle.Restore(point);
        Link own = new Link(world, node.threads, caller, null, restore);
        own.latency = 1 + random.nextInt(10);
        Restorer.run(world.services(own, node.threads).withClient(HistoryReplicas.RESTORER), request, 20_000,
                e -> oracle.report(new Violation(e)), world.call("the restore", node.threads, result -> {
                    world.note("the restore gives " + result);
                    oracle.restored(restore, number(result, "sequenceNumber"));
                }, failure -> {
                    if (failure.code() != 403) {
                        expected("a restore", point, failure);
                    } else {
                        oracle.require(own.restricted || failure.message().equals(Board.REASON + "is closed")
                                || failure.message().endsWith("removed for good") && oracle.kept.mayLack(point),
                                Invariant.PERMITTED_IS_ACCEPTED, () -> "a restore was rejected: " + failure.message());
                    }
                }));
        return true;
    }

    boolean saveVersion(Random random) {
        int point = Math.max(0, point(random));
        oracle.kept.named.add(point);
        history.request(HistoryRequest.SAVE_VERSION,
                JsonObject.builder().put("name", "Draft").put("sequenceNumber", point).build(),
                call("saving a version", point, version -> {
                    world.note("a version has #" + point);
                    versions.add(point);
                    link.summary(View.text(version.get("id")), call("reading a version", point, summary -> {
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
            expected("openAt", point, failure);
        }));
    }

    boolean erase(Random random) {
        erase(random.nextBoolean() ? world.head() : Math.max(0, point(random)));
        return true;
    }

    private void erase(int point) {
        int[] later = {-1};
        oracle.kept.erasing = true;
        versions.removeIf(version -> version < point);
        boolean[] ended = {false};
        history.request(HistoryRequest.ERASE, JsonObject.of("sequenceNumber", JsonValue.of(point)),
                world.call("the erasure", program, result -> {
                    ended[0] = true;
                    erased(number(result, "oldest"));
                    world.note("the erasure before #" + point + " keeps #" + number(result, "oldest"));
                    oracle.requireOnly("the erased history", world.database.dump(),
                            Math.min(point, number(result, "oldest")), Integer.MAX_VALUE);
                }, failure -> {
                    ended[0] = true;
                    if (failure.code() == CONFLICT) {
                        later[0] = Integer.parseInt(failure.message().replaceAll(".* ", ""));
                    } else {
                        expected("the erasure", point, failure);
                        erased(world.head());
                    }
                }));
        world.scheduler.until(() -> ended[0], 30_000);
        oracle.kept.erasing = false;
        versions.removeIf(version -> version < point);
        if (later[0] >= 0) {
            erase(later[0]);
        }
    }

    /* An erasure also collects what its point lacks. */
    private void erased(int oldest) {
        oracle.kept.erased(oldest);
        oracle.items().forEach(item -> item.collectable |= item.lastPoint >= 0 || !item.arrived);
    }

    // ---- background jobs

    /** Lets time pass without clients, in which the service collects what has no handle and deletes old operations. */
    boolean expire(long millis) {
        world.scheduler.advance(6000);
        world.scheduler.skip(millis);
        oracle.kept.release(world.scheduler.now() - Node.RETENTION + World.PATIENCE_MILLIS);
        world.scheduler.advance(1);
        Node node = world.node;
        node.run(document -> {
            if (!document.hasWriters() && node.replicas.collection().appliesTo(Node.KEY)
                    && document.replica() != null) {
                node.replicas.collection().collect(document, world.scheduler.now());
                oracle.kept.collected(document.replica().container());
            }
            return true;
        });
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
        } finally {
            oracle.kept.cleaned(world.scheduler.now(), world.database, world.head());
        }
    }
}
