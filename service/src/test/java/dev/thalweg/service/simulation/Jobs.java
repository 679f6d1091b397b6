package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SimulatedClient;
import dev.thalweg.schema.DocumentType;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The projection and the migrations of the application's backend. They block the step that runs them. */
final class Jobs implements AutoCloseable {
    final Reviews reviews;

    private final World world;
    private final Oracle oracle;
    private final Tab tab;
    private final SimulatedClient client;
    private final RunningProjection projection;
    /* What happens during the next call of the projection, or null. */
    private Runnable meanwhile;
    private View projected;
    /* The last sequence number whose users the projection has been told. */
    private int told;
    private int calls;

    Jobs(World world, User user) {
        this.world = world;
        oracle = world.oracle;
        tab = new Tab(world, "the backend", user, 1);
        tab.link.latency = 4;
        client = new SimulatedClient(tab.program, tab.program::inside, this::await, world.ids, tab.link);
        reviews = new Reviews(world, client);
        projection = client.project(Projection.of("table", DocumentType.of(Board.type(1).schema()), id -> true,
                this::handle).withPause(Duration.ZERO));
    }

    private void await(BooleanSupplier done) {
        if (!world.scheduler.until(done, World.PATIENCE_MILLIS)) {
            oracle.report(new Violation(Invariant.ENDS, "a call of the backend does not complete"));
            oracle.throwIfViolated();
        }
    }

    /** Polls the feed once. In an aimed step, a user edits during the call, and the feed is polled again. */
    boolean project(int slot, Random random) {
        int before = calls;
        Tab editor = world.aimed ? world.tab(slot) : null;
        meanwhile = editor == null ? null : () -> {
            Edits.make(world, editor, random, Edits::anything);
            world.scheduler.advance(100);
            SimulatedClient.poll(projection);
        };
        SimulatedClient.poll(projection);
        meanwhile = null;
        return calls > before;
    }

    private void handle(Projection.State<Container> state) {
        calls++;
        try {
            projected = state.read(container -> {
                View view = new View(container);
                if (view.doubled.isEmpty()) {
                    Board.type(1).in(container).root().value();
                }
                return view;
            });
        } catch (RuntimeException e) {
            oracle.report(new Violation(e));
            throw e;
        }
        oracle.read("the projection", state.sequenceNumber(), projected);
        checkUsers(state.users(), tab.link.editsAskedAt);
        if (meanwhile != null) {
            meanwhile.run();
        }
    }

    private void checkUsers(Set<String> users, int head) {
        Set<String> required = new TreeSet<>();
        Set<String> possible = new TreeSet<>();
        oracle.operations.subMap(told, false, head, true).forEach((number, operation) -> {
            possible.add(operation.author().user().name);
            if (oracle.at(number) != oracle.at(number - 1) && !oracle.kept.mayLack(operation.author().since())) {
                required.add(operation.author().user().name);
            }
        });
        oracle.require(users.containsAll(required) && possible.containsAll(users), Invariant.ALL_AGREE,
                () -> "the projection is told other users; " + users + " instead of " + required);
        told = head;
    }

    /** Lets the projection catch up, and checks what it has written last. */
    void finish() {
        // No later message makes up for an edit that the feed misses during this call.
        meanwhile = calls == 0 ? null : () -> world.runningTabs().stream().limit(1).forEach(editor -> {
            Edits.make(world, editor, new Random(0), Edits::setKey);
            await(editor::isIdle);
            SimulatedClient.poll(projection);
        });
        SimulatedClient.poll(projection);
        meanwhile = null;
        for (int i = 0; i < 100 && projection.backlog() != 0; i++) {
            world.scheduler.advance(1000);
            SimulatedClient.poll(projection);
        }
        oracle.require(projected != null && projection.backlog() == 0, Invariant.ENDS,
                () -> "the projection does not catch up");
        oracle.throwIfViolated();
        oracle.read("the projection", world.head(), projected);
        reviews.finish();
        oracle.throwIfViolated();
    }

    /** Adds the missing parts and gives a card a title, also in a locked document. In an aimed step, a user edits too. */
    boolean migrate(int slot, Random random) {
        List<String> cards = oracle.latest().names().stream().filter(View::isCard).toList();
        if (cards.isEmpty()) {
            return false;
        }
        int began = world.head();
        String card = cards.get(random.nextInt(cards.size()));
        if (world.aimed) {
            Tab editor = world.tab(slot);
            editor.program.schedule(random.nextInt(70), () -> Edits.make(world, editor, random, Edits::setField));
        }
        Oracle.Item title = oracle.create('v', tab.user, card + "/title");
        title.abandoned = true;
        tab.intents.pending.clear();
        MigrationProgress result = client.migrate(Migration.of(title.name,
                DocumentType.of(Board.type(world.release).schema()), id -> true,
                (id, container) -> setTitle(container, card, title.name)).includingLocked())
                .exceptionally(failure -> null).join();
        world.note("the migration gives " + result);
        oracle.require(result == null || !result.failed().isEmpty() || title.arrived
                || oracle.item(card).lastPoint >= began, Invariant.AS_INTENDED,
                () -> "a migration has succeeded without its edit");
        return title.arrived;
    }

    private void setTitle(Container container, String card, String title) {
        TreeNode node = Edits.cards(container).stream().filter(each -> Edits.id(each).equals(card)).findFirst()
                .orElse(null);
        if (node != null && !JsonValue.of(title).equals(node.value("title"))) {
            Change change = new Change(tab, container, new View(container), container.sequenceNumber());
            node.set("title", TreeContent.of(JsonValue.of(title)));
            change.writes.add(card + "/title");
            change.complete(new View(container));
            tab.intents.pending.add(change);
        }
    }

    @Override
    public void close() {
        world.scheduler.clear();
        tab.program.turn(client::close);
        world.scheduler.advance(0);
    }
}
