package dev.thalweg.container;

import dev.thalweg.container.internal.RestoreClient;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.protocol.Client;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells data structures which operations belong to a restore, because that matters for their undo. */
final class IncomingRestores {
    /** The id of this client's user, once it has been connected. */
    @Nullable
    String userId;
    private final Container container;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Listener<Runnable> whenCaughtUp;
    private boolean wasCaughtUp;

    IncomingRestores(Container container) {
        this.container = container;
        whenCaughtUp = task -> container.inbound.afterMessage(() -> run(task));
    }

    /** Called before an operation of another client is applied. */
    void receiving(SharedObject<?, ?> object, OperationContext context) {
        ChannelDriver.restores(object).whenCaughtUp = whenCaughtUp;
        Quorum.Member sender = container.quorum.member(context.clientId());
        if (sender != null && RestoreClient.is(sender.client())) {
            container.submissions.returns.restoring();
            ChannelDriver.restores(object).receiving(new Author(sender.client()), context);
        }
    }

    /** Called when the container has caught up, and has resubmitted its pending edits. */
    void caughtUp() {
        wasCaughtUp = true;
        List<Runnable> due = new ArrayList<>(waiting);
        waiting.clear();
        due.forEach(this::run);
    }

    /** Returns whether a repair waits for {@link #caughtUp}. */
    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    private void run(Runnable task) {
        if (container.connectionState() != ConnectionState.CONNECTED || !container.writable()) {
            waiting.add(task);
            return;
        }
        try {
            task.run();
        } catch (RuntimeException e) {
            container.events.failed(e);
        }
    }

    private final class Author implements Restore.Author {
        private final Client client;

        Author(Client client) {
            this.client = client;
        }

        @Override
        public int point() {
            return RestoreClient.point(client);
        }

        /* A document that opens from a store first receives the restores of earlier sessions. */
        @Override
        public boolean own() {
            return client.userId().equals(userId) && (wasCaughtUp || container.store == null);
        }

        @Override
        public boolean isSameUser(String clientId) {
            Quorum.Member other = container.quorum.member(clientId);
            return other != null && other.client().userId().equals(userId);
        }

        @Override
        public void whenCaughtUp(Runnable task) {
            whenCaughtUp.on(task);
        }
    }
}
