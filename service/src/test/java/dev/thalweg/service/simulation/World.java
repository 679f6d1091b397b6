package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.internal.session.Replicas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run: a service, a backend, and three users with two tabs each. */
final class World {
    static final String BACKEND = "backend";
    static final int TABS = 6;
    /** Whether the trace has all messages and events. */
    static final boolean VERBOSE = Boolean.getBoolean("thalweg.simulation.verbose");
    static final int PATIENCE_MILLIS = 300_000;

    private record Call(String name, Scheduler.Program caller) {}

    final Scheduler scheduler = new Scheduler();
    final LoopbackIds ids = new LoopbackIds(1);
    final Oracle oracle = new Oracle(scheduler::now);
    final Database database = new Database(scheduler, new Timeline(this)::written);
    final List<Link> links = new ArrayList<>();
    final List<String> trace = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    final Backend backend;
    final Jobs jobs;
    final Drafts drafts = new Drafts(this);
    Node node;
    /** The release of the service and the backend. */
    int release = 1;
    /** Whether the current step is {@linkplain Step#isAimed aimed}. */
    boolean aimed;

    private final List<User> users = List.of(new User("ada", Role.EDITOR), new User("bob", Role.EDITOR),
            new User("cy", Role.EDITOR));
    private final Tab[] tabs = new Tab[TABS];
    /* The pages that were opened on a copy of a store. */
    private final List<Tab> copies = new ArrayList<>();
    private final boolean[] offline = new boolean[TABS];
    private final List<Call> calls = new ArrayList<>();
    /* The release that new pages load. It can be ahead of the service's. */
    int pageRelease = 1;
    private boolean rules;

    World() {
        node = new Node(this, Rules.NONE);
        backend = new Backend(this);
        jobs = new Jobs(this, backend.user);
    }

    /** Creates the document. */
    void begin() {
        Tab creator = new Tab(this, "the creator", backend.user, 1);
        creator.container = Container.create(services(creator.link, creator.program), Board.type(1).schema());
        Edits.initialize(this, creator);
        creator.container.attach(Node.KEY.documentId(), call("the creation", creator.program,
                id -> creator.program.end(), failure -> {}));
        scheduler.until(calls::isEmpty, 1000);
    }

    void note(String line) {
        trace.add("    " + line);
    }

    int head() {
        return database.contents.header(Node.KEY).headSequenceNumber();
    }

    ContainerServices services(Link link, Scheduler.Program program) {
        return new ContainerServices(link, program, ids, Replicas.TYPES);
    }

    /** Returns the outcome of a call that must complete once, unless its program ends. */
    <T> Outcome<T> call(String name, Scheduler.Program caller, Consumer<T> success, Consumer<Failure> failure) {
        Call call = new Call(name, caller);
        calls.add(call);
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                complete(() -> success.accept(value));
            }

            @Override
            public void failed(Failure cause) {
                note(name + " fails: " + cause.code() + " " + cause.message());
                complete(() -> failure.accept(cause));
            }

            private void complete(Runnable next) {
                oracle.require(calls.removeIf(each -> each == call), Invariant.ENDS, () -> name + " completes twice");
                try {
                    next.run();
                } catch (RuntimeException e) {
                    oracle.report(new Violation(e));
                }
            }
        };
    }

    // ---- pages

    User user(int slot) {
        return users.get(slot % users.size());
    }

    /** Returns a tab, which is opened first if necessary. Both of Ada's have a store, and one of each other user. */
    Tab tab(int slot) {
        return tab(slot, tab -> {});
    }

    /** @param prepare receives a new tab before it opens the document */
    Tab tab(int slot, Consumer<Tab> prepare) {
        if (tabs[slot] == null || tabs[slot].program.ended()) {
            Tab tab = new Tab(this, user(slot) + "/" + slot, user(slot), pageRelease);
            tabs[slot] = tab;
            tab.link.setOffline(offline[slot]);
            prepare.accept(tab);
            tab.open(slot == 2 || slot == 4 ? null : user(slot).device);
            scheduler.until(() -> tab.isOpen() || tab.program.ended(), 300);
        }
        return tabs[slot];
    }

    List<Tab> runningTabs() {
        return Stream.concat(Arrays.stream(tabs), copies.stream()).filter(tab -> tab != null && !tab.program.ended())
                .toList();
    }

    /** Returns what another page has edited last if the step is aimed, and otherwise nothing. */
    Set<String> aim(Tab tab) {
        return changes.reversed().stream().filter(change -> aimed && change.tab != tab).map(change -> change.context)
                .findFirst().orElse(Set.of());
    }

    /** Opens a copy of a user's store on another device, where it sends the same pending edits. */
    boolean copyStore(int slot) {
        Tab tab = new Tab(this, user(slot) + "/copy", user(slot), pageRelease);
        copies.forEach(Tab::kill);
        copies.clear();
        copies.add(tab);
        tab.open(user(slot).device.copy(runningTabs()));
        return true;
    }

    boolean setOffline(int slot, boolean value) {
        offline[slot] = value;
        return tabs[slot] != null && tabs[slot].link.setOffline(value);
    }

    /** Closes a tab as soon as its store has all edits, and opens it again. */
    boolean reload(int slot) {
        Tab tab = tab(slot);
        if (tab.isOpen() && tab.hasStore()) {
            tab.program.turn(() -> tab.save(tab::kill));
            scheduler.until(tab.program::ended, 1000);
        } else if (tab.isIdle()) {
            scheduler.advance(1);
            tab.unsaved.clear();
            tab.kill();
        }
        return tab != tab(slot);
    }

    boolean changeRole(User user, Role role) {
        boolean changes = user.role() != role;
        note(user + " is " + role);
        user.become(role);
        // The service closes the connections of tokens that are revoked.
        links.forEach(link -> link.cutIfOf(user));
        return changes;
    }

    /** Lets time pass in which all are offline. Some tabs stay offline. */
    boolean expire(long millis, Random random) {
        copies.forEach(Tab::kill);
        for (int slot = 0; slot < TABS; slot++) {
            setOffline(slot, true);
        }
        boolean done = backend.expire(millis);
        for (int slot = 0; slot < TABS; slot++) {
            setOffline(slot, random.nextInt(4) == 0);
        }
        return done;
    }

    // ---- the service

    /** Kills the process of the service and starts another one. */
    boolean restart() {
        note("the service starts release " + release);
        node.kill();
        node = new Node(this, rules ? Board.rules(release, () -> oracle.closed) : Rules.NONE);
        List.copyOf(links).forEach(Link::cut);
        return true;
    }

    boolean hasRules() {
        return rules;
    }

    boolean installRules(Random random) {
        if (rules) {
            return false;
        }
        rules = true;
        return restart();
    }

    boolean setClosed(boolean closed) {
        boolean changes = rules && oracle.closed != closed;
        oracle.closed = rules && closed;
        return changes;
    }

    /** Deploys the next release of the pages, of the service, or of both. */
    boolean deploy(Random random) {
        if (release == Board.RELEASES) {
            return false;
        }
        boolean pagesFirst = pageRelease == release && random.nextInt(3) == 0;
        pageRelease = release + 1;
        release += pagesFirst ? 0 : 1;
        return pagesFirst || restart();
    }

    // ---- the end

    /** Stops the faults, lets everything arrive, and checks the result. */
    void finish() {
        trace.add("the faults stop");
        database.faults.plan(null, 0);
        for (int slot = 0; slot < TABS; slot++) {
            setOffline(slot, false);
        }
        runningTabs().forEach(tab -> tab.faults.plan(null, 0));
        if (release < pageRelease) {
            release = pageRelease;
            restart();
        }
        await(() -> true);
        trace.add("all may edit");
        oracle.closed = false;
        backend.unlock();
        users.stream().filter(user -> user.role() != Role.EDITOR).forEach(user -> changeRole(user, Role.EDITOR));
        // The tabs that have ended may have left edits in a store.
        for (int slot = 0; slot < TABS; slot++) {
            if (tabs[slot] != null) {
                tab(slot);
            }
        }
        settle();
        for (Tab tab : runningTabs()) {
            oracle.require(Edits.make(this, tab, new Random(0), Edits::addRow), Invariant.ENDS,
                    () -> "a page accepts no edit");
        }
        settle();
        runningTabs().forEach(Tab::look);
        drafts.finish();
        oracle.finish();
        compareReaders();
    }

    private void settle() {
        int before;
        do {
            await(this::isSettled);
            before = head();
            scheduler.advance(3000);
            // A page that seemed idle may not have noticed yet that its connection was cut.
        } while (head() != before || !isSettled());
    }

    private boolean isSettled() {
        return runningTabs().stream()
                .allMatch(tab -> tab.isIdle() && (tab.device == null || !tab.device.sendsForOthers(tab.program)));
    }

    private void await(BooleanSupplier condition) {
        boolean met = scheduler.until(() -> calls.stream().allMatch(call -> call.caller.ended())
                && condition.getAsBoolean(), PATIENCE_MILLIS);
        oracle.require(met, Invariant.ENDS, () -> "still waiting: "
                + calls.stream().filter(call -> !call.caller.ended()).map(Call::name).findFirst().orElse("a page")
                + runningTabs().stream().filter(tab -> !tab.isIdle()).toList());
        oracle.throwIfViolated();
    }

    private void compareReaders() {
        CompletableFuture<View> replica = node.run(document -> new View(document.replica().container()));
        Tab newcomer = new Tab(this, "a new client", backend.user, release);
        newcomer.open(null);
        backend.openAll();
        await(replica::isDone);
        await(newcomer::isIdle);
        oracle.read("the replica", head(), replica.join());
        jobs.finish();
        newcomer.look();
        newcomer.container.object(Board.MAP, SharedMap.TYPE).forEach((key, value) -> {
            if (Handle.read(value) != null) {
                Consumer<Object> differs = found -> oracle
                        .report(new Violation(Invariant.NOTHING_VANISHES, "the attachment " + key + " is " + found));
                newcomer.container.readBlob(Handle.read(value), call("a download", newcomer.program, bytes -> {
                    if (!Arrays.equals(bytes, key.getBytes(StandardCharsets.UTF_8))) {
                        differs.accept("another one");
                    }
                }, differs::accept));
            }
        });
        await(() -> true);
    }
}
