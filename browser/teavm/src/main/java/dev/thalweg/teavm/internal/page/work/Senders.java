package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.store.StoredSenders;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;
import org.teavm.jso.core.JSPromise;

/** Lets {@link StoredSenders} send the work of a store or a tab. That script needs a small part of the JavaScript API. */
final class Senders {
    private static final ContainerSchema ANY_PARTS = ContainerSchema.builder().build();

    private final PageDevice device;
    private final BiFunction<DocumentUrl, JSObject, ContainerKeeper> keepers;
    /* Null in a worker, which has no tab, and for a service without a URL, which has no tenant. */
    private final @Nullable StoredSenders script;
    private @Nullable Sent sent;
    private boolean closed;

    /** @param keepers creates one for a document and the script's options */
    Senders(PageDevice device, Script script, BiFunction<DocumentUrl, JSObject, ContainerKeeper> keepers) {
        this.device = device;
        this.keepers = keepers;
        this.script = device.settings.service() != null ? null
                : script.create(this, device.settings.endpoint().tenant());
    }

    interface Script {
        @Nullable
        StoredSenders create(Senders client, String tenant);
    }

    /** Runs an opening of the application once its document is not being sent. Returns the task for the document's end. */
    Runnable open(String id, Consumer<Outcome<Container>> load, Outcome<Container> outcome) {
        StoredSenders senders = script;
        if (senders == null) {
            load.accept(outcome);
            return () -> {};
        }
        senders.open(id, JsListeners.function(() -> load.accept(new Outcome<>() {
            @Override
            public void succeeded(Container container) {
                senders.check();
                outcome.succeeded(container);
            }

            @Override
            public void failed(Failure failure) {
                senders.release(id);
                senders.check();
                outcome.failed(failure);
            }
        })), Js.object());
        return () -> senders.release(id);
    }

    void connected(String id, boolean again) {
        if (script != null) {
            script.connected(id, again, false);
        }
    }

    /** Stops sending. The rest of the work waits for the next client. */
    void close() {
        closed = true;
        if (sent != null) {
            sent.end();
        }
    }

    @JSExport
    public JSPromise<Object> openExisting(String id, JSObject schema, JSObject options) {
        return JsPromises.<Sent>start(options, outcome -> {
            if (closed) {
                outcome.failed(ClientThread.CLOSED);
                return;
            }
            DocumentUrl url = new DocumentUrl(device.settings.endpoint(), id);
            ContainerKeeper keeper = keepers.apply(url, options);
            ContainerServices services = device.settings.keptBy(keeper).services(device.platform, url.endpoint());
            keeper.open(url, services, ANY_PARTS, loaded -> Container.load(services, id, ANY_PARTS, loaded),
                    Outcome.then(outcome, container -> {
                        Sent opened = new Sent(keeper, container);
                        if (closed) {
                            opened.end();
                            outcome.failed(ClientThread.CLOSED);
                        } else {
                            outcome.succeeded(opened);
                        }
                    }));
        }, opened -> sent = opened, Sent::end);
    }

    /** A document that is being sent. */
    static final class Sent {
        private final ContainerKeeper keeper;
        private final Container container;

        Sent(ContainerKeeper keeper, Container container) {
            this.keeper = keeper;
            this.container = container;
            ContainerRuntime.of(container).collectReturnedWork();
            keeper.follow(container);
        }

        @JSExport
        public void watchReturnedWork(JSObject ignoring) {
            Subscription _ = container.watchReturnedWork(all -> {});
        }

        @JSExport
        public void onRejectedEdit(JSObject ignoring) {
            Subscription _ = container.onRejectedEdit(edit -> {});
        }

        @JSExport
        public void on(String name, JSObject listener) {
            Subscription _ = container.subscribe(event -> {
                boolean matches = switch (name) {
                    case "saved" -> event instanceof ContainerEvent.Saved;
                    case "closed" -> event instanceof ContainerEvent.Closed;
                    default -> event instanceof ContainerEvent.ConnectionChanged change
                            && change.state() == ConnectionState.CONNECTED;
                };
                if (matches) {
                    JsStore.call(listener, Js.undefined());
                }
            });
        }

        @JSExport
        @JSProperty
        public boolean isReadOnly() {
            return container.readOnly();
        }

        @JSExport
        @JSProperty
        public boolean isDirty() {
            StoredContainer stored = keeper.stored();
            return container.dirty() || stored != null && stored.refusedBlob() != null;
        }

        @JSExport
        public JSPromise<Object> close(JSObject options) {
            return JsPromises.<Boolean>start(Js.undefined(), outcome -> {
                end();
                StoredContainer stored = keeper.stored();
                if (stored == null) {
                    outcome.succeeded(true);
                } else {
                    stored.whenClosed(() -> outcome.succeeded(true));
                }
            }, done -> Js.undefined());
        }

        void end() {
            keeper.release();
            keeper.leave(false);
            container.dispose();
        }
    }
}
