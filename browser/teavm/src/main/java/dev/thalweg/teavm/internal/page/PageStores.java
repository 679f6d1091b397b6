package dev.thalweg.teavm.internal.page;

import dev.thalweg.jvm.internal.platform.Stores;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.module.internal.store.DatabaseStore;
import dev.thalweg.web.platform.BrowserIds;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores in IndexedDB. The text of a path is the name of the database. */
public final class PageStores implements Stores {
    @Override
    public void open(Path name, BiConsumer<DeviceStore, Runnable> opened) {
        DatabaseStore.open(name.toString(), new Outcome<>() {
            @Override
            public void succeeded(DatabaseStore store) {
                opened.accept(store, store::close);
            }

            @Override
            public void failed(Failure failure) {
                opened.accept(DeviceStore.unusable(name.toString(), new BrowserIds(), failure), () -> {});
            }
        });
    }

    @Override
    public void reportDamage(Path name, Consumer<Failure> listener) {}

    @Override
    public void clear(Path name, boolean force, Outcome<@Nullable Void> cleared) {
        DatabaseStore.open(name.toString(), Outcome.then(cleared, store -> store.clear(force, new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                store.close();
                cleared.succeeded(null);
            }

            @Override
            public void failed(Failure failure) {
                store.close();
                cleared.failed(failure);
            }
        })));
    }

    @Override
    public void close() {}
}
