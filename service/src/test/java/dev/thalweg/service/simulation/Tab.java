package dev.thalweg.service.simulation;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A page of the application that has the document open, with or without a store, until it is closed or crashes. */
final class Tab {
    private static final DocumentUrl URL = new DocumentUrl(ServiceEndpoint.at("http://service.invalid", "acme"),
            Node.KEY.documentId());

    final User user;
    final int release;
    final Scheduler.Program program;
    final Link link;
    final WriteFaults faults = new WriteFaults();
    /** The items that are lost if the program ends now. */
    final List<Oracle.Item> unsaved = new ArrayList<>();
    final Intents intents;
    final UndoSteps steps;

    /** Null until the document is open. */
    Container container;
    UndoRedoStackManager undo;
    /** Null if it has no store. */
    Device device;
    boolean isDraft;
    boolean hasConnected;
    /** When it last had all its edits acknowledged, in milliseconds. */
    long savedAt;

    private final World world;
    private final String name;
    private StoredContainer stored;
    private int openedAt;

    Tab(World world, String name, User user, int release) {
        this.world = world;
        this.name = name;
        this.user = user;
        this.release = release;
        program = world.scheduler.start();
        link = new Link(world, program, user, this, null);
        intents = new Intents(world, this);
        steps = new UndoSteps(world.oracle, this);
    }

    /**
     * Begins to open the document. If there is no network, the page may be closed again.
     *
     * @param disk null for no store
     */
    void open(Device disk) {
        device = disk;
        openedAt = world.head();
        ContainerServices services = world.services(link, program);
        ContainerSchema schema = Board.type(release).schema();
        Consumer<Outcome<Container>> online = loaded -> Container.load(services, URL.documentId(), schema, loaded);
        world.note(name + " opens release " + release + (disk != null ? " with a store" : ""));
        if (disk == null) {
            program.turn(() -> online.accept(world.call(name + " opens", program, this::opened, this::notOpened)));
            return;
        }
        DeviceStore store = disk.store(program, world.ids, faults, this::kill);
        program.turn(() -> StoredContainer.open(store, URL, services, schema, online,
                world.call(name + " opens", program, result -> {
                    stored = result;
                    opened(result.container());
                    stored.onFailure(failure -> world.note(name + " cannot store: " + failure.message()));
                    stored.onUnsentWork((work, received) -> {
                        receive(work.document(), work.edits());
                        received.succeeded(true);
                    });
                }, this::notOpened)));
    }

    private void notOpened(Failure failure) {
        world.oracle.require(failure.retryable()
                || failure.code() == 410 && world.oracle.kept.mayLack(device == null ? openedAt : 0), Invariant.ENDS,
                () -> "the document does not open: " + failure);
        kill();
    }

    private void opened(Container first) {
        follow(first);
        if (first.dirty()) {
            intents.joined(new View(first));
        }
        first.onReturnedWork(work -> {
            receive(work.document(), work.edits());
            work.dismiss();
        });
    }

    /** Shows a container to the user, and its events to the oracle. */
    void show(Container next) {
        container = next;
        undo = Board.type(release).recordEdits(next);
        steps.clear();
        hasConnected = false;
        next.onRejectedEdit(edit -> {
            world.note(name + " is rejected: " + edit.reason());
            intents.rejected(edit);
        });
        next.onEditRefused(edit -> intents.doubt());
        next.subscribe(event -> {
            if (event instanceof ContainerEvent.ListenerFailed failed) {
                world.oracle.report(new Violation(failed.failure()));
            } else if (event instanceof ContainerEvent.ChannelQuarantined
                    || event instanceof ContainerEvent.OperationUnreadable
                    || event instanceof ContainerEvent.Closed && next == container && !program.ended() && !isDraft) {
                world.oracle.report(new Violation(Invariant.NO_ERRORS, event.toString().replace('[', ' ')));
            } else if (next == container) {
                on(event);
            }
        });
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Sequenced sequenced) {
            int number = sequenced.message().sequenceNumber();
            Oracle.Operation operation = world.oracle.operations.get(number);
            if (sequenced.local()) {
                intents.acknowledged.add(number);
            } else if (operation != null) {
                steps.received(number, operation.author());
            }
            return;
        } else if (event instanceof ContainerEvent.Saved || event instanceof ContainerEvent.ConnectionChanged) {
            hasConnected |= container.connectionState() == ConnectionState.CONNECTED;
            savedAt = world.scheduler.now();
            // The page may repair something in this turn.
            program.execute(intents::settleIfSaved);
        }
        if (World.VERBOSE) {
            world.note(name + " " + event);
        }
    }

    private void follow(Container next) {
        show(next);
        next.replaceWhenOutdated(replacement -> {
            world.note(name + " has loaded the document again");
            Container previous = container;
            // With a store, another page may have sent its edits in another form.
            world.oracle.require(stored != null || world.oracle.kept.mayLack(previous.sequenceNumber() - 1),
                    Invariant.HISTORY_IS_KEPT, () -> "a page has had to load the document again");
            if (stored != null || !replacement.unsent().isEmpty()) {
                intents.doubt();
            }
            follow(replacement.container());
            if (stored == null && !replacement.unsent().isEmpty()) {
                receive(previous, replacement.unsent());
            }
        });
    }

    private void receive(Container document, List<UnsentEdit> edits) {
        View view = new View(document);
        world.note(name + " gets back " + view.without(world.oracle.latest()) + ": " + edits.getFirst().reason());
        user.returned.addAll(view.names());
        edits.forEach(edit -> world.oracle.reasons.add(edit.reason()));
        intents.joined(view);
    }

    boolean isOpen() {
        return container != null && !program.ended();
    }

    /** Returns whether it may be unable to catch up for lack of history, so that it has to load the document again. */
    boolean isOutdated() {
        return container != null && container.connectionState() != ConnectionState.CONNECTED
                && world.oracle.kept.mayLack(container.sequenceNumber() - 1);
    }

    boolean hasStore() {
        return stored != null;
    }

    /** Returns whether it is connected and has nothing to send or to receive. */
    boolean isIdle() {
        return isOpen() && container.connectionState() == ConnectionState.CONNECTED && !container.dirty()
                && container.sequenceNumber() == world.head();
    }

    /** Returns what the user sees, and checks it if nothing is pending. */
    View look() {
        View view = new View(container);
        if (!container.dirty()) {
            world.oracle.read("a page", container.sequenceNumber(), view);
        }
        return view;
    }

    /** Waits for the store. From then on, the edits so far must survive a crash. */
    void save(Runnable next) {
        List<Oracle.Item> saved = List.copyOf(unsaved);
        stored.whenStored(world.call(name + " saves", program, done -> {
            unsaved.removeAll(saved);
            next.run();
        }, failure -> {}));
    }

    /** Ends the program at once. */
    void kill() {
        world.note(name + " ends");
        unsaved.forEach(item -> item.abandoned = true);
        if (device != null && !program.ended()) {
            device.left.addAll(intents.stored());
        }
        program.end();
        link.cut();
    }

    @Override
    public String toString() {
        return name;
    }
}
