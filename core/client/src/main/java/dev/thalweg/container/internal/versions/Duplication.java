package dev.thalweg.container.internal.versions;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.replica.References;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Computes the initial content of a duplicate: the state of a document after an edit, without what has been removed. */
/*
 * It runs in the client, on what the client may read anyway, and ends with an ordinary creation. So it needs no rights of
 * its own. Summaries contain only sequenced edits, which is why one container makes the edit and another applies it.
 */
final class Duplication {
    /** The edited state. */
    final ContainerRuntime result;
    private final ContainerServices services;
    private final DocumentService source;
    private final StoredSummary start;

    /**
     * @param original loaded from the summary and not used otherwise; it is changed
     * @throws ProtocolException like {@link VersionCopy#restart}
     */
    Duplication(ContainerServices services, ContainerRuntime original, StoredSummary stored) throws ProtocolException {
        this.services = new ContainerServices(services.service(), services.timers(), services.ids(), original.types,
                services.options(), ContainerServices.WRITER);
        source = original.service();
        original.initial.all().forEach((key, channel) -> {
            if (channel.missing) {
                addPart(original, key, channel);
            }
        });
        VersionCopy.restart(original, stored);
        Map<String, SummaryNode> entries = new LinkedHashMap<>(VersionCopy.write(original, stored).entries());
        // It names what has been collected, and the name of an attachment is the hash of its bytes.
        entries.remove(DocumentFormat.GC);
        entries.put(ProtocolState.FOLDER, ProtocolState.initial().toSummary());
        start = new StoredSummary("", new SummaryNode.Tree(entries));
        result = load(original.state.schema);
    }

    /* Turns a placeholder into what PartAdditions would have added. */
    private void addPart(ContainerRuntime container, String key, Channel placeholder) {
        DataStore store = new DataStore(services.ids().uuid(), DocumentFormat.component(List.of("rootDO"), true), 0);
        store.add(placeholder);
        container.stores.all().remove(placeholder.dataStoreId());
        container.stores.add(store);
        container.stores.aliases().put(InitialObjects.ALIAS + key, store.id());
    }

    private ContainerRuntime load(ContainerSchema schema) throws ProtocolException {
        ContainerRuntime container = Loader.read(services, schema, start);
        container.state.draft = true;
        container.begin(source, SummaryBase.of(start), 0, List.of(), null);
        return container;
    }

    /** Makes the edit and returns the content, in which attachments are represented by their ids. */
    SummaryNode.Tree write(Consumer<? super Container> edit) throws ProtocolException {
        ContainerRuntime editing = load(result.state.schema);
        try {
            List<PendingOp> operations = editing.submissions.collect(() -> {
                edit.accept(editing);
                editing.observeObjects(Duplication::removeSurroundings).cancel();
            });
            if (!operations.isEmpty()) {
                OutboundMessage message = OutboundMessage.grouped(operations, null);
                result.deltas.receive(List.of(new SequencedMessage("copy", 1, 0, 1, 0, message.type(),
                        message.contents(), message.metadata(), null, null, 0)));
                if (result.disposed() || result.sequenceNumber() != 1) {
                    throw new ProtocolException("the edit was not applied");
                }
            }
        } finally {
            editing.dispose();
        }
        // Until then, recent edits refer to what they have removed.
        VersionCopy.restart(result, start);
        for (Channel channel : result.stores.channels()) {
            RetainingKernel kernel = ChannelDriver.retaining(channel.object());
            if (kernel != null) {
                kernel.erase(kernel.erasableEntries().keySet(), Set.of());
            }
        }
        References references = new References(result);
        references.unreached().forEach(references::remove);
        return VersionCopy.write(result, start);
    }

    private static void removeSurroundings(SharedObject<?, ?> object) {
        if (object instanceof SharedMap map) {
            for (String key : map.keys()) {
                JsonValue value = map.get(key);
                if (value != null && !value.equals(StoredComments.withoutSurroundings(value))) {
                    map.set(key, StoredComments.withoutSurroundings(value));
                }
            }
        }
    }
}
