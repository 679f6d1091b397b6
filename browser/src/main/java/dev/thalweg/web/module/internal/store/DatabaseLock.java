package dev.thalweg.web.module.internal.store;

import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.platform.BrowserTimers;
import dev.thalweg.web.platform.internal.BrowserChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** A request for a lock on an origin without Web Locks, such as one with {@code http://}. */
/*
 * The lock is an empty IndexedDB database with its name. It is held by the page that has created the database, for as
 * long as that page keeps its connection open. A request deletes the database and creates it again. The browser delays
 * the deletion while there is a connection, and closes the connection when its page ends or crashes. So, unlike a
 * lease, the lock does not expire while its holder is busy or suspended.
 *
 * The browser does not tell a request that waits behind another one. So the holder also answers on a BroadcastChannel,
 * and a request gives up after a while if it does not.
 */
final class DatabaseLock {
    private static final int SILENCE_MILLIS = 2_000;
    private static final String ASK = "ask";
    private static final String HELD = "held";
    /* The promises of this page's delayed deletions, by name. They cannot be cancelled, so requests share them. */
    private static final JSObject DELETIONS = Js.object();

    private final String name;
    private final BrowserTimers timers = new BrowserTimers();
    private final BrowserChannel channel;
    private final int patience;
    private final Consumer<@Nullable Runnable> result;
    private boolean waiting = true;
    private boolean creating;

    @JSFunctor
    private interface Condition extends JSObject {
        boolean holds(boolean creates);
    }

    @JSFunctor
    private interface Opened extends JSObject {
        void accept(JSObject database);
    }

    /**
     * @param patience how long to wait for a holder that answers, in milliseconds
     * @param result   receives the task that releases the lock, or null if another client holds it
     */
    DatabaseLock(String name, int patience, Consumer<@Nullable Runnable> result) {
        this.name = name;
        this.patience = patience;
        this.result = result;
        channel = new BrowserChannel(name, this::received);
    }

    void request() {
        channel.send(ASK);
        giveUpIn(SILENCE_MILLIS);
        recreate(DELETIONS, name, creates -> {
            creating = creates && waiting;
            return waiting;
        }, this::opened);
    }

    private void received(String message) {
        if (message.equals(HELD)) {
            giveUpIn(patience);
        } else if (creating) {
            channel.send(HELD);
        }
    }

    private void giveUpIn(int millis) {
        timers.schedule(millis, () -> {
            if (!creating) {
                refuse();
            }
        });
    }

    private void refuse() {
        if (waiting) {
            waiting = false;
            channel.close();
            result.accept(null);
        }
    }

    /* Without a database, the browser has refused to create one. Nobody has the lock then, and none can have it. */
    private void opened(JSObject database) {
        if (waiting && (creating || Js.missing(database))) {
            waiting = false;
            result.accept(() -> {
                channel.close();
                close(database, true);
            });
        } else {
            close(database, false);
            refuse();
        }
    }

    @JSBody(params = {"deletions", "name", "wanted", "opened"}, script = """
            deletions[name] = deletions[name] || new Promise(function(resolve) {
              var request = indexedDB.deleteDatabase(name);
              request.onsuccess = request.onerror = function() { delete deletions[name]; resolve(); };
            });
            deletions[name].then(function() {
              if (!wanted(false)) return;
              var request = indexedDB.open(name);
              request.onupgradeneeded = function() { if (!wanted(true)) request.transaction.abort(); };
              request.onsuccess = request.onerror = function(event) { event.preventDefault(); opened(request.result); };
            });""")
    private static native void recreate(JSObject deletions, String name, Condition wanted, Opened opened);

    @JSBody(params = {"database", "deletes"}, script = """
            if (database) {
              if (deletes) indexedDB.deleteDatabase(database.name);
              database.close();
            }""")
    private static native void close(JSObject database, boolean deletes);

    /** Deletes the databases that pages have left behind, whose names begin with a prefix. They name documents. */
    @JSBody(params = "prefix", script = """
            if (indexedDB.databases) indexedDB.databases().then(function(all) {
              all.forEach(function(each) { if (each.name.startsWith(prefix)) indexedDB.deleteDatabase(each.name); });
            });""")
    static native void deleteAll(String prefix);
}
