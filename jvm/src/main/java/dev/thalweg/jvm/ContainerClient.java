package dev.thalweg.jvm;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.ServiceAudience;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.presence.Presence;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The methods of {@link ThalwegClient} that take or return a {@link Container} instead of a {@link SharedDocument}. */
abstract class ContainerClient {
    final JvmPlatform machine;
    private final ContainerServices services;
    private final List<Container> containers = new ArrayList<>();

    ContainerClient(JvmPlatform machine, ContainerServices services) {
        this.machine = machine;
        this.services = services;
    }

    /**
     * Creates a detached document. It can be edited before {@link #attach} uploads it.
     *
     * @deprecated use {@link ThalwegClient#create(DocumentType, Consumer)}
     */
    @Deprecated
    public CompletableFuture<Container> createContainer(ContainerSchema schema) {
        return call(() -> kept(Container.create(services, schema)));
    }

    /**
     * Uploads a detached document to the service.
     *
     * @return its id, or a {@link ServiceException}
     * @deprecated use {@link ThalwegClient#create(DocumentType, Consumer)}
     */
    @Deprecated
    public CompletableFuture<String> attach(Container container) {
        return machine.ask(container::attach);
    }

    /**
     * Opens a document. It connects in the background.
     *
     * @return the container, or a {@link ServiceException} if it cannot be read
     * @deprecated use {@link ThalwegClient#openExisting} with {@link DocumentType#of(ContainerSchema)}
     */
    @Deprecated
    public CompletableFuture<Container> getContainer(String documentId, ContainerSchema schema) {
        ReservedIds.requireOrdinary(documentId);
        return machine.ask(outcome -> Container.load(services, documentId, schema,
                Outcome.then(outcome, container -> outcome.succeeded(kept(container)))));
    }

    /**
     * Adds an empty data structure to a document. {@link Container#path} returns the path by which other clients find
     * it.
     *
     * @deprecated use {@link SharedDocument#read} with {@link Container#create(ChannelType)}
     */
    @Deprecated
    public <C extends SharedObject<?, ?>> CompletableFuture<C> create(Container container, ChannelType<C> type) {
        return call(() -> container.create(type));
    }

    /**
     * Makes edits that are sent as one atomic batch.
     *
     * @return completes exceptionally if {@code edits} throws; the edits are then rolled back
     * @deprecated use {@link SharedDocument#edit}
     */
    @Deprecated
    public CompletableFuture<@Nullable Void> runTransaction(Container container, Runnable edits) {
        return run(() -> container.runTransaction(edits));
    }

    /**
     * Returns the connected users of a document, updated on the client's thread.
     *
     * @deprecated use {@link SharedDocument#read} with {@link ServiceAudience#of}
     */
    @Deprecated
    public CompletableFuture<ServiceAudience> audience(Container container) {
        return call(() -> ServiceAudience.of(container));
    }

    /** Joins the presence of a document. */
    public CompletableFuture<Presence> presence(Container container) {
        return call(() -> Presence.of(container, services.timers(), services.ids()));
    }

    /**
     * Closes a container permanently. Edits that have not been acknowledged are lost.
     *
     * @deprecated use {@link SharedDocument#close}
     */
    @Deprecated
    public CompletableFuture<@Nullable Void> dispose(Container container) {
        return run(() -> {
            container.dispose();
            containers.removeIf(kept -> kept == container);
        });
    }

    /**
     * Writes a summary of a document.
     *
     * @return a report, or a {@link ServiceException}
     * @deprecated use {@link SharedDocument#ask} with {@link Container#summarize(Outcome)}
     */
    @Deprecated
    public CompletableFuture<SummaryReport> summarize(Container container) {
        return machine.ask(container::summarize);
    }

    /**
     * Uploads data that is too large for an operation as part of the document.
     *
     * @return a handle to store in a value once all clients can read the data, or a {@link ServiceException}
     * @deprecated use {@link SharedDocument#ask} with {@link Container#uploadBlob}
     */
    @Deprecated
    public CompletableFuture<Handle> uploadBlob(Container container, byte[] bytes) {
        return machine.ask(outcome -> container.uploadBlob(bytes, outcome));
    }

    /**
     * Reads an uploaded blob.
     *
     * @return its content, or a {@link ServiceException}
     * @deprecated use {@link SharedDocument#ask} with {@link Container#readBlob}
     */
    @Deprecated
    public CompletableFuture<byte[]> readBlob(Container container, Handle handle) {
        return machine.ask(outcome -> container.readBlob(handle, outcome));
    }

    /** Completes when the container is connected, or exceptionally if it is closed first. */
    public CompletableFuture<@Nullable Void> connected(Container container) {
        return until(container, () -> container.connectionState() == ConnectionState.CONNECTED);
    }

    /**
     * Completes when all local edits are acknowledged, or exceptionally if the container is closed first.
     *
     * @deprecated use {@link SharedDocument#synced}
     */
    @Deprecated
    public CompletableFuture<@Nullable Void> saved(Container container) {
        return until(container, () -> !container.dirty());
    }

    /**
     * Calls a task on the client's thread.
     *
     * @return its result or exception
     * @deprecated use {@link SharedDocument#read}
     */
    @Deprecated
    public <T extends @Nullable Object> CompletableFuture<T> call(Callable<T> task) {
        return machine.call(task);
    }

    /**
     * Runs a task on the client's thread.
     *
     * @deprecated use {@link SharedDocument#edit}
     */
    @Deprecated
    public CompletableFuture<@Nullable Void> run(Runnable task) {
        return machine.run(task);
    }

    /** Disposes of all containers. Called on the client's thread. */
    final void disposeContainers() {
        containers.forEach(Container::dispose);
        containers.clear();
    }

    private Container kept(Container container) {
        containers.add(container);
        return container;
    }

    private CompletableFuture<@Nullable Void> until(Container container, BooleanSupplier met) {
        CompletableFuture<@Nullable Void> future = machine.future();
        var unused = run(() -> {
            if (container.connectionState() == ConnectionState.CLOSED) {
                settle(future, Failure.permanent(0, "the container is closed"));
            } else if (met.getAsBoolean()) {
                settle(future, null);
            } else {
                Subscription[] subscription = new Subscription[1];
                subscription[0] = container.subscribe(event -> {
                    Failure end = event instanceof ContainerEvent.Closed closed
                            ? Failure.permanent(closed.failure().code(), "document " + container.documentId()
                                    + " was closed: " + closed.failure().message())
                            : null;
                    if (end != null || met.getAsBoolean()) {
                        subscription[0].cancel();
                        settle(future, end);
                    }
                });
            }
        }).exceptionally(error -> {
            future.completeExceptionally(error);
            return null;
        });
        return future;
    }

    private static void settle(CompletableFuture<@Nullable Void> future, @Nullable Failure failure) {
        if (failure == null) {
            future.complete(null);
        } else {
            future.completeExceptionally(new ServiceException(failure));
        }
    }
}
