package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.device.StoredContainer;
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
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.store.StoredSenders;
import dev.thalweg.web.module.internal.store.TabRecord;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/**
 * Keeps the work of a service document for its user, in a database or else in the tab, and lets the browser ask before work ends
 * with the page. A draft is only followed, and not opened.
 */
final class ContainerKeeper implements Keeper.OfContainer {
    private final PageDevice device;
    private final @Nullable String name;
    private final DocumentUser user;
    private final boolean sends;
    private final RunningUploads uploads = new RunningUploads();
    private @Nullable JsStore store;
    private @Nullable TabRecord tab;
    private Subscription question = () -> {};
    private Runnable inUse = () -> {};
    private boolean released;

    /**
     * @param name    of the store, or null
     * @param options those of {@link StoredSenders}, or undefined for an opening of the application
     */
    ContainerKeeper(PageDevice device, DocumentUrl url, @Nullable String name, JSObject options) {
        this.device = device;
        this.name = name;
        user = device.user.opening(url.endpoint().tenant(), url.documentId(), name, options);
        sends = StoredSenders.isOwn(options);
        // Each page knows other data structures, so the edits wait for one that can send them.
        user.needsAllEdits = sends;
    }

    @Override
    public TokenProvider tokens(TokenProvider ofClient) {
        return user;
    }

    @Override
    public void open(DocumentUrl url, ContainerServices services, ContainerSchema schema,
            Consumer<Outcome<Container>> online, Outcome<Container> outcome) {
        Consumer<Outcome<Container>> load = loaded -> load(url, services, schema, online, loaded);
        if (sends) {
            load.accept(outcome);
        } else {
            inUse = device.senders(name).open(url.documentId(), load, outcome);
        }
    }

    private void load(DocumentUrl url, ContainerServices services, ContainerSchema schema,
            Consumer<Outcome<Container>> online, Outcome<Container> outcome) {
        if (name != null) {
            new JsStore.Opening(name, user, url, services, schema, online, Outcome.then(outcome, opened -> {
                store = opened;
                opened.lockDuring(uploads);
                outcome.succeeded(opened.container());
            })).inDatabase();
        } else if (device.inMemory) {
            online.accept(outcome);
        } else {
            var place = new TabRecord.Place(device.platform, url.endpoint().tenant(), url.documentId(), user, sends);
            online.accept(Outcome.then(outcome, loaded -> place.open(loaded, Outcome.then(outcome, record -> {
                tab = record;
                outcome.succeeded(record.container());
            }))));
        }
    }

    @Override
    public @Nullable StoredContainer stored() {
        return store == null ? null : store.stored;
    }

    @Override
    public void follow(Container container) {
        if (tab != null && tab.container() != container) {
            tab = tab.continueIn(container);
        }
        if (!device.inMemory) {
            Work work = new Work(container);
            work.start();
            question.cancel();
            question = PageEvents.askBeforeLeaving(this, work::isAtRisk);
        }
    }

    /** The work of one container. */
    private final class Work extends WorkFollower {
        private final Container container;
        private int refusals;

        Work(Container container) {
            super(device.user, container, uploads);
            this.container = container;
            Subscription _ = container.onEditRefused(edit -> refusals += store == null ? 1 : 0);
        }

        @Override
        protected void connected(boolean again) {
            if (!sends) {
                device.connected(container.documentId(), again);
            }
        }

        boolean isAtRisk() {
            TabRecord record = tab;
            if (record != null && released) {
                return record.isStored();
            }
            // Only a watcher can dismiss returned work, which ends with the tab.
            ReturnedStates returned = ContainerRuntime.of(container).returned;
            return WorkFollower.isAtRisk(container, store, uploads, refusals)
                    || record != null && returned != null && returned.watched && record.isStored();
        }
    }

    @Override
    public void upload(Consumer<Outcome<Handle>> upload, Outcome<Handle> outcome) {
        uploads.run(upload, outcome);
    }

    @Override
    public void release() {
        released = true;
        if (tab != null) {
            tab.end(false);
        }
        inUse.run();
    }

    @Override
    public void leave(boolean discard) {
        if (tab != null && discard) {
            tab.delete();
        }
        if (tab == null || !tab.isStored()) {
            question.cancel();
        }
    }
}
