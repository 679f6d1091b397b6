package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.RootDirectory;
import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One search for what nothing in a document refers to. The candidates for removal are channels that were added to the
 * root data store, data stores without an alias, and attachments.
 */
/*
 * It reads the summaries of channels as text, and takes a slash that is followed by the id of a candidate for a
 * reference. That needs no code per data structure, and errs only towards keeping: it also finds handles in recent edits,
 * which a concurrent one can bring back, and paths that an application has stored as strings.
 */
public final class References {
    private final ContainerRuntime container;
    /* The candidates that have not been reached, by id. Those with one id are kept or removed together. */
    private final Map<String, Candidate> unreached = new LinkedHashMap<>();
    private final ArrayDeque<Channel> unread = new ArrayDeque<>();

    private static final class Candidate {
        final List<Channel> channels = new ArrayList<>(1);
        final List<DataStore> stores = new ArrayList<>(0);
        boolean blob;
    }

    /** Searches from the initial objects and the other roots. */
    public References(ContainerRuntime container) {
        this.container = container;
        Set<SharedObject<?, ?>> initial = new HashSet<>(container.initialObjects().values());
        Set<String> aliased = new HashSet<>(container.stores.aliases().values());
        String root = container.stores.aliases().get(DocumentFormat.ROOT_ALIAS);
        boolean readable = true;
        for (DataStore store : container.stores.all().values()) {
            boolean removable = !aliased.contains(store.id()) && !isRoot(store) && isId(store.id());
            if (removable) {
                candidate(store.id()).stores.add(store);
            }
            for (Channel channel : store.channels().values()) {
                readable &= channel.object() != null && channel.quarantine() == null;
                if (store.id().equals(root) && !channel.id().equals(RootDirectory.CHANNEL_ID)
                        && !initial.contains(channel.object()) && isId(channel.id())) {
                    candidate(channel.id()).channels.add(channel);
                } else if (!removable) {
                    unread.add(channel);
                }
            }
        }
        for (String name : container.parts.blobs.names()) {
            if (isId(name)) {
                candidate(name).blob = true;
            } else {
                readable = false;
            }
        }
        if (!readable) {
            // A structure that Thalweg cannot read may refer to anything.
            unreached.clear();
        }
        search();
    }

    /** Returns the ids of the candidates that have not been reached. */
    public Set<String> unreached() {
        return new LinkedHashSet<>(unreached.keySet());
    }

    /** Returns whether an id is one of these. */
    public boolean isUnreached(String id) {
        return unreached.containsKey(id);
    }

    /** Returns the channels of these candidates. */
    public Set<Channel> unreachedChannels() {
        Set<Channel> channels = new HashSet<>();
        for (Candidate candidate : unreached.values()) {
            channels.addAll(candidate.channels);
            candidate.stores.forEach(store -> channels.addAll(store.channels().values()));
        }
        return channels;
    }

    /** Reaches a candidate, and everything that it refers to. */
    public void reach(String id) {
        found(id);
        search();
    }

    /** Removes an unreached candidate from the container, and returns the paths that handles may have. */
    public List<String> remove(String id) {
        List<String> paths = new ArrayList<>();
        Candidate candidate = candidate(id);
        for (Channel channel : candidate.channels) {
            paths.add(channel.path());
            container.stores.remove(channel);
        }
        for (DataStore store : candidate.stores) {
            paths.add("/" + store.id());
            container.stores.remove(store);
        }
        if (candidate.blob) {
            paths.add(Handle.blob(id).path());
            container.parts.blobs.remove(id, container.sequenceNumber());
        }
        return paths;
    }

    /** Passes on everything in a text that can be the id of a candidate in a path. */
    public static void mentions(String text, Consumer<String> ids) {
        for (int slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1)) {
            int end = slash + 1;
            while (end < text.length() && isIdCharacter(text.charAt(end))) {
                end++;
            }
            ids.accept(text.substring(slash + 1, end));
        }
    }

    private Candidate candidate(String id) {
        return unreached.computeIfAbsent(id, absent -> new Candidate());
    }

    private void search() {
        while (!unread.isEmpty() && !unreached.isEmpty()) {
            Channel channel = unread.remove();
            if (channel.object() instanceof SharedMap map) {
                // A comment names its text by a path, but must not keep it.
                map.forEach((key, value) -> mentions(key + " " + StoredComments.without(value, "text").toJson(),
                        this::found));
            } else {
                read(SummaryWriter.changed(channel));
            }
        }
    }

    private void read(SummaryNode.Tree tree) {
        tree.entries().forEach((name, node) -> {
            if (node instanceof SummaryNode.Tree folder) {
                read(folder);
            } else {
                mentions(String.valueOf(tree.text(name)), this::found);
            }
        });
    }

    private void found(String id) {
        Candidate candidate = unreached.remove(id);
        if (candidate != null) {
            unread.addAll(candidate.channels);
            candidate.stores.forEach(store -> unread.addAll(store.channels().values()));
            if (candidate.blob) {
                // Several names can stand for the same bytes.
                found(String.valueOf(container.parts.blobs.find(id)));
            }
        }
    }

    private static boolean isRoot(DataStore store) {
        try {
            // Fluid's oldest data stores do not say, and are roots.
            return !(JsonValue.parse(store.component()) instanceof JsonObject component)
                    || !JsonValue.of(false).equals(component.get("isRootDataStore"));
        } catch (ProtocolException e) {
            return true;
        }
    }

    /* Other characters can be escaped in a path or in JSON. Candidates with such ids are never removed. */
    private static boolean isId(String id) {
        for (int i = 0; i < id.length(); i++) {
            if (!isIdCharacter(id.charAt(i))) {
                return false;
            }
        }
        return !id.isEmpty();
    }

    private static boolean isIdCharacter(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_';
    }
}
