package dev.thalweg.web;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.web.module.internal.store.DatabaseStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The store in the browser in which the clients of all demos keep their pending edits for the next page. */
final class DemoStore {
    private static final String NAME = "thalweg-demo";

    private static @Nullable DeviceStore opened;

    private DemoStore() {}

    /** @param then receives null if the browser blocks site data */
    static void open(Consumer<@Nullable DeviceStore> then) {
        if (opened != null) {
            then.accept(opened);
            return;
        }
        DatabaseStore.open(NAME, new Outcome<>() {
            @Override
            public void succeeded(DatabaseStore store) {
                opened = store;
                deleteSaved(store, () -> then.accept(store));
            }

            @Override
            public void failed(Failure failure) {
                then.accept(null);
            }
        });
    }

    /* Each visit adds a document. Those that no page has open, and whose edits the service has, are no longer needed. */
    private static void deleteSaved(DeviceStore store, Runnable then) {
        List<String> free = new ArrayList<>();
        List<Runnable> releases = new ArrayList<>();
        Outcome<Boolean> done = DeviceStore.always(() -> {
            releases.forEach(Runnable::run);
            then.run();
        });
        Outcome<Boolean> claimed = Outcome.then(done,
                all -> store.listUnsent(StoreUser.ANY, Outcome.then(done, unsent -> {
                    free.removeIf(unsent::contains);
                    DeviceStore.inTurn(free, (stream, next) -> store.journal.delete(stream,
                            Outcome.then(next, gone -> next.succeeded(true))), done);
                })));
        store.journal.streams(DeviceStore.LOG, Outcome.then(done,
                streams -> DeviceStore.inTurn(streams, (stream, next) -> store.claim(stream, false, release -> {
                    if (release != null) {
                        free.add(stream);
                        releases.add(release);
                    }
                    next.succeeded(true);
                }), claimed)));
    }
}
