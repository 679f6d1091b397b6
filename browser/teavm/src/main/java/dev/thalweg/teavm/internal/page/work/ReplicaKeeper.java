package dev.thalweg.teavm.internal.page.work;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.web.module.internal.DocumentUser;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.local.TextStore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps a local-first document in its user's part of a database, and lets the browser ask before edits end with the page. */
final class ReplicaKeeper implements Keeper.OfReplica {
    private final PageDevice device;
    private final DocumentUrl url;
    private final @Nullable String name;
    private final DocumentUser user;
    private @Nullable TextStore<?> store;
    private Subscription question = () -> {};

    /** @param name of the store, or null */
    ReplicaKeeper(PageDevice device, DocumentUrl url, @Nullable String name) {
        this.device = device;
        this.url = url;
        this.name = name;
        user = device.user.opening(url.endpoint().tenant(), url.documentId(), name, Js.undefined());
    }

    @Override
    public TokenProvider tokens(TokenProvider ofClient) {
        return name == null ? ofClient : user;
    }

    @Override
    public <C> void open(Replica<C> empty, boolean adopt, Outcome<@Nullable StoredDocument<C>> outcome) {
        if (name == null) {
            outcome.succeeded(null);
            return;
        }
        TextStore.readDatabase(name, user, url, adopt, empty, Outcome.then(outcome, opened -> {
            store = opened;
            outcome.succeeded(opened.text);
        }));
    }

    @Override
    public void follow(BooleanSupplier atRisk) {
        if (!device.inMemory) {
            question = PageEvents.askBeforeLeaving(this, atRisk);
        }
    }

    @Override
    public void edited() {
        if (store != null) {
            store.edited.run();
        }
    }

    @Override
    public void release() {
        if (store != null) {
            store.close();
        }
    }

    @Override
    public void leave(boolean discard) {
        question.cancel();
    }
}
