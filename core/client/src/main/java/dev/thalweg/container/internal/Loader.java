package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.RootDirectory;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.Loaded;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.RetryWait;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CompressedSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the initial objects of a new document, or loads an existing document. */
public final class Loader {
    private final ContainerServices services;
    private final String documentId;
    private final ContainerSchema schema;
    private final Outcome<? super ContainerRuntime> outcome;
    private final Backoff backoff;
    /* Releases the connection that the service has prepared, if the container has not used it. */
    private Subscription prepared = () -> {};
    private int tries;

    private Loader(ContainerServices services, String documentId, ContainerSchema schema,
            Outcome<? super ContainerRuntime> outcome) {
        this.services = services;
        this.documentId = documentId;
        this.schema = schema;
        this.outcome = outcome;
        this.backoff = new Backoff(services.options().initialBackoffMillis(),
                services.options().maximumBackoffMillis(), services.ids());
    }

    /** Creates the initial objects of a new document. */
    public static ContainerRuntime create(ContainerServices services, ContainerSchema schema) {
        ContainerRuntime container = new ContainerRuntime(services, schema);
        DataStore root = new DataStore(DocumentFormat.ROOT_STORE, DocumentFormat.rootComponent(), 0);
        container.stores.add(root);
        container.stores.aliases().put(DocumentFormat.ROOT_ALIAS, root.id());
        Map<String, String> paths = new LinkedHashMap<>();
        int index = 0;
        for (String key : schema.objects().keySet()) {
            paths.put(key, "/" + root.id() + "/" + DocumentFormat.initialChannelId(index++));
        }
        SummaryNode.Tree directory = RootDirectory.write(paths, DocumentFormat.rootDirectoryAttributes());
        container.stores.add(root, new Channel(container.stores.neighbours, root.id(), RootDirectory.CHANNEL_ID,
                ChannelAttributes.of(RootDirectory.TYPE, "0.1"), null, directory, 0));
        index = 0;
        for (Map.Entry<String, ChannelType<?>> object : schema.objects().entrySet()) {
            container.initial.add(object.getKey(), container.stores.create(root,
                    DocumentFormat.initialChannelId(index++), object.getValue(), 0));
        }
        container.parts.metadata
                .load(DocumentFormat.newMetadata(container.services.timers().now(), container.services.ids().uuid()));
        return container;
    }

    /** Does the work of {@link Container#load}. */
    public static void load(ContainerServices services, String documentId, ContainerSchema schema,
            Outcome<? super ContainerRuntime> outcome) {
        new Loader(services, documentId, schema, outcome).load();
    }

    private void load() {
        DocumentService service = services.service().open(documentId);
        int triesBefore = tries;
        Subscription preparing = service.load(new Outcome<@Nullable Loaded>() {
            @Override
            public void succeeded(@Nullable Loaded loaded) {
                if (loaded == null) {
                    retryIf(false, Failure.permanent(404, "no document " + documentId));
                    return;
                }
                try {
                    fill(service, loaded);
                } catch (ProtocolException e) {
                    retryIf(false, Failure.permanent(422, "document " + documentId + ": " + e.getMessage()));
                }
            }

            @Override
            public void failed(Failure failure) {
                retryIf(RetryPolicy.retriesOpening(failure), failure);
            }
        });
        prepared = preparing;
        if (tries != triesBefore) {
            // The attempt has failed before the call returned.
            preparing.cancel();
        }
    }

    private void retryIf(boolean useful, Failure failure) {
        prepared.cancel();
        tries++;
        if (useful && tries < services.options().loadAttempts()) {
            var _ = new RetryWait(services.timers(), backoff.next(), failure, backoff, () -> load());
        } else {
            outcome.failed(failure);
        }
    }

    /** Returns a container with the state of a summary, which has not begun to process messages. */
    public static ContainerRuntime read(ContainerServices services, ContainerSchema schema, StoredSummary stored)
            throws ProtocolException {
        return read(services, schema, stored, false);
    }

    /** Like {@link #read}, but most structures behind handles are loaded when they are first used. */
    static ContainerRuntime readLazily(ContainerServices services, ContainerSchema schema, StoredSummary stored)
            throws ProtocolException {
        return read(services, schema, stored, true);
    }

    private static ContainerRuntime read(ContainerServices services, ContainerSchema schema, StoredSummary stored,
            boolean lazy) throws ProtocolException {
        ContainerRuntime container = new ContainerRuntime(services, schema);
        ProtocolState protocol = SummaryBase.protocol(stored);
        SummaryNode.Tree tree = CompressedSummary.expand(stored.tree());
        container.quorum.load(protocol);
        container.deltas.remoteEditAt = protocol.sequenceNumber();
        container.parts.load(tree);
        SummaryNode.Tree channels = tree.tree(DocumentFormat.CHANNELS);
        if (channels == null) {
            throw new ProtocolException("the summary has no " + DocumentFormat.CHANNELS);
        }
        container.stores.lazy = lazy;
        for (Map.Entry<String, SummaryNode> store : channels.entries().entrySet()) {
            if (store.getValue() instanceof SummaryNode.Tree folder) {
                container.stores.load(store.getKey(), folder, protocol.sequenceNumber());
            }
        }
        container.stores.lazy = false;
        aliases(container, tree.text(DocumentFormat.ALIASES));
        initialObjects(container);
        return container;
    }

    private void fill(DocumentService service, Loaded loaded) throws ProtocolException {
        StoredSummary stored = loaded.summary();
        ContainerRuntime container = readLazily(services, schema, stored);
        List<SequencedMessage> messages = new ArrayList<>(SummaryBase.logTail(stored));
        messages.addAll(loaded.messages());
        container.deltas.complete(loaded.complete());
        container.begin(service, SummaryBase.of(stored), SummaryBase.protocol(stored).minimumSequenceNumber(), messages,
                new Outcome<>() {
                    @Override
                    public void succeeded(ContainerRuntime opened) {
                        prepared.cancel();
                        PartAdditions.complete(opened, true, outcome);
                    }

                    /* The messages no longer follow the summary that was read. */
                    @Override
                    public void failed(Failure failure) {
                        retryIf(failure.code() == Connection.GONE, failure);
                    }
                });
    }

    private static void aliases(ContainerRuntime container, @Nullable String text) throws ProtocolException {
        if (text == null) {
            return;
        }
        for (JsonValue pair : JsonCasts.array(JsonValue.parse(text), DocumentFormat.ALIASES).values()) {
            if (pair instanceof JsonArray array && array.size() == 2 && array.get(0) instanceof JsonString alias
                    && array.get(1) instanceof JsonString id) {
                container.stores.aliases().put(alias.value(), id.value());
            } else {
                throw new ProtocolException(DocumentFormat.ALIASES + ": expected pairs of strings");
            }
        }
    }

    private static void initialObjects(ContainerRuntime container) throws ProtocolException {
        Channel root = container.stores.resolve("/" + DocumentFormat.ROOT_ALIAS + "/" + RootDirectory.CHANNEL_ID);
        if (root != null && root.unread() != null && root.attributes().type().equals(RootDirectory.TYPE)) {
            for (Map.Entry<String, String> entry : RootDirectory.read(root.unread()).entrySet()) {
                Channel channel = container.stores.resolve(entry.getValue());
                if (channel != null) {
                    container.initial.add(entry.getKey(), channel);
                }
            }
        }
        container.stores.aliases()
                .forEach((alias, id) -> container.initial.aliased(alias, container.stores.all().get(id)));
    }
}
