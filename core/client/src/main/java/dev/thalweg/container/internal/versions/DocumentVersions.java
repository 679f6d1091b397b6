package dev.thalweg.container.internal.versions;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.replica.RetainedContent;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The earlier versions of a document: the service keeps its summaries. */
public final class DocumentVersions {
    private final ContainerServices services;
    private final String documentId;

    /** Sends nothing yet. */
    public DocumentVersions(ContainerServices services, String documentId) {
        this.services = services;
        this.documentId = documentId;
    }

    /**
     * Lists the versions, latest first. The last one is the content with which the document was created.
     *
     * @param count   the maximum number, at least 1
     * @param outcome fails with code 404 if there is no such document, and with code 501 if the service has no list
     */
    public void list(int count, Outcome<List<SummaryVersion>> outcome) {
        if (count < 1) {
            throw new IllegalArgumentException("count must be at least 1, was " + count);
        }
        // Asked for one, Thalweg's service names the summary to load, which need not be a version.
        services.service().open(documentId).versions(Math.max(2, count), Outcome.then(outcome,
                versions -> outcome
                        .succeeded(count == 1 && versions.size() > 1 ? List.of(versions.get(0)) : versions)));
    }

    /**
     * Opens a version. The container is read-only and never connects.
     *
     * @param version the id of a {@link SummaryVersion}
     * @param schema  see {@link Container#load}
     * @param outcome fails like {@link Container#load}
     */
    public void open(String version, ContainerSchema schema, Outcome<? super ContainerRuntime> outcome) {
        open(new EarlierVersion(services.service().open(documentId), version), schema, outcome);
    }

    /**
     * Opens the state with all edits that the service has stored. The container is read-only and never connects, so
     * other clients do not see it, and the service stores nothing.
     *
     * @param schema  see {@link Container#load}
     * @param outcome fails like {@link Container#load}
     */
    public void openLatest(ContainerSchema schema, Outcome<? super ContainerRuntime> outcome) {
        open(new EarlierVersion(services.service().open(documentId), null), schema, outcome);
    }

    /** Like {@link #openLatest}, for a state that can be brought up to date. */
    public void keepLatest(ContainerSchema schema, Outcome<UpdatedContainer> outcome) {
        DocumentService document = services.service().open(documentId);
        UpdatedContainer state = new UpdatedContainer(document);
        EarlierVersion latest = new EarlierVersion(document, null);
        latest.reading = state::receiving;
        open(latest, schema, Outcome.then(outcome, container -> outcome.succeeded(state.of(container))));
    }

    /**
     * Opens the state after the message with a sequence number. The container is read-only and never connects.
     *
     * @param schema  see {@link Container#load}
     * @param outcome fails like {@link Container#load}, with code 410 if that state has been deleted, and with code 400
     *                if the document has not reached it
     */
    public void openAt(int sequenceNumber, ContainerSchema schema, Outcome<Container> outcome) {
        find(services.service().open(documentId), sequenceNumber,
                Outcome.then(outcome, state -> open(state, schema, outcome)));
    }

    public static void find(DocumentService document, int sequenceNumber, Outcome<EarlierVersion> outcome) {
        HistoryService.request(document, HistoryRequest.POINT,
                JsonObject.of("sequenceNumber", JsonValue.of(sequenceNumber)),
                Outcome.then(outcome, point -> outcome.succeeded(new EarlierVersion(document,
                        point.get("summary") instanceof JsonString commit ? commit.value() : "", sequenceNumber))));
    }

    /** Opens a draft of the state after a message. It fails like {@link #openAt}. */
    public void draft(int sequenceNumber, ContainerSchema schema, Outcome<OpenDraft> outcome) {
        DocumentService document = services.service().open(documentId);
        find(document, sequenceNumber,
                Outcome.then(outcome, state -> OpenDraft.open(services, document, state, schema, outcome)));
    }

    /**
     * Opens a draft of the state with all stored edits. If the schema adds missing initial objects, they are added to the
     * document before.
     */
    public void draft(ContainerSchema schema, Outcome<OpenDraft> outcome) {
        draftOfLatest(schema, Outcome.then(outcome, draft -> {
            if (!OpenDraft.lacksParts(draft.container())) {
                outcome.succeeded(draft);
                return;
            }
            draft.container().dispose();
            Loader.load(services, documentId, schema, Outcome.then(outcome, completed -> {
                completed.dispose();
                draftOfLatest(schema, outcome);
            }));
        }));
    }

    private void draftOfLatest(ContainerSchema schema, Outcome<OpenDraft> outcome) {
        DocumentService document = services.service().open(documentId);
        OpenDraft.open(services, document, new EarlierVersion(document, null), schema, outcome);
    }

    /** Sends a request about the history. The result has the changes of all pages. */
    public void request(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        if (!request.reads() && services.client().mode() == ConnectionMode.READ) {
            outcome.failed(Failure.permanent(403, "this client is read-only"));
        } else {
            request(services.service().open(documentId), request, arguments, outcome);
        }
    }

    /** Sends such a request through the service of a document that is open, and so with its token. */
    public static void request(DocumentService document, HistoryRequest request, JsonObject arguments,
            Outcome<JsonObject> outcome) {
        JsonValue node = arguments.get(HistoryRequest.NODE);
        if (node != null && !(node instanceof JsonString)) {
            throw new IllegalArgumentException("node must be an identifier, was " + node.toJson());
        }
        pages(document, request, arguments, new ArrayList<>(), outcome);
    }

    private static void pages(DocumentService document, HistoryRequest request, JsonObject arguments,
            List<JsonValue> earlier, Outcome<JsonObject> outcome) {
        HistoryService.request(document, request, arguments, Outcome.then(outcome, page -> {
            if (!(page.get("edits") instanceof JsonArray edits)) {
                outcome.succeeded(page);
                return;
            }
            earlier.addAll(edits.values());
            JsonValue next = page.get("next");
            if (next == null) {
                outcome.succeeded(JsonObject.of("edits", new JsonArray(earlier)));
            } else {
                pages(document, request, arguments.with("from", next), earlier, outcome);
            }
        }));
    }

    /**
     * Copies a version into a new document, as if all clients had left then. The new document has no earlier versions.
     *
     * @param version the id of a {@link SummaryVersion}
     * @param newId   the id of the new document, or an empty string to let the service choose one
     * @param outcome receives the id; fails with code 409 if the document exists, and with code 422 if the version has
     *                data types that this program does not support
     */
    public void copy(String version, String newId, Outcome<String> outcome) {
        ReservedIds.requireOrdinary(newId);
        EarlierVersion source = new EarlierVersion(services.service().open(documentId), version);
        open(source, ContainerSchema.builder().build(), Outcome.then(outcome, container -> {
            SummaryNode.Tree tree;
            try {
                VersionCopy.restart(container, source.summary());
                tree = VersionCopy.write(container, source.summary());
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(422, "version " + version + " of document " + documentId
                        + " cannot be copied: " + e.getMessage()));
                return;
            } finally {
                container.dispose();
            }
            create(newId, tree, source, outcome);
        }));
    }

    /**
     * Creates a document with the latest state after an edit, and without what has been removed.
     *
     * @param newId   the id of the new document, or an empty string to let the service choose one
     * @param outcome receives {@code id} and {@code retained}; fails like {@link #copy}
     */
    public void duplicate(String newId, ContainerSchema schema, Consumer<? super Container> edit,
            Outcome<JsonObject> outcome) {
        ReservedIds.requireOrdinary(newId);
        EarlierVersion source = new EarlierVersion(services.service().open(documentId), null);
        open(source, schema, Outcome.then(outcome, container -> {
            // Not the Duplication: TeaVM would assign it even if its constructor throws.
            ContainerRuntime edited = null;
            SummaryNode.Tree tree;
            JsonObject result;
            try {
                Duplication copy = new Duplication(services, container, source.summary());
                edited = copy.result;
                tree = copy.write(edit);
                result = JsonObject.of("retained", JsonArray.ofStrings(RetainedContent.of(edited)));
            } catch (Throwable e) {
                outcome.failed(
                        Failure.permanent(422, "document " + documentId + " cannot be copied: " + e.getMessage()));
                return;
            } finally {
                container.dispose();
                if (edited != null) {
                    edited.dispose();
                }
            }
            create(newId, tree, source,
                    Outcome.then(outcome, id -> outcome.succeeded(result.with("id", JsonValue.of(id)))));
        }));
    }

    private void create(String newId, SummaryNode.Tree content, DocumentService source, Outcome<String> outcome) {
        Runnable withBytes = () -> VersionCopy.addBlobs(content, source, Outcome.then(outcome,
                complete -> unlessIncomplete(outcome, () -> services.service().create(newId, complete, outcome))));
        CopiedSummary copy = new CopiedSummary(documentId, content);
        if (copy.attachments().isEmpty()) {
            withBytes.run();
            return;
        }
        unlessIncomplete(outcome,
                () -> services.service().createCopy(newId, copy.source(), copy.tree(), new Outcome<>() {
                    @Override
                    public void succeeded(String id) {
                        outcome.succeeded(id);
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (failure.code() == CopiedSummary.UNSUPPORTED.code()) {
                            withBytes.run();
                        } else {
                            outcome.failed(failure);
                        }
                    }
                }));
    }

    private void unlessIncomplete(Outcome<String> outcome, Runnable creation) {
        try {
            creation.run();
        } catch (IllegalArgumentException e) {
            outcome.failed(Failure.permanent(422, "document " + documentId
                    + " cannot be copied, because the service has lost a part of it: " + e.getMessage()));
        }
    }

    /** Returns a service that opens one document, whatever its id is. */
    static ServiceFactory only(ContainerServices services, DocumentService document) {
        return new ServiceFactory() {
            @Override
            public void create(String id, SummaryNode.Tree summary, Outcome<String> created) {
                services.service().create(id, summary, created);
            }

            @Override
            public DocumentService open(String id) {
                return document;
            }
        };
    }

    private void open(EarlierVersion version, ContainerSchema schema, Outcome<? super ContainerRuntime> outcome) {
        ContainerServices reading = new ContainerServices(only(services, version), services.timers(), services.ids(),
                services.types(), services.options(), ContainerServices.READER);
        Loader.load(reading, documentId, schema, Outcome.then(outcome, container -> {
            container.disconnect();
            outcome.succeeded(container);
        }));
    }
}
