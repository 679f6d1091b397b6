package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.module.internal.WorkFollower;
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.store.StoredSenders;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Keeps a service document in a database. */
final class StoreKeeper extends ContainerKeeper {
    private final String name;
    private @Nullable JsStore store;

    StoreKeeper(PageDevice device, DocumentUrl url, String name, JSObject options) {
        super(device, url, name, options);
        this.name = name;
    }

    @Override
    Senders senders() {
        return device.senders.computeIfAbsent(name, _ -> senders(device, name));
    }

    private static Senders senders(PageDevice device, String name) {
        return new Senders(device, (client, tenant) -> StoredSenders.ofStore(client, device.user, name, tenant),
                (url, options) -> new StoreKeeper(device, url, name, options));
    }

    @Override
    void load(DocumentUrl url, ContainerServices services, ContainerSchema schema, Consumer<Outcome<Container>> online,
            Outcome<Container> outcome) {
        new JsStore.Opening(name, user, url, services, schema, online, Outcome.then(outcome, opened -> {
            store = opened;
            opened.lockDuring(uploads);
            outcome.succeeded(opened.container());
        })).inDatabase();
    }

    @Override
    public @Nullable StoredContainer stored() {
        return store == null ? null : store.stored;
    }

    @Override
    BooleanSupplier risk(Container container) {
        return () -> WorkFollower.isAtRisk(container, store, uploads, 0);
    }
}
