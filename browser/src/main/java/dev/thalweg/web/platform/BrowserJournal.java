package dev.thalweg.web.platform;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSArray;
import org.teavm.jso.typedarrays.Int8Array;

/** A journal in an IndexedDB database, which all pages of one origin share. */
/*
 * Every call is one transaction that starts before the call returns. The browser runs transactions on the same store in
 * the order in which they started, including those of other pages. A write succeeds once its transaction is complete,
 * with `durability: "strict"`, so that the browser flushes it to disk first.
 *
 * The database has bytes as a Uint8Array. The checksum of a record is computed as if its version were 0: the version is
 * the key of the record and unknown until the transaction runs.
 */
public final class BrowserJournal implements Journal {
    private static final int MAX_PAGE = 256;

    private final String name;
    private JSObject database;
    private boolean closed;
    private boolean reopening;
    /* The transactions that wait for a new connection, in order, and their failure callbacks. */
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Failed> waitingFor = new ArrayList<>();

    private BrowserJournal(String name, JSObject database) {
        this.name = name;
        this.database = database;
    }

    /** Starts a transaction. */
    private interface Attempt {
        void on(JSObject database, Failed failed);
    }

    /*
     * The browser may close the connection, for example to free storage, and then aborts active transactions. Each is
     * retried once on a new connection; later calls wait behind it.
     */
    private void run(Attempt attempt, Outcome<?> outcome) {
        Failed failed = failed(outcome);
        if (reopening) {
            await(attempt, failed);
            return;
        }
        attempt.on(database, message -> {
            if (closed || !isConnectionLost(message)) {
                failed.accept(message);
                return;
            }
            await(attempt, failed);
            reopen();
        });
    }

    private void await(Attempt attempt, Failed failed) {
        waiting.add(() -> attempt.on(database, failed));
        waitingFor.add(failed);
    }

    private void reopen() {
        if (reopening) {
            return;
        }
        reopening = true;
        close(database);
        open(name, opened -> {
            database = opened;
            List<Runnable> retries = reopened();
            retries.forEach(Runnable::run);
        }, message -> {
            List<Failed> all = new ArrayList<>(waitingFor);
            reopened();
            all.forEach(failed -> failed.accept(message));
        });
    }

    private List<Runnable> reopened() {
        reopening = false;
        List<Runnable> retries = new ArrayList<>(waiting);
        waiting.clear();
        waitingFor.clear();
        return retries;
    }

    private static boolean isConnectionLost(String message) {
        return message.startsWith("InvalidStateError") || message.startsWith("AbortError") || message.equals("null");
    }

    @JSFunctor
    private interface Opened extends JSObject {
        void accept(JSObject database);
    }

    @JSFunctor
    private interface Failed extends JSObject {
        void accept(String message);
    }

    /**
     * Receives the extent of a stream. If {@code stale} is not negative, the call failed because the stream has that
     * version.
     */
    @JSFunctor
    private interface Made extends JSObject {
        void accept(int truncated, int version, int stale);
    }

    @JSFunctor
    private interface Row extends JSObject {
        void accept(int version, int sum, Int8Array bytes);
    }

    @JSFunctor
    private interface Name extends JSObject {
        void accept(String name);
    }

    @JSFunctor
    private interface Done extends JSObject {
        void accept();
    }

    /**
     * Opens a database, which is created if it does not exist.
     *
     * @param name the name of the database within the page's origin
     */
    public static void open(String name, Outcome<BrowserJournal> outcome) {
        open(name, database -> outcome.succeeded(new BrowserJournal(name, database)), failed(outcome));
    }

    /** Closes the database after the active transactions. Later calls fail. */
    public void close() {
        closed = true;
        close(database);
    }

    @Override
    public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.records(expected, records);
        JSArray<Int8Array> copies = new JSArray<>();
        int[] sums = new int[records.size()];
        for (int i = 0; i < sums.length; i++) {
            copies.push(Int8Array.copyFromJavaArray(records.get(i)));
            sums[i] = JournalLimits.checksum(0, records.get(i));
        }
        run((open, failed) -> append(open, stream, expected, copies, sums, made(stream, expected, outcome), failed),
                outcome);
    }

    @Override
    public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
        JournalLimits.name(stream);
        JournalLimits.page(after, limit);
        List<JournalEntry> entries = new ArrayList<>();
        run((open, failed) -> read(open, stream, after, Math.min(limit, MAX_PAGE),
                (version, sum, bytes) -> entries.add(entry(version, sum, bytes)), () -> outcome.succeeded(entries),
                failed), outcome);
    }

    @Override
    public void extent(String stream, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        run((open, failed) -> extent(open, stream, made(stream, ANY, outcome), failed), outcome);
    }

    @Override
    public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.version(upTo);
        run((open, failed) -> truncate(open, stream, upTo, made(stream, upTo, outcome), failed), outcome);
    }

    @Override
    public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.version(version);
        JournalLimits.record(snapshot);
        run((open, failed) -> save(open, stream, version, Int8Array.copyFromJavaArray(snapshot),
                JournalLimits.checksum(0, snapshot), made(stream, version, outcome), failed), outcome);
    }

    @Override
    public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
        JournalLimits.name(stream);
        List<JournalEntry> found = new ArrayList<>();
        run((open, failed) -> snapshot(open, stream, (version, sum, bytes) -> found.add(entry(version, sum, bytes)),
                () -> outcome.succeeded(found.isEmpty() ? null : found.get(0)), failed), outcome);
    }

    @Override
    public void delete(String stream, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        run((open, failed) -> delete(open, stream, made(stream, ANY, outcome), failed), outcome);
    }

    @Override
    public void streams(String prefix, Outcome<List<String>> outcome) {
        JournalLimits.prefix(prefix);
        List<String> names = new ArrayList<>();
        run((open, failed) -> streams(open, prefix, names::add, () -> outcome.succeeded(names), failed), outcome);
    }

    private static Made made(String stream, int expected, Outcome<StreamExtent> outcome) {
        return (truncated, version, stale) -> {
            if (stale < 0) {
                outcome.succeeded(new StreamExtent(truncated, version));
            } else {
                outcome.failed(JournalLimits.stale(stream, stale, expected));
            }
        };
    }

    private static Failed failed(Outcome<?> outcome) {
        return message -> outcome.failed(Failure.temporary(0, "the browser's database failed: " + message));
    }

    private static JournalEntry entry(int version, int sum, Int8Array stored) {
        byte[] bytes = stored.copyToJavaArray();
        return JournalLimits.checksum(0, bytes) == sum ? new JournalEntry.Intact(version, bytes)
                : new JournalEntry.Damaged(version, "the checksum is not that of its " + bytes.length + " bytes");
    }

    /*
     * WebKit suspends a page in the back/forward cache together with its transactions, which then block those of all other
     * pages. So such a page aborts them and closes its connection. If it is shown again, `run` retries them. WebKit
     * can lose the event `abort` of a suspended page, so a timer reports that.
     */
    @JSBody(params = {"name", "opened", "failed"}, script = """
            try {
              var request = indexedDB.open(name, 1);
              request.onupgradeneeded = function() {
                request.result.createObjectStore('streams');
                request.result.createObjectStore('records');
              };
              request.onsuccess = function() {
                var database = request.result, active = new Set(), listening = new AbortController();
                var end = database.onversionchange = function() { listening.abort(); database.close(); };
                if (globalThis.addEventListener) {
                  addEventListener('pagehide', function(event) {
                    if (event.persisted) {
                      active.forEach(function(each) {
                        try { each.abort(); setTimeout(each.onabort); each.onabort = null; } catch (committing) {}
                      });
                      end();
                    }
                  }, { signal: listening.signal });
                }
                opened({ close: end, begin: function(stores, mode, aborted) {
                  var transaction = database.transaction(stores, mode, { durability: 'strict' });
                  active.add(transaction);
                  transaction.addEventListener('complete', function() { active.delete(transaction); });
                  transaction.onabort = function() { active.delete(transaction); aborted(String(transaction.error)); };
                  return transaction;
                } });
              };
              request.onerror = function() { failed(String(request.error)); };
            } catch (e) { failed(String(e)); }
            """)
    private static native void open(String name, Opened opened, Failed failed);

    @JSBody(params = "database", script = "database.close();")
    private static native void close(JSObject database);

    @JSBody(params = {"database", "stream", "expected", "copies", "sums", "made", "failed"}, script = """
            try {
              var transaction = database.begin(['streams', 'records'], 'readwrite', failed);
              var row, stale = -1;
              transaction.oncomplete = function() { made(row.truncated, row.version, stale); };
              var streams = transaction.objectStore('streams'), records = transaction.objectStore('records');
              streams.get(stream).onsuccess = function(event) {
                row = event.target.result || { truncated: 0, version: 0, snapshot: null };
                if (expected >= 0 && expected !== row.version) { stale = row.version; return; }
                for (var i = 0; i < copies.length; i++) {
                  var bytes = new Uint8Array(copies[i]);
                  row.version++;
                  records.put({ version: row.version, sum: sums[i], bytes: bytes }, [stream, row.version]);
                }
                streams.put(row, stream);
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void append(JSObject database, String stream, int expected, JSArray<Int8Array> copies,
            int[] sums, Made made, Failed failed);

    @JSBody(params = {"database", "stream", "after", "limit", "row", "done", "failed"}, script = """
            try {
              var transaction = database.begin(['records'], 'readonly', failed);
              var found = [];
              transaction.oncomplete = function() {
                for (var i = 0; i < found.length; i++) {
                  row(found[i].version, found[i].sum, new Int8Array(found[i].bytes));
                }
                done();
              };
              var range = IDBKeyRange.bound([stream, after + 1], [stream, Infinity]);
              transaction.objectStore('records').getAll(range, limit).onsuccess = function(event) {
                found = event.target.result;
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void read(JSObject database, String stream, int after, int limit, Row row, Done done,
            Failed failed);

    @JSBody(params = {"database", "stream", "made", "failed"}, script = """
            try {
              var transaction = database.begin(['streams'], 'readonly', failed);
              var row;
              transaction.oncomplete = function() { made(row.truncated, row.version, -1); };
              transaction.objectStore('streams').get(stream).onsuccess = function(event) {
                row = event.target.result || { truncated: 0, version: 0 };
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void extent(JSObject database, String stream, Made made, Failed failed);

    @JSBody(params = {"database", "stream", "upTo", "made", "failed"}, script = """
            try {
              var transaction = database.begin(['streams', 'records'], 'readwrite', failed);
              var row, stale = -1;
              transaction.oncomplete = function() { made(row.truncated, row.version, stale); };
              var streams = transaction.objectStore('streams');
              streams.get(stream).onsuccess = function(event) {
                row = event.target.result || { truncated: 0, version: 0, snapshot: null };
                if (upTo > row.version) { stale = row.version; return; }
                if (upTo <= row.truncated) return;
                row.truncated = upTo;
                streams.put(row, stream);
                transaction.objectStore('records').delete(IDBKeyRange.bound([stream, 0], [stream, upTo]));
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void truncate(JSObject database, String stream, int upTo, Made made, Failed failed);

    @JSBody(params = {"database", "stream", "version", "copy", "sum", "made", "failed"}, script = """
            try {
              var transaction = database.begin(['streams'], 'readwrite', failed);
              var row, stale = -1;
              transaction.oncomplete = function() { made(row.truncated, row.version, stale); };
              var streams = transaction.objectStore('streams');
              streams.get(stream).onsuccess = function(event) {
                row = event.target.result || { truncated: 0, version: 0, snapshot: null };
                if (row.snapshot && row.snapshot.version > version) { stale = row.snapshot.version; return; }
                row.snapshot = { version: version, sum: sum, bytes: new Uint8Array(copy) };
                streams.put(row, stream);
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void save(JSObject database, String stream, int version, Int8Array copy, int sum, Made made,
            Failed failed);

    @JSBody(params = {"database", "stream", "row", "done", "failed"}, script = """
            try {
              var transaction = database.begin(['streams'], 'readonly', failed);
              var snapshot = null;
              transaction.oncomplete = function() {
                if (snapshot) row(snapshot.version, snapshot.sum, new Int8Array(snapshot.bytes));
                done();
              };
              transaction.objectStore('streams').get(stream).onsuccess = function(event) {
                snapshot = event.target.result ? event.target.result.snapshot : null;
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void snapshot(JSObject database, String stream, Row row, Done done, Failed failed);

    @JSBody(params = {"database", "stream", "made", "failed"}, script = """
            try {
              var transaction = database.begin(['streams', 'records'], 'readwrite', failed);
              transaction.oncomplete = function() { made(0, 0, -1); };
              transaction.objectStore('streams').delete(stream);
              transaction.objectStore('records').delete(IDBKeyRange.bound([stream, 0], [stream, Infinity]));
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void delete(JSObject database, String stream, Made made, Failed failed);

    @JSBody(params = {"database", "prefix", "name", "done", "failed"}, script = """
            try {
              var transaction = database.begin(['streams'], 'readonly', failed);
              var names = [];
              transaction.oncomplete = function() {
                for (var i = 0; i < names.length; i++) name(names[i]);
                done();
              };
              var cursors = transaction.objectStore('streams').openKeyCursor(IDBKeyRange.lowerBound(prefix));
              cursors.onsuccess = function() {
                var cursor = cursors.result;
                if (cursor && cursor.key.lastIndexOf(prefix, 0) === 0) {
                  names.push(cursor.key);
                  cursor.continue();
                }
              };
            } catch (e) { setTimeout(function() { failed(String(e)); }, 0); }
            """)
    private static native void streams(JSObject database, String prefix, Name name, Done done, Failed failed);
}
