package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.dds.JsTypedStructure;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.module.internal.store.DatabaseStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code Draft}: a private copy of a document. */
@JSClass(name = "Draft")
public final class JsDraft extends JsContainer {
    /** The start of the names of the locks that edited drafts and uploads hold, after the prefix of their store. */
    public static final String LOCK = "draft/";

    private final OpenDraft copy;
    private final Timers timers;
    /* The calls of close() that wait for the end of a merge. */
    private final List<Runnable> closing = new ArrayList<>();

    JsDraft(OpenDraft copy, Platform platform, Map<String, JsTypedStructure> typed) {
        super(copy.container(), platform, typed);
        this.copy = copy;
        timers = platform.timers();
    }

    /** Closes the draft when a browser's store is cleared. Once the draft is edited, clearing needs {@code force}. */
    void endWith(String store, DocumentUrl url) {
        if (TextStore.hasDatabases()) {
            String prefix = DatabaseStore.prefix(store);
            endWith(this, prefix, prefix + LOCK + DeviceStore.key("doc", url.endpoint().tenant(), url.documentId()));
        }
    }

    /* Forms call the function under the symbol for a value that they have not written yet. */
    @JSBody(params = {"draft", "prefix", "name"}, script = """
            var held, channel = new BroadcastChannel(prefix);
            var closed = new Promise(function(resolve) { draft.on('closed', resolve); });
            closed.then(function() { channel.close(); });
            channel.onmessage = function(event) { if (!event.data) draft.close(); };
            draft.on('dirty', draft[Symbol.for('thalweg.stores')] = function() {
              held = held || navigator.locks &&
                navigator.locks.request(name, { mode: 'shared' }, function() { return closed; }).catch(function() {});
            });""")
    private static native void endWith(Object draft, String prefix, String name);

    @JSExport
    public JSPromise<Object> merge() {
        return send(false);
    }

    @JSExport
    public JSPromise<Object> mergeIfUnchanged() {
        return send(true);
    }

    private JSPromise<Object> send(boolean ifUnchanged) {
        return JsPromises.hooked(this, "thalweg.merge", () -> startMerge(ifUnchanged));
    }

    private JSPromise<Object> startMerge(boolean ifUnchanged) {
        return JsPromises.<Integer>start(Js.undefined(), outcome -> copy.merge(ifUnchanged, new Outcome<>() {
            @Override
            public void succeeded(Integer sequenceNumber) {
                outcome.succeeded(sequenceNumber);
                end();
                finishClosing();
            }

            @Override
            public void failed(Failure failure) {
                outcome.failed(failure);
                finishClosing();
            }
        }), sequenceNumber -> number(sequenceNumber));
    }

    @JSBody(params = "value", script = "return value;")
    private static native JSObject number(int value);

    @Override
    void awaitEdits(Runnable finish) {
        if (!copy.merging() || copy.container().disposed()) {
            finish.run();
            return;
        }
        Subscription timeout = timers.schedule(CLOSE_MILLIS, this::finishClosing);
        closing.add(() -> {
            timeout.cancel();
            finish.run();
        });
    }

    private void finishClosing() {
        while (!closing.isEmpty()) {
            closing.remove(0).run();
        }
    }

    /* Closing a draft is its Cancel. */
    @Override
    @Nullable
    Failure loss() {
        return null;
    }

    @Override
    public boolean isReadOnly() {
        return copy.merging() || super.isReadOnly();
    }
}
