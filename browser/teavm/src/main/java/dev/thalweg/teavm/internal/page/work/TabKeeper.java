package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.WorkFollower;
import dev.thalweg.web.module.internal.store.StoredSenders;
import dev.thalweg.web.module.internal.store.TabRecord;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Keeps the work of a service document without a store in the tab. A draft has no record, because it is only followed. */
final class TabKeeper extends ContainerKeeper {
    private @Nullable TabRecord tab;
    private boolean released;

    TabKeeper(PageDevice device, DocumentUrl url, JSObject options) {
        super(device, url, null, options);
    }

    @Override
    Senders senders() {
        return device.senders.computeIfAbsent(null, _ -> senders(device));
    }

    private static Senders senders(PageDevice device) {
        return new Senders(device, (client, tenant) -> StoredSenders.ofTab(client, false, device.user, tenant),
                (url, options) -> new TabKeeper(device, url, options));
    }

    @Override
    void load(DocumentUrl url, ContainerServices services, ContainerSchema schema, Consumer<Outcome<Container>> online,
            Outcome<Container> outcome) {
        if (device.inMemory) {
            online.accept(outcome);
            return;
        }
        var place = new TabRecord.Place(device.platform, url.endpoint().tenant(), url.documentId(), user, sends);
        online.accept(Outcome.then(outcome, loaded -> place.open(loaded, Outcome.then(outcome, record -> {
            tab = record;
            outcome.succeeded(record.container());
        }))));
    }

    @Override
    public void follow(Container container) {
        if (tab != null && tab.container() != container) {
            tab = tab.continueIn(container);
        }
        super.follow(container);
    }

    @Override
    BooleanSupplier risk(Container container) {
        int[] refusals = {0};
        Subscription _ = container.onEditRefused(edit -> refusals[0]++);
        return () -> {
            TabRecord record = tab;
            if (record != null && released) {
                return record.isStored();
            }
            // Only a watcher can dismiss returned work, which ends with the tab.
            ReturnedStates returned = ContainerRuntime.of(container).returned;
            return WorkFollower.isAtRisk(container, null, uploads, refusals[0])
                    || (record != null && returned != null && returned.watched && record.isStored());
        };
    }

    @Override
    public void release() {
        released = true;
        if (tab != null) {
            tab.end(false);
        }
        super.release();
    }

    @Override
    public void leave(boolean discard) {
        if (tab != null && discard) {
            tab.delete();
        }
        if (tab == null || !tab.isStored()) {
            super.leave(discard);
        }
    }
}
