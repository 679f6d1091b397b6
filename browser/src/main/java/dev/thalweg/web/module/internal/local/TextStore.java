package dev.thalweg.web.module.internal.local;

import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.web.module.internal.ClientUser;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.store.DatabaseStore;
import dev.thalweg.web.module.internal.store.FolderStore;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** A local-first document that is stored in a database of the browser, or in a folder of Node.js. */
public final class TextStore<C> {
    /** The document. */
    public final StoredDocument<C> text;
    /** Describes damage to the file, if there is any. */
    final @Nullable Failure damage;
    /** Must be called after each edit, in the same turn of the event loop. */
    public final Runnable edited;
    /* Releases the database or the file, and then runs a task. */
    private final Consumer<Runnable> release;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean released;

    private TextStore(StoredDocument<C> text, @Nullable Failure damage, Runnable edited, Consumer<Runnable> release) {
        this.text = text;
        this.damage = damage;
        this.edited = edited;
        this.release = release;
    }

    /**
     * Reads a document into an empty replica.
     *
     * @param openFile the function of {@code thalweg-local.js} that opens the file of a text in a folder
     * @param name     the name of the database, or the folder
     */
    static <C> void read(JSObject openFile, String name, StoreUser user, DocumentUrl url, boolean adopt,
            Replica<C> replica, Outcome<TextStore<C>> outcome) {
        if (hasDatabases()) {
            readDatabase(name, user, url, adopt, replica, outcome);
            return;
        }
        FolderStore.call(openFile, Js.out(name), Js.out(url.documentId()), Outcome.then(outcome, file -> {
            Consumer<Runnable> release = then -> FolderStore.call(Js.member(file, "close"), file, file,
                    DeviceStore.always(then));
            Outcome<Boolean> failed = releasing(() -> release.accept(() -> {}), outcome);
            FolderStore.of(file, Outcome.then(failed, store -> StoredDocument.open(store, user, url, adopt, replica,
                    new BrowserTimers(), Outcome.then(failed, text -> outcome
                            .succeeded(new TextStore<>(text, store.takeDamage(), () -> {}, release))))));
        }));
    }

    /** Does the same in a browser. */
    public static <C> void readDatabase(String name, StoreUser user, DocumentUrl url, boolean adopt,
            Replica<C> replica, Outcome<TextStore<C>> outcome) {
        // A browser that blocks site data must not keep its user from working online.
        Outcome<DatabaseStore> blocked = new Outcome<>() {
            @Override
            public void succeeded(DatabaseStore never) {}

            @Override
            public void failed(Failure failure) {
                StoredDocument.open(DeviceStore.unusable(name, new BrowserIds(), failure), url, adopt, replica,
                        new BrowserTimers(), Outcome.then(outcome,
                                text -> outcome.succeeded(new TextStore<>(text, null, () -> {}, Runnable::run))));
            }
        };
        DatabaseStore.open(name, Outcome.then(blocked, store -> StoredDocument.open(store, user, url, adopt,
                replica, new BrowserTimers(), Outcome.then(releasing(store::close, outcome), text -> {
                    store.watch(text);
                    outcome.succeeded(new TextStore<>(text, null, store::edited, then -> {
                        store.close();
                        then.run();
                    }));
                }))));
    }

    /** Makes a last attempt to store all edits, and releases the database or the file. Call it once. */
    public void close() {
        text.close(() -> release.accept(() -> {
            released = true;
            waiting.forEach(Runnable::run);
            waiting.clear();
        }));
    }

    /** Runs a task when {@link #close} has ended. */
    void whenReleased(Runnable task) {
        if (released) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** Returns an outcome that runs a task after a failure, and then passes the failure on. */
    public static Outcome<Boolean> releasing(Runnable release, Outcome<?> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {}

            @Override
            public void failed(Failure failure) {
                release.run();
                outcome.failed(failure);
            }
        };
    }

    /**
     * Deletes all documents of a store.
     *
     * @param files an array with the open files of the folder, if there are no databases
     */
    static void clear(String name, boolean force, JSObject files, Outcome<Boolean> outcome) {
        if (hasDatabases()) {
            clearDatabase(name, force, outcome);
            return;
        }
        List<String> all = List.of(Js.names(files));
        DeviceStore.inTurn(force ? List.<String>of() : all,
                (index, next) -> FolderStore.clear(Js.member(files, index), true, next),
                Outcome.then(outcome, allowed -> DeviceStore.inTurn(all,
                        (index, next) -> FolderStore.clear(Js.member(files, index), false, next),
                        ClientUser.clearing(name, outcome))));
    }

    /** Deletes all documents of a database. */
    public static void clearDatabase(String name, boolean force, Outcome<Boolean> outcome) {
        DatabaseStore.open(name, Outcome.then(outcome, store -> store.clear(force,
                Outcome.then(releasing(store::close, outcome), done -> {
                    store.close();
                    ClientUser.clearing(name, outcome).succeeded(true);
                }))));
    }

    /**
     * Asks the browser not to evict the databases of this origin. The promise never rejects, and has whether they are
     * safe, as folders always are. Workers can only find that out, and insecure origins not even that.
     */
    @JSBody(script = """
            return new Promise(function(resolve) {
              resolve(typeof indexedDB === 'undefined' ||
                (navigator.storage.persist ? navigator.storage.persist() : navigator.storage.persisted()));
            }).then(null, function() { return false; });""")
    public static native JSObject persist();

    /** Returns whether an option is {@code true}. */
    @JSBody(params = {"options", "name"}, script = "return !!options && options[name] === true;")
    public static native boolean isSet(JSObject options, String name);

    @JSBody(script = "return typeof indexedDB !== 'undefined';")
    public static native boolean hasDatabases();
}
