package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.jvm.internal.platform.ClientThread;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An item of returned work that all threads may use. */
record ThreadSafeItem(ReturnedItem item, ClientThread thread) implements ReturnedItem {
    /** Returns work that all threads may use, with its document in another form. */
    static <T> ReturnedWork<T> in(ReturnedWork<?> work, T document, ClientThread thread) {
        return new ReturnedWork<>(document, work.edits(),
                work.items().stream().<ReturnedItem>map(item -> new ThreadSafeItem(item, thread)).toList(),
                () -> thread.execute(work::dismiss));
    }

    @Override
    public List<UnsentEdit> edits() {
        return item.edits();
    }

    @Override
    public String reason() {
        return item.reason();
    }

    @Override
    public @Nullable String code() {
        return item.code();
    }

    @Override
    public @Nullable EditPlace target() {
        return item.target();
    }

    @Override
    public List<User> users() {
        return item.users();
    }

    @Override
    public boolean canRepeat() {
        return thread.runAndWait(item::canRepeat);
    }

    @Override
    public boolean repeat() {
        return thread.runAndWait(item::repeat);
    }

    @Override
    public void dismiss() {
        thread.execute(item::dismiss);
    }
}
