package dev.thalweg.web.module.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.web.module.internal.ClientUser;
import dev.thalweg.web.module.internal.DocumentUser;
import dev.thalweg.web.module.internal.JsClient;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.JsDraft;
import dev.thalweg.web.module.internal.RunningUploads;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.module.internal.local.TextStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The option {@code store} of service documents: a database in browsers, and a folder in Node.js. */
/*
 * The access to folders is in thalweg-local.js, which only Node.js imports. So a process has one lock on a folder,
 * whichever kinds of documents it keeps there.
 */
public final class JsStore {
    public final StoredContainer stored;
    private final List<Outcome<Boolean>> closing = new ArrayList<>();
    private boolean released;
    private @Nullable Failure damage;
    /* Where thalweg/forms keeps unfinished values in the local storage, or null. */
    private @Nullable String typed;
    /* The name of the lock that tells other tabs of an upload, or null. */
    private @Nullable String uploadLock;

    private JsStore(StoredContainer stored) {
        this.stored = stored;
    }

    @JSFunctor
    private interface Received extends JSObject {
        void accept(boolean received);
    }

    @JSFunctor
    private interface ByStore extends JSObject {
        JSObject get(String name);
    }

    @JSFunctor
    private interface Listing extends JSObject {
        JSObject get(String name, boolean onlyOwn);
    }

    @JSFunctor
    private interface Refusals extends JSObject {
        JSObject get();
    }

    @JSFunctor
    private interface Discard extends JSObject {
        void run();
    }

    /** Opens a document; see {@link StoredContainer#open}. */
    public static void open(String name, StoreUser user, DocumentUrl url, ContainerServices services,
            ContainerSchema schema, Consumer<Outcome<Container>> online, Outcome<JsStore> outcome) {
        Opening opening = new Opening(name, user, url, services, schema, online, outcome);
        if (TextStore.hasDatabases()) {
            opening.inDatabase();
        } else {
            opening.inFolder();
        }
    }

    /** One opening. If its store fails, the document continues without it. */
    public static final class Opening implements Outcome<Boolean> {
        private final String name;
        private final StoreUser user;
        private final DocumentUrl url;
        private final ContainerServices services;
        private final ContainerSchema schema;
        private final Consumer<Outcome<Container>> online;
        private final Outcome<JsStore> outcome;

        public Opening(String name, StoreUser user, DocumentUrl url, ContainerServices services,
                ContainerSchema schema, Consumer<Outcome<Container>> online, Outcome<JsStore> outcome) {
            this.name = name;
            this.user = user;
            this.url = url;
            this.services = services;
            this.schema = schema;
            this.online = online;
            this.outcome = outcome;
        }

        public void inDatabase() {
            DatabaseStore.open(name, Outcome.then(this, store -> open(store, then -> {
                store.close();
                then.run();
            }, opened -> {
                String key = DeviceStore.key("doc", url.endpoint().tenant(), url.documentId());
                opened.typed = store.prefix + "typed/" + key + "/";
                opened.uploadLock = store.prefix + JsDraft.LOCK + key;
            })));
        }

        private void inFolder() {
            FolderStore.call(openFile(localModule()), Js.out(name), Js.out(url.documentId()),
                    Outcome.then(this, file -> {
                        Consumer<Runnable> release = then -> FolderStore.call(Js.member(file, "close"), file, file,
                                DeviceStore.always(then));
                        FolderStore.of(file, Outcome.then(TextStore.releasing(() -> release.accept(() -> {}), this),
                                store -> open(store, release, opened -> opened.damage = store.takeDamage())));
                    }));
        }

        @Override
        public void succeeded(Boolean never) {}

        @Override
        public void failed(Failure failure) {
            warn("the store " + name + " cannot be opened: " + failure.message());
            open(DeviceStore.unusable(name, services.ids(), failure), Runnable::run, opened -> {});
        }

        /** @param release releases the store, and then runs a task */
        private void open(DeviceStore store, Consumer<Runnable> release, Consumer<JsStore> complete) {
            StoredContainer.open(store, user, url, services, schema, online,
                    Outcome.then(TextStore.releasing(() -> release.accept(() -> {}), outcome), stored -> {
                        JsStore opened = new JsStore(stored);
                        complete.accept(opened);
                        stored.whenClosed(() -> release.accept(opened::released));
                        outcome.succeeded(opened);
                    }));
        }
    }

    private void released() {
        released = true;
        Failure loss = stored.loss();
        while (!closing.isEmpty()) {
            if (loss == null) {
                closing.remove(0).succeeded(true);
            } else {
                closing.remove(0).failed(loss);
            }
        }
    }

    /** Deletes all documents of a store. */
    public static Object clear(JSObject store, JSObject options) {
        Errors.install();
        if (!TextStore.hasDatabases()) {
            return clearFolder(localModule(), store, options);
        }
        return JsPromises.<Boolean>start(Js.undefined(),
                outcome -> TextStore.clearDatabase(Js.text(store, "store"), TextStore.isSet(options, "force"), outcome),
                done -> Js.undefined());
    }

    /** Lets {@code stores/unsent.ts} read the options of a client, the unsent streams of a database, and its user. */
    public static void offerListing(JsClient client, JSObject options, String tenant) {
        offerListing(client, options, tenant, (name, onlyOwn) -> listUnsent(name, client.user, tenant, onlyOwn),
                name -> Js.out(client.user.owner(tenant, name)));
    }

    /**
     * Returns a promise of the lines of {@link DeviceStore#listUnsent}.
     *
     * @param onlyOwn whether the streams of others are left out, once the user is known
     */
    static JSObject listUnsent(String database, ClientUser client, String tenant, boolean onlyOwn) {
        DocumentUser known = client.opening(tenant, "", database, Js.undefined());
        StoreUser user = onlyOwn && known.id() != null ? known : StoreUser.ANY;
        return JsPromises.<List<String>>start(Js.undefined(),
                outcome -> DatabaseStore.open(database, Outcome.then(outcome, store -> store.listUnsent(user,
                        Outcome.then(TextStore.releasing(store::close, outcome), streams -> {
                            store.close();
                            outcome.succeeded(streams);
                        })))),
                streams -> Js.out(String.join("\n", streams)));
    }

    @JSBody(params = {"client", "options", "tenant", "list", "owner"}, script = """
            client[Symbol.for('thalweg.stores')] = function() { return [options, tenant, list, owner]; };""")
    private static native void offerListing(Object client, JSObject options, String tenant, Listing list,
            ByStore owner);

    /** Returns the store of a document, or throws an {@link IllegalStateException} if it has none. */
    public static JsStore require(@Nullable JsStore store) {
        if (store == null) {
            throw new IllegalStateException("the document was opened without a store");
        }
        return store;
    }

    /** Makes a store, or none, that of a container of a tenant. */
    public static void assign(@Nullable JsStore store, JsContainer container, String tenant) {
        container.store = store;
        tellBindings(container, tenant, () -> {
            Failure waiting = store == null ? null : store.stored.refusedBlob();
            return Js.out(Plain.object().put("stored", waiting == null ? null : waiting.key())
                    .put("failed", container.uploads.refusal).build());
        }, () -> {
            if (store != null) {
                store.stored.discardRefusedBlobs();
            }
        });
        if (store != null) {
            store.stored.watchWrites(failed -> tellWritten(container, failed));
        }
        if (store != null && store.typed != null) {
            tellForms(container, store.typed);
        }
        if (store != null) {
            store.lockDuring(container.uploads);
        }
    }

    /** Keeps other tabs from clearing the store while there is an upload. */
    public void lockDuring(RunningUploads uploads) {
        String name = uploadLock;
        if (name != null) {
            JSObject state = Js.object();
            Subscription _ = uploads.listeners.add(uploading -> setLocked(state, name, uploading));
        }
    }

    @JSBody(params = {"state", "name", "locked"}, script = """
            if (!locked) return state.release();
            var ended = new Promise(function(resolve) { state.release = resolve; });
            if (globalThis.navigator && navigator.locks) {
              navigator.locks.request(name, { mode: 'shared' }, function() { return ended; }).catch(function() {});
            }""")
    private static native void setLocked(JSObject state, String name, boolean locked);

    /* For stores/work.ts. */
    @JSBody(params = {"container", "failed"}, script = """
            var name = Symbol.for('thalweg.storeHealth'), health = container[name] = container[name] || {};
            if (health.failing !== failed && health.changed) queueMicrotask(health.changed);
            health.failing = failed;""")
    private static native void tellWritten(Object container, boolean failed);

    @JSBody(params = {"container", "prefix"}, script = "container[Symbol.for('thalweg.typed')] = prefix;")
    private static native void tellForms(Object container, String prefix);

    /* For stores/kept.ts and stores/quota.ts. */
    @JSBody(params = {"container", "tenant", "refusals", "discard"}, script = """
            container[Symbol.for('thalweg.tenant')] = tenant;
            container[Symbol.for('thalweg.uploadRefusals')] = refusals;
            container[Symbol.for('thalweg.discardUploads')] = discard;""")
    private static native void tellBindings(Object container, String tenant, Refusals refusals, Discard discard);

    @JSBody(params = "container", script = "return container[Symbol.for('thalweg.tenant')] || '';")
    public static native String tenant(Object container);

    public Container container() {
        return stored.container();
    }

    public void whenStored(Outcome<Boolean> outcome) {
        stored.whenStored(outcome);
    }

    public void discardPending(Outcome<Boolean> outcome) {
        stored.discardPending(outcome);
    }

    public boolean hasRefusedBlob() {
        return stored.refusedBlob() != null;
    }

    public Outcome<Boolean> unlessBlobRefused(Outcome<Boolean> outcome) {
        return stored.unlessBlobRefused(outcome);
    }

    /** Returns whether the last write has failed while there are edits. */
    public boolean isFailing() {
        return stored.loss() != null;
    }

    /** Reports when a closed container no longer uses the store. Fails if edits are lost. */
    public void whenClosed(Container closed, Outcome<Boolean> outcome) {
        if (closed != stored.container()) {
            outcome.succeeded(true);
            return;
        }
        closing.add(outcome);
        if (released) {
            released();
        }
    }

    public void onUnsentEdit(JSObject listener) {
        JSObject function = Js.function(listener, "listener");
        stored.onUnsentEdit((edit, outcome) -> deliver(function, Js.out(edit.toJson()), outcome));
    }

    /** @param wrap returns the JavaScript object of a container */
    public void onUnsentWork(JSObject listener, Function<Container, JsContainer> wrap) {
        JSObject function = Js.function(listener, "listener");
        stored.onUnsentWork((work, outcome) -> {
            JSObject event = Js.object();
            Js.define(event, "document", wrap.apply(work.document()));
            Js.define(event, "edits", edits(work.edits()));
            deliver(function, event, outcome);
        });
    }

    private static void deliver(JSObject listener, JSObject value, Outcome<Boolean> outcome) {
        callAsync(listener, value, received -> {
            if (received) {
                outcome.succeeded(true);
            } else {
                outcome.failed(Failure.permanent(0, "the listener has failed"));
            }
        });
    }

    public void onFailure(JSObject listener) {
        JSObject function = Js.function(listener, "listener");
        Failure found = damage;
        damage = null;
        if (found != null) {
            call(function, Errors.of(found));
        }
        stored.onFailure(failure -> call(function, Errors.of(failure)));
    }

    /** Returns edits as JavaScript sees them. */
    public static JSObject edits(List<UnsentEdit> unsent) {
        List<JsonValue> edits = new ArrayList<>();
        unsent.forEach(edit -> edits.add(edit.toJson()));
        return Js.array(edits);
    }

    private static JSObject localModule() {
        return load("./thalweg-local.js");
    }

    /* The build replaces this function by the operator `import`, which TeaVM cannot parse. */
    @JSBody(params = "name", script = "return dynamicImport(name);")
    private static native JSObject load(String name);

    @JSBody(params = "module", script = """
            return function(store, id) {
              return module.then(function(local) {
                return local.clearStore[Symbol.for('thalweg.openDocumentFile')](store, id);
              });
            };""")
    private static native JSObject openFile(JSObject module);

    @JSBody(params = {"module", "store",
        "options"}, script = "return module.then(function(local) { return local.clearStore(store, options); });")
    private static native JSObject clearFolder(JSObject module, JSObject store, JSObject options);

    @JSBody(params = {"listener", "edit", "done"}, script = """
            new Promise(function(resolve) { resolve(listener(edit)); }).then(
              function() { done(true); },
              function(error) { console.error(error); done(false); });""")
    private static native void callAsync(JSObject listener, JSObject edit, Received done);

    @JSBody(params = "message", script = "console.warn(message);")
    public static native void warn(String message);

    @JSBody(params = {"listener", "value"}, script = "listener(value);")
    public static native void call(JSObject listener, JSObject value);
}
