package dev.thalweg.web.module.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.device.TabWork;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.platform.BrowserStorage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** Keeps the unsaved work of a container without a store in the session storage, for the next page of the tab. */
/*
 * The key exists from the first unsaved edit on. So if it is missing later, the application has cleared the storage at a
 * logout, and the work must not be written again.
 *
 * A duplicated tab gets a copy of the storage. The page holds a lock with the name of the key, so that the duplicate leaves
 * the record alone. If two tabs take it nevertheless, the ids of its batches keep these from being applied twice.
 */
public final class TabRecord {
    private static final int WRITE_MILLIS = 1_000;
    /* A long record is written less often, so that typing stays fluent. */
    private static final int CHARACTERS_PER_MILLI = 1_000;

    private final Place place;
    private final Container container;
    private final String key;
    private final TabWork work;
    private final Subscription events;
    private @Nullable Subscription timer;
    private @Nullable JSObject lock;
    private int length;
    private boolean scheduled;
    /* Whether there was work at the last attempt to write, and whether the key was set. */
    private boolean existed;
    private boolean written;
    /* Whether the present work must stay out of the storage. */
    private boolean withheld;
    private boolean ending;
    private boolean ended;

    /** Where the tab keeps the work of one opening of a document. */
    public static final class Place {
        private final Platform platform;
        private final String prefix;
        private final StoreUser user;
        private final boolean unattended;
        private final JSObject seen = Js.object();
        private final List<String> taken = new ArrayList<>();
        private final List<JsonObject> records = new ArrayList<>();

        /** @param unattended whether the opening only sends pending edits, so that all other work must stay in the tab */
        public Place(Platform platform, String tenant, String documentId, StoreUser user, boolean unattended) {
            this.unattended = unattended;
            this.platform = platform;
            this.user = user;
            prefix = "thalweg/" + DeviceStore.key("tab", tenant, documentId) + "/";
        }

        /** Follows a container, after it has taken over what earlier pages of its user have left. */
        public void open(Container loaded, Outcome<TabRecord> outcome) {
            String key = nextKey(prefix, seen);
            if (key == null) {
                restore(loaded, outcome);
                return;
            }
            JsonObject record = TabStorage.read(key);
            JsonObject owner = ownerOf(record);
            if (owner == null || unattended && !record.has("batches")) {
                open(loaded, outcome);
                return;
            }
            user.identify(List.of(owner), null, () -> PageLocks.whenLeft(key, free -> {
                if (free && user.owns(owner) && setInUse(key, true)) {
                    taken.add(key);
                    records.add(record);
                }
                open(loaded, outcome);
            }));
        }

        private void restore(Container loaded, Outcome<TabRecord> outcome) {
            TabWork.restore(loaded, records, unattended, new Outcome<>() {
                @Override
                public void succeeded(Container container) {
                    String earlier = null;
                    for (String key : taken) {
                        earlier = BrowserStorage.get(key);
                        TabStorage.write(key, null, null);
                    }
                    records.clear();
                    outcome.succeeded(new TabRecord(Place.this, container, earlier));
                }

                @Override
                public void failed(Failure failure) {
                    for (String key : taken) {
                        setInUse(key, false);
                    }
                    outcome.failed(failure);
                }
            });
        }
    }

    /** Returns null for a record that must be left alone. */
    static @Nullable JsonObject ownerOf(JsonObject record) {
        return record.get("user") instanceof JsonObject owner && TabWork.isKnown(record) ? owner : null;
    }

    /** @param earlier the stored form of a record that the container has taken over. It stays if the new one does not fit */
    private TabRecord(Place place, Container container, @Nullable String earlier) {
        this.place = place;
        this.container = container;
        key = place.prefix + place.platform.ids().uuid();
        work = new TabWork(container, this::changed);
        events = PageEvents.onVisibility((hidden, pageEnds) -> {
            ending = pageEnds;
            if (hidden && work.exists()) {
                container.flush();
            }
            write();
        });
        write(earlier);
    }

    public Container container() {
        return container;
    }

    /** Ends this record, and returns that of the container which replaces this one's. */
    public TabRecord continueIn(Container next) {
        end(true);
        return new TabRecord(place, next, null);
    }

    /** Keeps nothing until the present work is saved, because it has a secret. */
    public void withhold() {
        withheld = true;
        write();
    }

    /** @param discard whether the record is deleted. Otherwise the next opening takes it, also in this page */
    public void end(boolean discard) {
        withheld |= discard && !place.unattended;
        ending = true;
        write();
        ended = true;
        events.cancel();
        setInUse(key, false);
    }

    /** Returns whether the tab has this record. After its {@link #end}, that lasts until another opening takes it. */
    public boolean isStored() {
        return BrowserStorage.get(key) != null;
    }

    /** Deletes what this record has left at its {@link #end}. */
    public void delete() {
        TabStorage.write(key, null, null);
    }

    private void changed() {
        if (scheduled || ended) {
            return;
        }
        if (ending || existed != work.exists()) {
            scheduled = true;
            place.platform.timers().afterTurn(() -> {
                scheduled = false;
                write();
            });
        }
        writeLater();
    }

    private void writeLater() {
        if (timer == null && (lock != null || withheld || work.exists())) {
            timer = place.platform.timers().schedule(Math.max(WRITE_MILLIS, length / CHARACTERS_PER_MILLI), () -> {
                timer = null;
                withheld &= work.exists();
                write();
                // Between the keys of a typist, the lock stays.
                if (!written) {
                    setLocked(false);
                }
            });
        }
    }

    private void write() {
        write(null);
    }

    private void write(@Nullable String earlier) {
        if (ended) {
            return;
        }
        withheld |= written && BrowserStorage.get(key) == null;
        existed = work.exists();
        JsonObject owner = existed && !withheld ? place.user.owner() : null;
        String record = owner == null ? null : work.record(owner);
        length = record == null ? 0 : record.length();
        if (record != null) {
            setInUse(key, true);
        }
        written = TabStorage.write(key, record, earlier);
        // A lock would keep the page out of the browser's back/forward cache.
        if (written || ending) {
            setLocked(!ending);
        }
    }

    private void setLocked(boolean locked) {
        JSObject held = lock;
        if (locked && held == null) {
            lock = PageLocks.hold(key);
        } else if (!locked && held != null) {
            lock = null;
            JsStore.call(held, held);
        }
    }

    /* Returns whether it was not in use. The set is global, because a page can have several programs of the package. */
    @JSBody(params = {"key", "used"}, script = """
            var name = Symbol.for('thalweg.tab'), keys = globalThis[name] = globalThis[name] || new Set();
            var wasFree = !keys.delete(key);
            if (used) keys.add(key);
            return wasFree;""")
    private static native boolean setInUse(String key, boolean used);

    /* Returns a key that is not in use and not yet a member of an object, and makes it one. */
    @JSBody(params = {"prefix", "seen"}, script = """
            var used = globalThis[Symbol.for('thalweg.tab')];
            try {
              return Object.keys(sessionStorage).find(function(key) {
                return key.startsWith(prefix) && !(used && used.has(key)) && !seen[key] && (seen[key] = true);
              }) || null;
            } catch (e) { return null; }""")
    private static native @Nullable String nextKey(String prefix, JSObject seen);
}
