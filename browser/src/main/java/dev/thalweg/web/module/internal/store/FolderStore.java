package dev.thalweg.web.module.internal.store;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.js.Bytes;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.internal.LogJournal;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The part of a folder of Node.js that is in one file: the texts of all tenants that have one name. The function
 * {@code openFile} of {@code thalweg-local.js} provides the file, and the same object while anyone has it open.
 */
public final class FolderStore extends DeviceStore {
    private static final String MEMBER = "store";
    /* The stores of this program. The modules of the package are separate programs, which share the files. */
    private static final JSObject OWN = weakSet();

    private final JSObject file;
    private @Nullable Failure damage;

    @JSFunctor
    private interface Resolved extends JSObject {
        void accept(JSObject value);
    }

    @JSFunctor
    private interface Rejected extends JSObject {
        void accept(String message);
    }

    @JSFunctor
    private interface Clearing extends JSObject {
        void run(boolean onlyChecks, Finished finished);
    }

    @JSFunctor
    private interface Finished extends JSObject {
        void accept(int code, @Nullable String failure);
    }

    private FolderStore(JSObject file, String path, LogJournal journal) {
        super(journal, path, new BrowserIds(), new ArrayList<>());
        this.file = file;
        damage = journal.isWhole() ? null : Failure.temporary(0, path + ": a part is damaged and was skipped");
    }

    /** Provides the store of an open file. */
    public static void of(JSObject file, Outcome<FolderStore> outcome) {
        if (has(OWN, file)) {
            outcome.succeeded((FolderStore) Js.javaMember(file, MEMBER));
            return;
        }
        String path = Js.text(Js.member(file, "path"), "path");
        if (!Js.missing(Js.member(file, MEMBER))) {
            outcome.failed(Failure.permanent(0, path + " is in use by another module of this process"));
            return;
        }
        FolderStore store;
        try {
            store = new FolderStore(file, path, new LogJournal(new LogJournal.LogFile() {
                @Override
                public void append(byte[] bytes, Outcome<Boolean> written) {
                    write(file, "append", bytes, written);
                }

                @Override
                public void replace(byte[] bytes, Outcome<Boolean> written) {
                    write(file, "replace", bytes, written);
                }
            }, Bytes.in(Js.member(file, "content"), "content")));
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(0, path + " cannot be read: " + e.getMessage()));
            return;
        }
        Js.define(file, MEMBER, store);
        own(OWN, file, store::clear);
        outcome.succeeded(store);
    }

    /**
     * Deletes the documents of an open file, whichever program uses it.
     *
     * @param onlyChecks whether to do no more than {@link #requireSent}
     */
    public static void clear(JSObject file, boolean onlyChecks, Outcome<Boolean> outcome) {
        if (Js.missing(Js.member(file, MEMBER))) {
            of(file, Outcome.then(outcome, store -> clear(file, onlyChecks, outcome)));
            return;
        }
        clear(file, onlyChecks, (code, failure) -> {
            if (failure == null) {
                outcome.succeeded(true);
            } else {
                outcome.failed(Failure.permanent(code, failure));
            }
        });
    }

    private void clear(boolean onlyChecks, Finished finished) {
        Outcome<Boolean> outcome = new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                finished.accept(0, null);
            }

            @Override
            public void failed(Failure failure) {
                finished.accept(failure.code(), failure.message());
            }
        };
        if (onlyChecks) {
            requireSent(outcome);
        } else {
            clear(outcome);
        }
    }

    @JSBody(script = "return new WeakSet();")
    private static native JSObject weakSet();

    @JSBody(params = {"set", "file"}, script = "return set.has(file);")
    private static native boolean has(JSObject set, JSObject file);

    @JSBody(params = {"set", "file", "clearing"}, script = "set.add(file); file.clear = clearing;")
    private static native void own(JSObject set, JSObject file, Clearing clearing);

    @JSBody(params = {"file", "onlyChecks", "finished"}, script = "file.clear(onlyChecks, finished);")
    private static native void clear(JSObject file, boolean onlyChecks, Finished finished);

    /** Returns the failure that describes damage to the file, once. */
    public @Nullable Failure takeDamage() {
        Failure found = damage;
        damage = null;
        return found;
    }

    @Override
    public void ownerJournal(Outcome<Journal> outcome) {
        call(Js.member(file, "owner"), Js.undefined(), Js.undefined(), Outcome.then(outcome,
                owner -> of(owner, Outcome.then(outcome, store -> outcome.succeeded(store.journal)))));
    }

    private static void write(JSObject file, String method, byte[] bytes, Outcome<Boolean> written) {
        call(Js.member(file, method), Bytes.out(bytes), Js.undefined(),
                Outcome.then(written, done -> written.succeeded(true)));
    }

    /** Calls a function that returns a promise. */
    public static void call(JSObject function, JSObject first, JSObject second, Outcome<JSObject> outcome) {
        call(function, first, second, outcome::succeeded, message -> outcome.failed(Failure.permanent(0, message)));
    }

    /* The callbacks run outside of the promises, which would report their exceptions as failures. */
    @JSBody(params = {"method", "first", "second", "resolved", "rejected"}, script = """
            method(first, second).then(
              function(value) { setTimeout(function() { resolved(value); }, 0); },
              function(e) { setTimeout(function() { rejected(String(e && e.message || e)); }, 0); });""")
    private static native void call(JSObject method, JSObject first, JSObject second, Resolved resolved,
            Rejected rejected);
}
