package dev.thalweg.service.internal.copy;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reads a service document from its store with the same code as clients, without a service or a connection. Not
 * thread-safe; blocks.
 */
/*
 * Everything runs on the thread of the caller: the container's timers are advanced only in methods of this class.
 */
public final class StoredDocument implements AutoCloseable {
    private static final Ids IDS = new Ids() {
        @Override
        public String uuid() {
            return UUID.randomUUID().toString();
        }

        @Override
        public double fraction() {
            return ThreadLocalRandom.current().nextDouble();
        }
    };

    private final DocumentStore store;
    private final DocumentKey document;
    private final LoopbackTimers timers = new LoopbackTimers(System.currentTimeMillis());
    private final StoredDocumentService service;
    private final Container container;

    private StoredDocument(DocumentStore store, DocumentKey document, String summary, int end)
            throws StoreException, ProtocolException {
        this.store = store;
        this.document = document;
        service = new StoredDocumentService(store, document, summary, end, timers);
        ContainerServices services = new ContainerServices(service, timers, IDS,
                ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new)), ContainerOptions.DEFAULT,
                ContainerServices.READER);
        List<Container> loaded = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        Container.load(services, document.documentId(), ContainerSchema.builder().build(), new Outcome<>() {
            @Override
            public void succeeded(Container value) {
                loaded.add(value);
            }

            @Override
            public void failed(Failure failure) {
                failures.add(failure);
            }
        });
        run();
        if (loaded.isEmpty()) {
            throw new ProtocolException(document + " cannot be read"
                    + (failures.isEmpty() ? ": operations are missing" : ": " + failures.get(0).message()));
        }
        container = loaded.get(0);
    }

    /**
     * Opens a document in its latest state.
     *
     * @throws IllegalArgumentException if there is no such document
     */
    public static StoredDocument open(DocumentStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        return new StoredDocument(store, document, latest(store, document), Integer.MAX_VALUE);
    }

    /**
     * Opens a document in an earlier state.
     *
     * @param sequenceNumber of the last operation to apply, or -1 for the newest one
     * @throws IllegalArgumentException if there is no such document or operation
     */
    public static StoredDocument at(DocumentStore store, DocumentKey document, int sequenceNumber)
            throws StoreException, ProtocolException {
        ExportWriter.Position position = ExportWriter.position(store, document, sequenceNumber);
        return new StoredDocument(store, document, position.summary(),
                sequenceNumber < 0 ? Integer.MAX_VALUE : sequenceNumber);
    }

    /** Opens a document in the state of one of its summaries, which a commit names. */
    public static StoredDocument summary(DocumentStore store, DocumentKey document, String commit)
            throws StoreException, ProtocolException {
        return new StoredDocument(store, document, commit, 0);
    }

    /**
     * Returns the files of the latest summary of a document, also if Thalweg cannot read them.
     *
     * @throws IllegalArgumentException if there is no such document
     */
    public static DocumentObject files(DocumentStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        StoredDocumentService service = new StoredDocumentService(store, document, latest(store, document), 0,
                new LoopbackTimers());
        service.readSummary();
        return DocumentObject.files(service.summary());
    }

    private static String latest(DocumentStore store, DocumentKey document) throws StoreException {
        String latest = store.ref(document, document.documentId());
        if (latest == null) {
            throw new IllegalArgumentException("There is no document " + document);
        }
        return latest;
    }

    /* Runs what the container has scheduled for now, but not its timeouts. */
    private void run() throws StoreException {
        timers.advance(0);
        service.check();
    }

    /** Applies operations that were stored since, and returns the sequence number of the last one. */
    public int refresh() throws StoreException, ProtocolException {
        run();
        int before;
        do {
            before = container.sequenceNumber();
            List<SequencedMessage> messages = new ArrayList<>();
            for (LoggedMessage message : store.page(document, before, Integer.MAX_VALUE, StoredDocumentService.PAGE,
                    StoredDocumentService.PAGE_CHARACTERS)) {
                messages.add(message.read());
            }
            service.deliver(messages);
            run();
        } while (container.sequenceNumber() > before);
        return before;
    }

    /** Returns the container, which is read-only. */
    public Container container() {
        return container;
    }

    /** Returns the summary from which the document was opened. */
    SummaryNode.Tree summary() {
        return service.summary();
    }

    /** Returns the values of all initial objects by their names, without those whose type Thalweg does not know. */
    public JsonObject values() {
        JsonObject.Builder values = JsonObject.builder();
        container.initialObjects().entrySet().stream().sorted(Map.Entry.comparingByKey())
                .forEach(object -> values.put(object.getKey(), object.getValue().snapshot()));
        return values.build();
    }

    /** Returns all objects of the document. */
    public List<DocumentObject> objects() {
        return DocumentObject.all(container, summary());
    }

    @Override
    public void close() {
        container.dispose();
    }
}
