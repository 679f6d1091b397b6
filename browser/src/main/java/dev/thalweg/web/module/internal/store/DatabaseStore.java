package dev.thalweg.web.module.internal.store;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.web.module.internal.JsDraft;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserJournal;
import dev.thalweg.web.platform.BrowserStorage;
import dev.thalweg.web.platform.internal.BrowserBytes;
import dev.thalweg.web.platform.internal.BrowserChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** A connection to a store in IndexedDB, which all pages of an origin can use at the same time. */
/*
 * A client announces each write on a BroadcastChannel, with the key of the document. An empty message says that the
 * store is being cleared.
 *
 * The browser aborts the transactions of a page that ends. So such a page puts its last edits into the local storage,
 * which is synchronous, and the next client that has the text open moves them to the database. For a service document, it
 * puts the appends there that it has started, and any client repeats them. Their expected versions make that harmless.
 */
public final class DatabaseStore extends DeviceStore {
    private static final int PATIENCE_MILLIS = 200;
    private static final int FIRST_VERSION = 1_000_000_000;
    /* The byte 255, which UTF-8 lacks. */
    private static final String SEPARATOR = "\u00ff";
    private static final Map<String, List<Open>> OPEN = new HashMap<>();

    private final BrowserJournal database;
    /** The start of the keys in the local storage. */
    final String prefix;
    private final BrowserChannel channel;
    private @Nullable Open text;
    /* Saves the edits of the text, or recovers those of other pages. As a task, it is missing in programs without texts. */
    private @Nullable Runnable textOnPageEvent;
    private final JSObject listeners;
    /* The streams that a service document has claimed through this connection. */
    private final Set<String> claims = new HashSet<>();

    @JSFunctor
    private interface PageListener extends JSObject {
        void accept(String type);
    }

    @JSFunctor
    private interface Found extends JSObject {
        void accept(@Nullable String name);
    }

    private DatabaseStore(BrowserJournal database, String name) {
        super(database, name, new BrowserIds(), OPEN.computeIfAbsent(name, any -> new ArrayList<>()));
        this.database = database;
        prefix = prefix(name);
        channel = new BrowserChannel(prefix, key -> {
            if (text != null && key.isEmpty()) {
                text.cleared();
            } else if (text != null && key.equals(text.key())) {
                text.whenStored(Outcome.ignored());
            } else if (key.isEmpty()) {
                for (Open document : List.copyOf(open)) {
                    if (claims.contains(document.key())) {
                        document.cleared();
                    }
                }
            }
        });
        listeners = listen(type -> {
            ending = type.equals("pagehide") || (ending && type.equals("storage"));
            if (ending) {
                for (Open document : List.copyOf(open)) {
                    document.ending();
                }
            }
            if (textOnPageEvent != null) {
                textOnPageEvent.run();
            }
        });
        repeatAppends();
    }

    /** Returns the start of a store's keys in the local storage, and of the names of its locks. */
    public static String prefix(String name) {
        return "thalweg/" + name.length() + "/" + name + "/";
    }

    /** Connects to a database, which is created if it does not exist. */
    public static void open(String name, Outcome<DatabaseStore> outcome) {
        BrowserJournal.open(name,
                Outcome.then(outcome, journal -> outcome.succeeded(new DatabaseStore(journal, name))));
    }

    /** Keeps a text up to date with other pages, and saves its edits when this page ends. */
    public void watch(StoredDocument<?> opened) {
        text = opened;
        textOnPageEvent = () -> {
            if (ending) {
                edited();
            } else {
                recover(opened);
            }
        };
        recover(opened);
    }

    /** Call this method after each edit. */
    public void edited() {
        StoredDocument<?> edited = (StoredDocument<?>) text;
        byte[] record = ending && edited != null ? edited.unstored() : null;
        if (edited != null && record != null) {
            BrowserStorage.putLasting(prefix + edited.key() + "/" + edited.agent(),
                    BrowserBytes.text(record));
        }
    }

    private void recover(StoredDocument<?> into) {
        String start = prefix + into.key() + "/";
        for (String key : keys(start)) {
            // The keys of other users' copies continue with a further name.
            String record = key.indexOf('/', start.length()) < 0 ? BrowserStorage.getLasting(key) : null;
            if (record != null) {
                into.recover(BrowserBytes.of(record));
                into.whenStored(Outcome.then(Outcome.ignored(), done -> {
                    if (record.equals(BrowserStorage.getLasting(key))) {
                        remove(key);
                    }
                }));
            }
        }
    }

    @Override
    public void writeAhead(String stream, int expected, List<byte[]> records) {
        String texts = "";
        for (byte[] record : records) {
            texts += BrowserBytes.text(record) + SEPARATOR;
        }
        // The constant gives all versions ten digits, so that the keys are sorted by them.
        String key = prefix + stream + "/" + (FIRST_VERSION + expected);
        BrowserStorage.putLasting(key, texts);
        append(key, stream, expected, records);
    }

    /* Later transactions run after these, so nobody needs to wait. */
    private void repeatAppends() {
        for (String key : keys(prefix + LOG)) {
            List<byte[]> records = new ArrayList<>();
            for (String record : records(key, SEPARATOR)) {
                records.add(BrowserBytes.of(record));
            }
            int expected = version(key) - FIRST_VERSION;
            if (expected >= 0 && !records.isEmpty()) {
                append(key, key.substring(prefix.length(), key.lastIndexOf('/')), expected, records);
            }
        }
    }

    private void append(String key, String stream, int expected, List<byte[]> records) {
        database.append(stream, expected, records, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                remove(key);
            }

            @Override
            public void failed(Failure failure) {
                // The stream may lack an earlier append, for which there was no room.
                if (failure.code() == Journal.STALE && isFirst(key)) {
                    remove(key);
                }
            }
        });
    }

    @JSBody(params = "key", script = """
            try {
              return !Object.keys(localStorage).some(function(other) {
                return other < key && other.startsWith(key.slice(0, -10));
              });
            } catch (e) { return false; }""")
    private static native boolean isFirst(String key);

    @JSBody(params = {"key",
        "separator"}, script = "return (localStorage.getItem(key) || '').split(separator).filter(Boolean);")
    private static native String[] records(String key, String separator);

    @JSBody(params = "key", script = "return key.slice(-10) | 0;")
    private static native int version(String key);

    @Override
    public void claim(String stream, boolean patient, Consumer<@Nullable Runnable> result) {
        int patience = patient ? PATIENCE_MILLIS : 0;
        Consumer<@Nullable Runnable> noting = release -> {
            if (release != null) {
                claims.add(stream);
                repeatAppends();
            }
            result.accept(release);
        };
        if (PageLocks.exist()) {
            PageLocks.lock(prefix + stream, patience,
                    release -> noting.accept(Js.missing(release) ? null : () -> PageLocks.unlock(release)));
        } else {
            new DatabaseLock(prefix + stream, patience, noting).request();
        }
    }

    @Override
    public void written(Open writer) {
        if (text != null) {
            channel.send(writer.key());
        }
    }

    /** Deletes all documents, and the database if it has nothing else. */
    public void clear(boolean force, Outcome<Boolean> outcome) {
        Outcome<Boolean> clear = Outcome.then(outcome, allowed -> {
            String[] keys = keys(prefix);
            if (!force && keys.length > 0) {
                outcome.failed(unsent(keys[0]));
                return;
            }
            channel.send("");
            if (!PageLocks.exist()) {
                DatabaseLock.deleteAll(prefix);
            }
            for (String key : keys) {
                remove(key);
            }
            clear(Outcome.then(outcome, empty -> {
                if (empty) {
                    database.close();
                    delete(place);
                }
                outcome.succeeded(true);
            }));
        });
        if (force) {
            clear.succeeded(true);
        } else {
            findLock(prefix + JsDraft.LOCK, draft -> {
                if (draft == null) {
                    requireSent(clear);
                } else {
                    outcome.failed(unsent(draft));
                }
            });
        }
    }

    @JSBody(params = {"prefix", "found"}, script = """
            new Promise(function(resolve) { resolve(navigator.locks.query()); }).then(function(locks) {
              return locks.held.find(function(lock) { return lock.name.startsWith(prefix); }).name;
            }).then(found, function() { found(null); });""")
    private static native void findLock(String prefix, Found found);

    /** Closes the connection after the current writes. */
    public void close() {
        text = null;
        database.close();
        channel.close();
        stop(listeners);
    }

    @JSBody(params = "listener", script = """
            var control = new AbortController();
            ['pagehide', 'pageshow', 'storage'].forEach(function(type) {
              if (globalThis.addEventListener) {
                addEventListener(type, function() { listener(type); }, { signal: control.signal });
              }
            });
            return control;""")
    private static native JSObject listen(PageListener listener);

    @JSBody(params = "control", script = "control.abort();")
    private static native void stop(JSObject control);

    @JSBody(params = "prefix", script = """
            try {
              return Object.keys(localStorage).filter(function(key) { return key.startsWith(prefix); }).sort();
            } catch (e) { return []; }""")
    private static native String[] keys(String prefix);

    @JSBody(params = "key", script = "try { localStorage.removeItem(key); } catch (e) {}")
    private static native void remove(String key);

    @JSBody(params = "name", script = "indexedDB.deleteDatabase(name);")
    private static native void delete(String name);
}
