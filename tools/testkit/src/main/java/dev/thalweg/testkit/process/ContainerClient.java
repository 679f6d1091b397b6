package dev.thalweg.testkit.process;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.Handle;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test use bare containers that run on another thread. Unlike the documents of a {@code ThalwegClient}, they can
 * be detached, and are disposed of without waiting for anything.
 */
public final class ContainerClient implements AutoCloseable {
    private final Loop loop;
    private final Runnable end;
    private final ContainerServices services;
    private final List<Container> containers = new ArrayList<>();

    /** The thread of the containers: {@code JvmPlatform::ask}, which this module cannot name. */
    @FunctionalInterface
    public interface Loop {
        /** Runs a task on that thread, and returns what it reports. */
        <T extends @Nullable Object> CompletableFuture<T> ask(Consumer<Outcome<T>> task);
    }

    /** Creates a client that runs {@code end} when it is closed. */
    public ContainerClient(Loop loop, Runnable end, ContainerServices services) {
        this.loop = loop;
        this.end = end;
        this.services = services;
    }

    /** Returns the services of a writer of the development tenant at a URL. */
    public static ContainerServices services(Platform platform, String url, TokenProvider tokens, ChannelTypes types) {
        ServiceEndpoint endpoint = ServiceEndpoint.at(url, ServiceEndpoint.DEVELOPMENT_TENANT);
        return services(platform, new SocketIoServiceFactory(platform, endpoint, tokens), types);
    }

    /** Returns the services of a writer. */
    public static ContainerServices services(Platform platform, ServiceFactory service, ChannelTypes types) {
        return new ContainerServices(service, platform.timers(), platform.ids(), types, ContainerOptions.DEFAULT,
                ContainerServices.WRITER);
    }

    /** Creates a detached container. */
    public CompletableFuture<Container> createContainer(ContainerSchema schema) {
        return call(() -> kept(Container.create(services, schema)));
    }

    /** Uploads a detached container, and returns its id. */
    public CompletableFuture<String> attach(Container container) {
        return loop.ask(container::attach);
    }

    /** Loads a container, which connects in the background. */
    public CompletableFuture<Container> getContainer(String documentId, ContainerSchema schema) {
        return loop.ask(outcome -> Container.load(services, documentId, schema,
                Outcome.then(outcome, container -> outcome.succeeded(kept(container)))));
    }

    /** Writes a summary. */
    public CompletableFuture<SummaryReport> summarize(Container container) {
        return loop.ask(container::summarize);
    }

    /** Uploads an attachment. */
    public CompletableFuture<Handle> uploadBlob(Container container, byte[] bytes) {
        return loop.ask(outcome -> container.uploadBlob(bytes, outcome));
    }

    /** Reads an attachment. */
    public CompletableFuture<byte[]> readBlob(Container container, Handle handle) {
        return loop.ask(outcome -> container.readBlob(handle, outcome));
    }

    /** Completes when the container is connected, and fails if it is closed first. */
    public CompletableFuture<Boolean> connected(Container container) {
        return until(container, () -> container.connectionState() == ConnectionState.CONNECTED);
    }

    /** Completes when no edit is pending, and fails if the container is closed first. */
    public CompletableFuture<Boolean> saved(Container container) {
        return until(container, () -> !container.dirty());
    }

    /** Calls a task on the thread of the containers. */
    public <T extends @Nullable Object> CompletableFuture<T> call(Supplier<T> task) {
        return loop.ask(outcome -> outcome.succeeded(task.get()));
    }

    /** Runs a task on the thread of the containers. */
    public CompletableFuture<Boolean> run(Runnable task) {
        return call(() -> {
            task.run();
            return true;
        });
    }

    @Override
    public void close() {
        run(() -> containers.forEach(Container::dispose)).exceptionally(closedAlready -> false).join();
        end.run();
    }

    private Container kept(Container container) {
        containers.add(container);
        return container;
    }

    private CompletableFuture<Boolean> until(Container container, BooleanSupplier met) {
        return loop.ask(outcome -> {
            if (container.connectionState() == ConnectionState.CLOSED) {
                outcome.failed(Failure.permanent(0, "the container is closed"));
            } else if (met.getAsBoolean()) {
                outcome.succeeded(true);
            } else {
                Subscription[] subscription = new Subscription[1];
                subscription[0] = container.subscribe(event -> {
                    if (event instanceof ContainerEvent.Closed closed) {
                        subscription[0].cancel();
                        outcome.failed(closed.failure());
                    } else if (met.getAsBoolean()) {
                        subscription[0].cancel();
                        outcome.succeeded(true);
                    }
                });
            }
        });
    }
}
