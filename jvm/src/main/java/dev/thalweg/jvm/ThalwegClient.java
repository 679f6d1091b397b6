package dev.thalweg.jvm;

import dev.thalweg.container.AutomaticSummaries;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.ServiceAudience;
import dev.thalweg.container.SummaryPolicy;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.presence.Presence;
import dev.thalweg.protocol.Client;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.DataTypes;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Opens documents of a service. All threads may use a client and what it opens.
 *
 * <pre>{@code
 * record Poll(TypedMap<String> names, SharedCounter votes) {
 *     static final DocumentType<Poll> TYPE = DocumentType.of(parts -> new Poll(
 *             parts.map("names", Codecs.STRING), parts.object("votes", SharedCounter.TYPE)));
 * }
 *
 * try (var client = ThalwegClient.at("http://localhost:7070", new InsecureTokenProvider("12345", "Ada"))) {
 *     SharedDocument<Poll> poll = client.open("poll", Poll.TYPE).join();
 *     poll.edit(now -> now.votes().increment(1));
 *     poll.synced().join();
 * }
 * }</pre>
 *
 * <p>For blobs, signals and other features that a type does not offer, open the document as a {@link Container}:
 *
 * <pre>{@code
 * SharedDocument<Container> document = client.open("poll", DocumentType.of(schema)).join();
 * Handle photo = document.<Handle>ask((container, answer) -> container.uploadBlob(bytes, answer)).join();
 * }</pre>
 */
public final class ThalwegClient implements AutoCloseable {
    private final JvmPlatform machine = new JvmPlatform();
    private final ContainerServices services;
    private final List<Container> containers = new ArrayList<>();
    private final DocumentOpener documents;

    private ThalwegClient(Function<Platform, ClientSettings> configuration) {
        ClientSettings settings = configuration.apply(machine.platform()).deliveringTokensOn(machine.executor());
        documents = new DocumentOpener(machine, settings);
        services = settings.services(machine.platform(), settings.endpoint());
    }

    private ThalwegClient(ServiceEndpoint endpoint, TokenProvider tokens, ChannelTypes types, Client client,
            @Nullable SummaryPolicy summaries) {
        this(platform -> new ClientSettings(endpoint, tokens, types, client, summaries, null));
    }

    /**
     * Returns a client of the development tenant of a service. Nothing is sent yet.
     *
     * @param url beginning with {@code http://} or {@code https://}
     */
    public static ThalwegClient at(String url, TokenProvider tokens) {
        return at(ServiceEndpoint.at(url, ServiceEndpoint.DEVELOPMENT_TENANT), tokens);
    }

    /** Returns a client of a tenant of a service. Nothing is sent yet. */
    public static ThalwegClient at(ServiceEndpoint endpoint, TokenProvider tokens) {
        return new ThalwegClient(endpoint, tokens, allTypes(), ContainerServices.WRITER, AutomaticSummaries.DEFAULT);
    }

    /**
     * Returns a client of a service with another protocol, or of one in memory for tests, such as
     * {@link dev.thalweg.loopback.LoopbackService#automatic}. It opens documents by their ids, and no others.
     *
     * @param service returns the service for the environment of this client, on whose thread it runs; called once
     */
    public static ThalwegClient at(Function<? super Platform, ? extends ServiceFactory> service) {
        return new ThalwegClient(
                platform -> ClientSettings.of(service.apply(platform), allTypes(), AutomaticSummaries.DEFAULT));
    }

    private static ChannelTypes allTypes() {
        return ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new));
    }

    /**
     * Creates a client for a service at a URL. Sends nothing yet.
     *
     * @param url    starts with {@code http://} or {@code https://}
     * @param tenant the id of the tenant
     * @param types  the data structures that this program supports
     * @deprecated use {@link #at(ServiceEndpoint, TokenProvider)} with {@link ServiceEndpoint#at}
     */
    @Deprecated
    public static ThalwegClient at(String url, String tenant, TokenProvider tokens, ChannelTypes types) {
        return at(ServiceEndpoint.at(url, tenant), tokens, types, ContainerServices.WRITER);
    }

    /**
     * Creates a client for a service whose parts may have different URLs. Sends nothing yet.
     *
     * @param client the description of this client: whether it writes and whether it is interactive. Services allow
     *               only clients that are not interactive to write summaries
     */
    public static ThalwegClient at(ServiceEndpoint endpoint, TokenProvider tokens, ChannelTypes types,
            Client client) {
        return new ThalwegClient(endpoint, tokens, types, client, null);
    }

    /**
     * Creates a client that also writes summaries of its documents while it is the elected summarizer. Sends nothing
     * yet.
     *
     * @param summaries when summaries are written, for example {@link dev.thalweg.container.AutomaticSummaries#DEFAULT}
     */
    public static ThalwegClient at(ServiceEndpoint endpoint, TokenProvider tokens, ChannelTypes types, Client client,
            SummaryPolicy summaries) {
        return new ThalwegClient(endpoint, tokens, types, client, summaries);
    }

    /**
     * Opens a document that has one map, named {@code root}, or creates it.
     *
     * @param id of the document, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @return fails with a {@link ServiceException} if the document cannot be read, or has no such map
     */
    public CompletableFuture<SharedDocument<SharedMap>> open(String id) {
        return open(id, DocumentOpener.ROOT);
    }

    /**
     * Opens a document, or creates it. Read-only clients do not create documents.
     *
     * @param id of the document, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @return fails with a {@link ServiceException} if the document cannot be read, or lacks a part of the type
     */
    public <T> CompletableFuture<SharedDocument<T>> open(String id, DocumentType<T> type) {
        return open(id, type, created -> {
        });
    }

    /**
     * Opens a document, or creates it with initial values.
     *
     * @param id    of the document, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @param first sets the values of a document that does not exist. If several clients create it concurrently, one of them wins
     * @return fails with a {@link ServiceException} if the document cannot be read, or lacks a part of the type
     */
    public <T> CompletableFuture<SharedDocument<T>> open(String id, DocumentType<T> type, Consumer<? super T> first) {
        return documents.open(id, type, first, null);
    }

    /**
     * Like {@link #open(String, DocumentType)}, but keeps the document and its pending edits in a folder. A stored
     * document opens without waiting for the service.
     *
     * @param store for any number of documents; created if it does not exist. One client at a time can use it
     * @return also fails if the folder cannot be used, and with the code 412 if it has edits for another service
     */
    public <T> CompletableFuture<SharedDocument<T>> open(String id, DocumentType<T> type, Path store) {
        return documents.open(id, type, created -> {}, store);
    }

    /** Like {@link #open(String, DocumentType, Path)}, with the initial values of a document that does not exist. */
    public <T> CompletableFuture<SharedDocument<T>> open(String id, DocumentType<T> type, Path store,
            Consumer<? super T> first) {
        return documents.open(id, type, first, store);
    }

    /**
     * Opens a document that exists.
     *
     * @param id of the document, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @return fails with a {@link ServiceException} if there is no such document, or it cannot be read or lacks a part
     *         of the type
     */
    public <T> CompletableFuture<SharedDocument<T>> openExisting(String id, DocumentType<T> type) {
        return documents.open(id, type, null, null);
    }

    /** Like {@link #open(String, DocumentType, Path)}, for a document that exists. */
    public <T> CompletableFuture<SharedDocument<T>> openExisting(String id, DocumentType<T> type, Path store) {
        return documents.open(id, type, null, store);
    }

    /**
     * Creates a document whose id the service chooses.
     *
     * @param first sets its initial values
     */
    public <T> CompletableFuture<SharedDocument<T>> create(DocumentType<T> type, Consumer<? super T> first) {
        return documents.create(type, first);
    }

    /**
     * Lists the first 50 documents that the user may open, of both kinds. The service must have accounts.
     *
     * @return fails with a {@link ServiceException}, with the code 403 if the token does not permit it
     * @throws IllegalStateException if this client has no URL
     */
    public CompletableFuture<DocumentPage> documents() {
        return documents.documents("", 0);
    }

    /**
     * Like {@link #documents()}, for any page.
     *
     * @param after {@link DocumentPage#next} of the previous page, or null for the first one
     * @param limit the maximum number of documents, from 1 to 1000
     */
    public CompletableFuture<DocumentPage> documents(@Nullable String after, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        return documents.documents(after == null ? "" : after, limit);
    }

    /**
     * Lists earlier versions of a document, latest first, at most 100. The service keeps the summaries that clients
     * write, by default after 100 edits or one minute, and the initial content.
     *
     * @param id of the document, or its URL
     */
    public CompletableFuture<List<DocumentVersion>> versions(String id) {
        return documents.versions(id);
    }

    /**
     * Opens an earlier version of a document. It is read-only and has no connection.
     *
     * @param id      of the document, or its URL
     * @param version the id of a {@link DocumentVersion}
     * @return fails with a {@link ServiceException} if there is no such version, or it lacks a part of the type
     */
    public <T> CompletableFuture<SharedDocument<T>> openVersion(String id, String version, DocumentType<T> type) {
        return documents.openVersion(id, version, type);
    }

    /**
     * Copies an earlier version of a document into a new one.
     *
     * @param id      of the document, or its URL; the copy is made at the same service
     * @param version the id of a {@link DocumentVersion}
     * @param newId   the id of the new document
     * @return the id of the new document; fails with a {@link ServiceException} if it exists
     */
    public CompletableFuture<String> copy(String id, String version, String newId) {
        return documents.copy(id, version, newId);
    }

    /**
     * Copies an earlier version of a document into a new one, whose id the service chooses.
     *
     * @param id      of the document, or its URL; the copy is made at the same service
     * @param version the id of a {@link DocumentVersion}
     * @return the id of the new document
     */
    public CompletableFuture<String> copy(String id, String version) {
        return documents.copy(id, version, "");
    }

    /**
     * Opens a text that is kept in memory only. Edits that were not sent are lost when the program ends.
     *
     * @param name of the text, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @return completes when the text has been fetched
     */
    public CompletableFuture<SharedDocument<RichText>> openText(String name) {
        return documents.openLocal(name, LocalContents::text);
    }

    /**
     * Opens a text that is stored in a folder, where it can be edited without a connection.
     *
     * @param name   of the text, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @param folder for any number of texts; created if it does not exist. One client at a time can use it
     * @return fails with a {@link ServiceException} if the folder cannot be used, and with the code 412 if the stored
     *         text belongs to another service
     */
    public CompletableFuture<SharedDocument<RichText>> openText(String name, Path folder) {
        return documents.openLocal(name, LocalContents::text, folder, false);
    }

    /**
     * Opens a text that is stored in a journal, for example in a database, where it can be edited without a connection.
     *
     * @param name    of the text, or its URL, see {@link dev.thalweg.driver.DocumentUrl}
     * @param journal for any number of texts; used by this client only, and closed with it
     */
    public CompletableFuture<SharedDocument<RichText>> openText(String name, BlockingJournal journal) {
        return documents.openLocal(name, LocalContents::text, journal, false);
    }

    /**
     * Like {@link #openText(String, Path)}, but sends the stored text to this service even if it belongs to another
     * one. From then on it belongs to this service.
     */
    public CompletableFuture<SharedDocument<RichText>> adoptText(String name, Path folder) {
        return documents.openLocal(name, LocalContents::text, folder, true);
    }

    /** Like {@link #adoptText(String, Path)}, for a text that is stored in a journal. */
    public CompletableFuture<SharedDocument<RichText>> adoptText(String name, BlockingJournal journal) {
        return documents.openLocal(name, LocalContents::text, journal, true);
    }

    /**
     * Like {@link #openText(String)}, for tables.
     *
     * @return fails with a {@link ServiceException} with the code 409 if the service has another kind under the name
     */
    public CompletableFuture<SharedDocument<Tables>> openTables(String name) {
        return documents.openLocal(name, LocalContents::tables);
    }

    /** Like {@link #openText(String, Path)}, for tables. */
    public CompletableFuture<SharedDocument<Tables>> openTables(String name, Path folder) {
        return documents.openLocal(name, LocalContents::tables, folder, false);
    }

    /** Like {@link #openText(String, BlockingJournal)}, for tables. */
    public CompletableFuture<SharedDocument<Tables>> openTables(String name, BlockingJournal journal) {
        return documents.openLocal(name, LocalContents::tables, journal, false);
    }

    /** Like {@link #adoptText(String, Path)}, for tables. */
    public CompletableFuture<SharedDocument<Tables>> adoptTables(String name, Path folder) {
        return documents.openLocal(name, LocalContents::tables, folder, true);
    }

    /** Like {@link #adoptText(String, BlockingJournal)}, for tables. */
    public CompletableFuture<SharedDocument<Tables>> adoptTables(String name, BlockingJournal journal) {
        return documents.openLocal(name, LocalContents::tables, journal, true);
    }

    /**
     * Like {@link #openText(String)}, for a list.
     *
     * @return fails with a {@link ServiceException} with the code 409 if the service has another kind under the name
     */
    public <E> CompletableFuture<SharedDocument<TypedList<E>>> openList(String name, Codec<E> codec) {
        return documents.openLocal(name, agent -> LocalContents.list(agent, codec));
    }

    /** Like {@link #openText(String, Path)}, for a list. */
    public <E> CompletableFuture<SharedDocument<TypedList<E>>> openList(String name, Codec<E> codec, Path folder) {
        return documents.openLocal(name, agent -> LocalContents.list(agent, codec), folder, false);
    }

    /** Like {@link #openText(String, BlockingJournal)}, for a list. */
    public <E> CompletableFuture<SharedDocument<TypedList<E>>> openList(String name, Codec<E> codec,
            BlockingJournal journal) {
        return documents.openLocal(name, agent -> LocalContents.list(agent, codec), journal, false);
    }

    /** Like {@link #adoptText(String, Path)}, for a list. */
    public <E> CompletableFuture<SharedDocument<TypedList<E>>> adoptList(String name, Codec<E> codec, Path folder) {
        return documents.openLocal(name, agent -> LocalContents.list(agent, codec), folder, true);
    }

    /** Like {@link #adoptText(String, BlockingJournal)}, for a list. */
    public <E> CompletableFuture<SharedDocument<TypedList<E>>> adoptList(String name, Codec<E> codec,
            BlockingJournal journal) {
        return documents.openLocal(name, agent -> LocalContents.list(agent, codec), journal, true);
    }

    /**
     * Deletes all documents that are stored in a folder, for example at logout, and closes those that are open.
     *
     * @return fails with a {@link ServiceException} with the code 409 if there are unsent edits; nothing is deleted then
     */
    public CompletableFuture<@Nullable Void> clearStore(Path folder) {
        return documents.clearStore(folder, false);
    }

    /**
     * Like {@link #clearStore(Path)}.
     *
     * @param force whether unsent edits are deleted, too
     */
    public CompletableFuture<@Nullable Void> clearStore(Path folder, boolean force) {
        return documents.clearStore(folder, force);
    }

    /**
     * Like {@link #clearStore(Path, boolean)}, for the documents in a journal.
     *
     * @param journal used by this client only, and closed with it
     */
    public CompletableFuture<@Nullable Void> clearStore(BlockingJournal journal, boolean force) {
        return documents.clearStore(journal, force);
    }

    /**
     * Creates a detached document. It can be edited before {@link #attach} uploads it.
     *
     * @deprecated use {@link #create(DocumentType, Consumer)}
     */
    @Deprecated
    public CompletableFuture<Container> createContainer(ContainerSchema schema) {
        return call(() -> kept(Container.create(services, schema)));
    }

    /**
     * Uploads a detached document to the service.
     *
     * @return its id, or a {@link ServiceException}
     * @deprecated use {@link #create(DocumentType, Consumer)}
     */
    @Deprecated
    public CompletableFuture<String> attach(Container container) {
        return machine.ask(container::attach);
    }

    /**
     * Opens a document. It connects in the background.
     *
     * @return the container, or a {@link ServiceException} if it cannot be read
     * @deprecated use {@link #openExisting} with {@link DocumentType#of(ContainerSchema)}
     */
    @Deprecated
    public CompletableFuture<Container> getContainer(String documentId, ContainerSchema schema) {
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

    /**
     * Closes all documents as {@link SharedDocument#close} does, and then the client. Containers of deprecated methods
     * are disposed of immediately: their edits that are not acknowledged are lost. Futures that are pending fail with a
     * {@link ServiceException}. Afterwards, methods that open documents throw an {@link IllegalStateException}. On the
     * client's own thread, returns before that is done.
     */
    @Override
    public void close() {
        CompletableFuture<List<SharedDocument<?>>> closing = machine.call(() -> {
            containers.forEach(Container::dispose);
            containers.clear();
            return documents.startClosing();
        });
        if (machine.inside()) {
            CompletableFuture<?>[] documentsClosed = closing.join().stream().map(SharedDocument::closed)
                    .toArray(CompletableFuture[]::new);
            var unused = CompletableFuture.allOf(documentsClosed)
                    .whenComplete((nothing, error) -> machine.executor().execute(this::end));
        } else {
            closing.exceptionally(closed -> List.of()).join().forEach(SharedDocument::close);
            end();
        }
    }

    private void end() {
        machine.run(documents::closeFolders).exceptionally(closed -> null).join();
        machine.close();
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
