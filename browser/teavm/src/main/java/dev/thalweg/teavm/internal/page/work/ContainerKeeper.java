package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.Handle;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.DocumentUser;
import dev.thalweg.web.module.internal.RunningUploads;
import dev.thalweg.web.module.internal.WorkFollower;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.store.StoredSenders;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Keeps the work of a service document for its user, and lets the browser ask before work ends with the page. */
abstract sealed class ContainerKeeper implements Keeper.OfContainer permits StoreKeeper, TabKeeper {
    final PageDevice device;
    final DocumentUser user;
    /** Whether {@link Senders} has opened the document. */
    final boolean sends;
    final RunningUploads uploads = new RunningUploads();
    private Subscription question = () -> {};
    private Runnable inUse = () -> {};

    /** @param options those of {@link StoredSenders}, or undefined for an opening of the application */
    ContainerKeeper(PageDevice device, DocumentUrl url, @Nullable String store, JSObject options) {
        this.device = device;
        user = device.user.opening(url.endpoint().tenant(), url.documentId(), store, options);
        sends = StoredSenders.isOwn(options);
        // Each page knows other data structures, so the edits wait for one that can send them.
        user.needsAllEdits = sends;
    }

    /** Returns what sends the other documents in the same place. */
    abstract Senders senders();

    /** Does the work of {@link #open}. */
    abstract void load(DocumentUrl url, ContainerServices services, ContainerSchema schema,
            Consumer<Outcome<Container>> online, Outcome<Container> outcome);

    /** Returns the condition that the page has work of a container which would end with it. */
    abstract BooleanSupplier risk(Container container);

    @Override
    public final TokenProvider tokens(TokenProvider ofClient) {
        return user;
    }

    @Override
    public final void open(DocumentUrl url, ContainerServices services, ContainerSchema schema,
            Consumer<Outcome<Container>> online, Outcome<Container> outcome) {
        Consumer<Outcome<Container>> load = loaded -> load(url, services, schema, online, loaded);
        if (sends) {
            load.accept(outcome);
        } else {
            inUse = senders().open(url.documentId(), load, outcome);
        }
    }

    @Override
    public void follow(Container container) {
        if (device.inMemory) {
            return;
        }
        new WorkFollower(device.user, container, uploads) {
            @Override
            protected void connected(boolean again) {
                if (!sends) {
                    device.connected(container.documentId(), again);
                }
            }
        }.start();
        question.cancel();
        question = PageEvents.askBeforeLeaving(this, risk(container));
    }

    @Override
    public final void upload(Consumer<Outcome<Handle>> upload, Outcome<Handle> outcome) {
        uploads.run(upload, outcome);
    }

    @Override
    public void release() {
        inUse.run();
    }

    @Override
    public void leave(boolean discard) {
        question.cancel();
    }
}
