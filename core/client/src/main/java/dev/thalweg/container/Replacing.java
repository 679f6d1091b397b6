package dev.thalweg.container;

import dev.thalweg.dds.ChannelOperation;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.json.JsonNull;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a container that cannot continue for a {@link Replacement.Cause}: loads the latest state of the document and
 * sends the pending edits again.
 */
/*
 * The previous container remains open offline until then, and accepts edits. They are sent as they were encoded, and
 * applied when they are sequenced. When nothing is pending any more in either container, the new one takes over.
 */
final class Replacing implements PendingOp.Owner {
    private static final String DELETED = "the document was deleted, and another one has its id";

    private final Container previous;
    private final Listener<? super Replacement> listener;
    private final List<UnsentEdit> unsent = new ArrayList<>();
    /* The operations of `unsent`. They remain pending in the previous container, so that it never counts as saved. */
    private final List<PendingOp> refused = new ArrayList<>();
    private final Set<String> created = new HashSet<>();
    private @Nullable Container next;
    private @Nullable Subscription events;
    private boolean sending;
    private boolean restored;
    private boolean recreated;

    Replacing(Container previous, Listener<? super Replacement> listener) {
        this.previous = previous;
        this.listener = listener;
    }

    /** Loads the document, and again after a delay if the service cannot be reached. */
    void start() {
        Container.load(previous.services.withTypes(previous.types), previous.documentId(),
                ContainerSchema.builder().build(), new Outcome<>() {
                    @Override
                    public void succeeded(Container container) {
                        next = container;
                        restored |= previous.deltas.diverged();
                        recreated = !previous.parts.metadata.sameDocument(container.parts.metadata.value());
                        created.clear();
                        if (!recreated) {
                            // A backup that was restored may be older than an initial object.
                            InitialObjects.addMissing(container, previous.schema);
                        }
                        container.schema = previous.schema;
                        events = container.subscribe(event -> advance());
                        advance();
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (failure.retryable() && !previous.disposed()) {
                            later(Math.max(failure.retryAfterMillis(), previous.services.options()
                                    .maximumBackoffMillis()));
                        } else {
                            previous.connection.close(failure);
                        }
                    }
                });
    }

    private void later(double millis) {
        previous.services.timers().schedule(millis, () -> {
            if (!previous.disposed()) {
                start();
            }
        });
    }

    private void advance() {
        Container container = next;
        if (container == null || sending) {
            return;
        }
        if (previous.disposed()) {
            end();
            container.dispose();
        } else if (container.disposed()) {
            end();
            restored |= container.deltas.diverged();
            for (PendingBatch batch : container.submissions.take()) {
                batch.remaining().forEach(edit -> refuse(edit, "the document was closed again"));
            }
            later(previous.services.options().maximumBackoffMillis());
        } else if (container.connectionState() == ConnectionState.CONNECTED) {
            sending = true;
            if (!container.dirty()) {
                previous.flush();
                previous.submissions.take().forEach(batch -> send(container, batch));
            }
            sending = false;
            if (!container.dirty()) {
                end();
                handOver(container);
            }
        }
    }

    private void handOver(Container container) {
        String reason = "the document was loaded again";
        if (recreated || restored) {
            container.cause = recreated ? Replacement.Cause.RECREATED : Replacement.Cause.RESTORED;
            reason = recreated ? DELETED : "the service has lost edits that it had acknowledged";
            unsent.add(0, new UnsentEdit("/", JsonNull.NULL, reason));
        }
        previous.submissions.stored(refused);
        try {
            listener.on(new Replacement(container, unsent));
        } finally {
            previous.connection.close(Failure.permanent(Connection.GONE, reason));
        }
    }

    private void end() {
        next = null;
        if (events != null) {
            events.cancel();
        }
    }

    private void send(Container container, PendingBatch batch) {
        boolean sent = batch.clientId() != null || batch.inherited;
        container.submissions.batch(() -> {
            for (PendingOp edit : batch.remaining()) {
                String refusal = refusal(container, edit, sent);
                if (refusal == null) {
                    container.submissions.submit(new PendingOp.Repeated(this, edit));
                } else if (!refusal.isEmpty()) {
                    refuse(edit, refusal);
                }
            }
        });
    }

    private void refuse(PendingOp edit, String reason) {
        refused.add(edit);
        unsent.add(UnsentEdit.of(edit, reason));
    }

    /* Returns why an edit cannot be sent, an empty text if the document does not need it, or null if it can be sent. */
    private @Nullable String refusal(Container container, PendingOp edit, boolean sent) {
        if (edit.automatic()) {
            return "";
        }
        if (recreated) {
            return DELETED;
        }
        if (!container.writable()) {
            return "the client may not write any more";
        }
        return switch (edit) {
            case PendingOp.Edit change -> refusalOfEdit(container, change, sent);
            case PendingOp.Attach attach -> container.stores.resolve(attach.channel().path()) == null
                    ? create(attach.channel().path())
                    : "";
            case PendingOp.AttachStore attach ->
                    container.stores.all().containsKey(attach.store().id()) ? "" : create("/" + attach.store().id());
            case PendingOp.Alias alias -> "";
            case PendingOp.Allocate ignored -> "";
            case PendingOp.AttachBlob blob -> "the service may have deleted its bytes";
            case PendingOp.Stored stored -> stored.operation().unsent("").path().isEmpty() ? ""
                    : "it was stored for an earlier state of the document";
            case PendingOp.Repeated repeated -> refusal(container, repeated.edit(), sent);
        };
    }

    private @Nullable String refusalOfEdit(Container container, PendingOp.Edit edit, boolean sent) {
        ChannelOperation operation = edit.operation();
        String path = edit.owner().path();
        if (!operation.repeatable(false)) {
            return "it has a result, which is unknown, or depends on the previous state";
        }
        if (!operation.repeatable(sent)) {
            return "the service may have stored it before";
        }
        if (restored && !operation.repeatableAfterRestore(container.sequenceNumber())) {
            return "it depends on edits that the service has lost";
        }
        boolean exists = container.stores.resolve(path) != null || created.contains(path)
                || created.contains("/" + edit.owner().dataStoreId());
        return exists ? null : "its part of the document no longer exists";
    }

    private @Nullable String create(String path) {
        created.add(path);
        return null;
    }

    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        Container container = next;
        if (container != null) {
            container.inbound.repeated(operation.text(), context);
        }
    }

    @Override
    public void resubmit(PendingOp operation) {
        if (next != null) {
            next.submissions.submit(operation);
        }
    }

    @Override
    public void rollback(PendingOp operation) {}
}
