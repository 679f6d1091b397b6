package dev.thalweg.container.internal.replica;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.RootDirectory;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a {@link ContainerReplica} consists of, beyond what its container tells applications. */
public record ContainerParts(ContainerRuntime container) {
    /**
     * A data store.
     *
     * @param channels the ids of its channels
     */
    public record Store(List<String> packagePath, List<String> channels) {}

    /** Returns the initial objects, also those of unknown types, and the other data stores with an alias, by name. */
    public Map<String, Handle> roots() {
        Map<String, Handle> roots = new LinkedHashMap<>();
        container.initialObjects().forEach((name, object) -> roots.put(name, container.handle(object)));
        Channel directory = container.stores.resolve("/" + DocumentFormat.ROOT_ALIAS + "/" + RootDirectory.CHANNEL_ID);
        try {
            if (directory != null) {
                RootDirectory.read(SummaryWriter.changed(directory))
                        .forEach((name, path) -> roots.putIfAbsent(name, new Handle(path)));
            }
        } catch (ProtocolException e) {
            // The initial objects have been read when the container was loaded.
        }
        container.stores.aliases().forEach((alias, id) -> {
            if (store(id) != null) {
                roots.putIfAbsent(InitialObjects.keyOf(alias), new Handle("/" + id));
            }
        });
        return roots;
    }

    /** Returns a data store, or null if there is none with this id or it holds the initial objects. */
    public @Nullable Store store(String id) {
        DataStore store = container.stores.all().get(id);
        if (store == null || id.equals(container.stores.aliases().get(DocumentFormat.ROOT_ALIAS))) {
            return null;
        }
        return new Store(packagePath(store), List.copyOf(store.channels().keySet()));
    }

    private static List<String> packagePath(DataStore store) {
        try {
            String path = JsonCasts.object(JsonValue.parse(store.component()), ".component").string("pkg");
            return JsonCasts.array(JsonValue.parse(path), "pkg").strings();
        } catch (ProtocolException e) {
            // Fluid's oldest data stores have a single name. Its summarizers know this one.
            return List.of("rootDO");
        }
    }

    /** Returns the attachments that this replica refers to and that a later state of the document lacks. */
    public List<Handle> removedAttachments(Container later) {
        List<String> names = container.parts.blobs.names();
        names.removeIf(name -> ContainerRuntime.of(later).parts.blobs.find(name) != null);
        if (!names.isEmpty()) {
            var _ = container.stores.prepareSummary(-1);
            names.removeAll(new References(container).unreached());
        }
        List<Handle> handles = new ArrayList<>();
        names.forEach(name -> handles.add(Handle.blob(name)));
        return handles;
    }

    /**
     * Adds one of them to the later state again, with the same handle.
     *
     * @param outcome fails with code 404 if the service no longer has the bytes
     */
    public void attachAgain(Handle attachment, Container later, Outcome<Handle> outcome) {
        String name = String.valueOf(attachment.blobName());
        if (ContainerRuntime.of(later).parts.blobs.find(name) != null) {
            // The id in the storage has come back with another name of the same bytes.
            outcome.succeeded(attachment);
            return;
        }
        // The upload keeps retention from deleting the bytes before the next summary refers to them.
        ContainerRuntime.of(later).service().readBlob(String.valueOf(container.parts.blobs.find(name)),
                Outcome.then(outcome,
                        bytes -> ContainerRuntime.of(later).parts.blobs.upload(ContainerRuntime.of(later).service(),
                                bytes, name, outcome)));
    }
}
