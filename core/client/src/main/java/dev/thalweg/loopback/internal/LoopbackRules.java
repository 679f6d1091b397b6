package dev.thalweg.loopback.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.SubstituteSummary;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.rules.internal.LastPlaces;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.MemoryObjectStore;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The rules of the service. */
final class LoopbackRules implements LoopbackChecks {
    private final ChannelTypes types = ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0]));
    private final BiConsumer<String, Throwable> failures;
    private Rules rules = Rules.NONE;

    LoopbackRules(BiConsumer<String, Throwable> failures) {
        this.failures = failures;
    }

    @Override
    public void add(EditRule<?> rule) {
        rules = rules.and(rule);
    }

    @Override
    public @Nullable Failure checkNew(String documentId, SummaryNode.Tree summary, long maxBytes, JsonObject user,
            List<String> scopes) {
        try {
            Rules own = rules.of(documentId);
            if (own.isEmpty()) {
                return null;
            }
            SummaryStore store = new SummaryStore(new MemoryObjectStore());
            String commit = Scribe.create(store, documentId, summary, ProtocolState.initial(), 0).latest();
            Reason reason = own.checkNew(types, new ReplicaSource(documentId,
                    new StoredSummary(commit, store.read(store.commit(commit).tree())), maxBytes,
                    new HashMap<>()), new EditAuthor(user, scopes));
            return reason == null ? null : reason.permanent(Rules.REJECTED_DOCUMENT);
        } catch (ProtocolException e) {
            return Failure.permanent(400, "cannot create the document: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            failures.accept(documentId, e);
            return Failure.temporary(503, "The document could not be checked");
        }
    }

    @Override
    public SequencedMessage proposal(LoopbackDocument document, SummaryStore objects, SequencedMessage message)
            throws ProtocolException {
        if (rules.of(document.documentId).isEmpty()) {
            return message;
        }
        StoredSummary latest = document.latestSummary();
        ContainerReplica replica = new ContainerReplica(types,
                new ReplicaSource(document.documentId, latest, Long.MAX_VALUE, new HashMap<>())
                        .whenLoaded(loaded -> LastPlaces.follow(loaded, true)));
        SubstituteSummary.Parent parent = new SubstituteSummary.Parent(latest.handle(), replica.sequenceNumber(),
                latest.tree());
        while (replica.sequenceNumber() < message.referenceSequenceNumber()) {
            replica.apply(document.log().get(replica.sequenceNumber()));
        }
        return SubstituteSummary.write(message, replica, parent, objects);
    }

    @Override
    public boolean applies(String documentId) {
        try {
            return !rules.of(documentId).isEmpty();
        } catch (RuntimeException e) {
            // The check throws it again, which defers the edit.
            return true;
        }
    }

    @Override
    public void prepare(String documentId, ReplicaBatch batch) {
        rules.of(documentId).prepare(batch);
    }

    @Override
    public Decision check(String documentId, ReplicaBatch batch, Client client) {
        return rules.of(documentId).check(batch, new EditAuthor(client.user(), client.scopes()));
    }
}
