package dev.thalweg.container.internal.versions;

import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.dds.Handle;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.List;

/** An application's draft: a private copy of a document, which connects only to send all its edits as one batch. */
public final class OpenDraft {
    /* The longest delay that browsers support, about 24 days. */
    private static final double FOREVER_MILLIS = Integer.MAX_VALUE;

    private final ContainerRuntime container;
    private final DraftService service;
    private final int point;

    private OpenDraft(ContainerRuntime container, DraftService service) {
        this.container = container;
        this.service = service;
        point = container.sequenceNumber();
        container.state.draft = true;
        Subscription _ = container.subscribe(event -> {
            DraftMerge merge = service.merge;
            if (merge != null) {
                merge.on(event);
            }
        });
        // The application has discarded a deferred batch.
        Subscription unusedRejections = container.onRejectedEdit(edit -> {
            DraftMerge merge = service.merge;
            if (merge != null) {
                merge.fail(RejectedEdits.failure(edit));
            }
        });
    }

    /** Opens a state of a document. */
    static void open(ContainerServices services, DocumentService document, EarlierVersion state, ContainerSchema schema,
            Outcome<OpenDraft> outcome) {
        DraftService service = new DraftService(state, document);
        ContainerOptions usual = services.options();
        // Without the leave of its previous connection, a merge cannot know whether that will store the batch.
        ContainerOptions options = new ContainerOptions(usual.initialBackoffMillis(), usual.maximumBackoffMillis(),
                usual.stableAfterMillis(), usual.connectWaitMillis(), usual.noopDelayMillis(), usual.noopCount(),
                FOREVER_MILLIS, usual.summaryWaitMillis(), usual.loadAttempts(), usual.maxMessageSize());
        Loader.load(new ContainerServices(DocumentVersions.only(services, service), services.timers(),
                services.ids(), services.types(), options, services.client()), document.documentId(), schema,
                Outcome.then(outcome, container -> {
                    container.disconnect();
                    container.connection.setReadOnly(document.isReadOnly());
                    container.parts.blobs.later = (name, read) -> readLaterBlob(document, name,
                            container.sequenceNumber(), new ChunkReassembler(), read);
                    new OpenDraft(container, service).anchor(document, outcome);
                }));
    }

    /* Only the operation that adds a blob tells its storage id. The draft must not process it before a merge. */
    private static void readLaterBlob(DocumentService document, String name, int after, ChunkReassembler chunks,
            Outcome<byte[]> outcome) {
        document.deltas(after, Integer.MAX_VALUE, Outcome.then(outcome, page -> {
            for (SequencedMessage message : page) {
                for (MessageDecoder.Envelope envelope : envelopes(message, chunks)) {
                    if (name.equals(StoredOperation.string(envelope.metadata(), "localId"))) {
                        document.readBlob(StoredOperation.string(envelope.metadata(), "blobId"), outcome);
                        return;
                    }
                }
            }
            if (page.isEmpty()) {
                outcome.failed(AttachmentBlobs.missing(Handle.blob(name)));
            } else {
                readLaterBlob(document, name, page.get(page.size() - 1).sequenceNumber(), chunks, outcome);
            }
        }));
    }

    private static List<MessageDecoder.Envelope> envelopes(SequencedMessage message, ChunkReassembler chunks) {
        try {
            return MessageDecoder.decode(message, String.valueOf(message.clientId()),
                    chunks) instanceof MessageDecoder.Content.Envelopes content ? content.envelopes() : List.of();
        } catch (ProtocolException e) {
            // It is no operation of the runtime.
            return List.of();
        }
    }

    /*
     * A container that has processed no message recognizes its history by the latest summary. A draft may begin at an
     * earlier one, or be merged after the next one, so it needs the last message that its summary covers.
     */
    private void anchor(DocumentService document, Outcome<OpenDraft> outcome) {
        if (point == 0 || container.history.last() != null) {
            outcome.succeeded(this);
            return;
        }
        document.deltas(point - 1, point + 1, new Outcome<>() {
            @Override
            public void succeeded(List<SequencedMessage> messages) {
                if (!messages.isEmpty() && messages.get(0).sequenceNumber() == point) {
                    container.history.processed(messages.get(0));
                }
                outcome.succeeded(OpenDraft.this);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == Connection.GONE) {
                    // An erasure or the retention has deleted it.
                    succeeded(List.of());
                } else {
                    container.dispose();
                    outcome.failed(failure);
                }
            }
        });
    }

    /** Returns whether the document lacks an initial object that the client would add when it opens the document. */
    static boolean lacksParts(ContainerRuntime container) {
        for (String key : container.initial.missing()) {
            if (container.writable() && WriteScopes.allowAdding(container.connection.scopes, key)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the copy. */
    public ContainerRuntime container() {
        return container;
    }

    /** Returns whether a merge has begun and has not failed. The copy accepts no edits then. */
    public boolean merging() {
        return container.state.merging;
    }

    /**
     * Sends the edits. The container is closed after a success, and keeps its edits after a failure.
     *
     * @param ifUnchanged whether the merge fails with code 409 if the document has an edit after the draft's point
     * @param outcome     receives the sequence number of the batch, or without edits that of the copy
     * @throws IllegalStateException if the container is closed, during another merge, and during a transaction
     */
    public void merge(boolean ifUnchanged, Outcome<Integer> outcome) {
        if (container.disposed() || container.state.merging || container.transaction() != 0) {
            throw new IllegalStateException("the draft cannot be merged: " + (container.disposed() ? "it is closed"
                    : container.state.merging ? "it is being merged already" : "a transaction is running"));
        }
        container.submissions.afterEdit(() -> {
            if (container.disposed() || container.state.merging) {
                outcome.failed(Failure.permanent(0, "the draft is closed, or is being merged already"));
            } else {
                new DraftMerge(container, service, point, ifUnchanged, outcome).start();
            }
        });
    }
}
