package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.internal.client.ClientSettings;
import dev.thalweg.jvm.internal.client.InMemoryLink;
import dev.thalweg.jvm.internal.platform.Device;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.module.internal.ClientUser;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.platform.BrowserPlatform;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The databases and the tab of one client. The text of a path is the name of a database. */
public final class PageDevice implements Device {
    final ClientSettings settings;
    final ClientUser user;
    /** Not the client's, whose timers end before a document that is being sent has released its store. */
    final Platform platform = BrowserPlatform.create();
    /** Whether the service ends with the page, so that no work is worth a record in the tab or a question. */
    final boolean inMemory;

    /** By the names of the stores that the client has opened, and under null for the tab. */
    final Map<@Nullable String, Senders> senders = new HashMap<>();

    public PageDevice(ClientSettings settings) {
        this.settings = settings;
        inMemory = settings.service() instanceof InMemoryLink;
        user = new ClientUser(settings.tokens(), inMemory ? settings.client().userId() : null);
    }

    @Override
    public Keeper.OfContainer forContainer(DocumentUrl url) {
        return new TabKeeper(this, url, Js.undefined());
    }

    @Override
    public Keeper.OfContainer forContainer(DocumentUrl url, Path store) {
        return new StoreKeeper(this, url, store.toString(), Js.undefined());
    }

    @Override
    public Keeper.OfReplica forReplica(DocumentUrl url, @Nullable Path store) {
        return new ReplicaKeeper(this, url, store == null ? null : store.toString());
    }

    /** Called when a document of the application has connected. */
    void connected(String id, boolean again) {
        senders.values().forEach(each -> each.connected(id, again));
    }

    @Override
    public void clear(Path store, boolean force, Outcome<@Nullable Void> cleared) {
        TextStore.clearDatabase(store.toString(), force, Outcome.then(cleared, done -> cleared.succeeded(null)));
    }

    @Override
    public void close() {
        senders.values().forEach(Senders::close);
    }
}
