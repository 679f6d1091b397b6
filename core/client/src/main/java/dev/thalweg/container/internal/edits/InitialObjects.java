package dev.thalweg.container.internal.edits;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The initial objects of a container by key. A placeholder stands for each object of the schema that the document lacks.
 * It is empty and accepts no edits.
 */
/*
 * An added object is the only channel of a data store whose alias contains the key, see PartAdditions. A placeholder is in
 * a data store that is never attached, so no summary has it. When the alias is sequenced, the placeholder replaces the
 * channel of the aliased data store, which is as empty. So the application's references, listeners and undo stay valid.
 */
public final class InitialObjects {
    public static final String ALIAS = "part:";
    public static final String CHANNEL_ID = "part";

    private final Events events;
    private final Connection connection;
    private final ContainerState state;
    private final DelayedTasks tasks;
    private final DataStores stores;
    private final Map<String, Channel> objects = new LinkedHashMap<>();

    InitialObjects(Events events, Connection connection, ContainerState state, DelayedTasks tasks, DataStores stores) {
        this.events = events;
        this.connection = connection;
        this.state = state;
        this.tasks = tasks;
        this.stores = stores;
    }

    /** Returns the key of the initial object that an alias adds, or else the alias. */
    public static String keyOf(String alias) {
        return alias.startsWith(ALIAS) ? alias.substring(ALIAS.length()) : alias;
    }

    /** Makes a channel an initial object, unless the document has one with this key. */
    public void add(String key, Channel channel) {
        objects.putIfAbsent(key, channel);
    }

    /** Makes the channel of a data store an initial object, if its new alias says so. */
    public void aliased(String alias, @Nullable DataStore store) {
        Channel added = store == null ? null : store.channel(CHANNEL_ID);
        if (store == null || added == null || !alias.startsWith(ALIAS)) {
            return;
        }
        Channel placeholder = objects.putIfAbsent(keyOf(alias), added);
        if (placeholder == null || !placeholder.missing) {
            return;
        }
        if (isSame(placeholder, added)) {
            stores.replace(store, added, placeholder);
            events.tell(
                    new ContainerEvent.ChannelAttached(store.id(), CHANNEL_ID, added.attributes().type(), false));
        } else {
            objects.put(keyOf(alias), added);
            tasks.afterMessage(() -> connection.unreadable(Failure.permanent(Connection.GONE,
                    "the initial object " + keyOf(alias) + " was added with content or with another type")));
        }
    }

    private static boolean isSame(Channel placeholder, Channel added) {
        SharedObject<?, ?> empty = placeholder.object();
        SharedObject<?, ?> object = added.object();
        return empty != null && object != null && added.quarantine() == null
                && added.attributes().type().equals(placeholder.attributes().type())
                && added.changedAt() == added.attachedAt() && object.snapshot().equals(empty.snapshot());
    }

    /** Returns whether the document lacks an object of the schema. */
    boolean lacks(String key) {
        Channel channel = objects.get(key);
        return channel == null ? state.schema.objects().containsKey(key) : channel.missing;
    }

    /** Returns the keys of the objects that the schema has and the document lacks. */
    public List<String> missing() {
        List<String> keys = new ArrayList<>(state.schema.objects().keySet());
        keys.removeIf(key -> !lacks(key));
        return keys;
    }

    /** Returns the keys of the document's objects, also of those with unknown types. */
    public List<String> present() {
        List<String> keys = new ArrayList<>(objects.keySet());
        keys.removeIf(this::lacks);
        return keys;
    }

    /** Throws an {@link IllegalArgumentException} unless the document has an object of a type. */
    public void require(String key, ChannelType<?> type) {
        var _ = Channel.typed(objects.get(key), "initial object " + key, type);
    }

    /** Returns whether the container accepts edits of a part, and the document has that. */
    public boolean canEdit(String part) {
        return state.writable() && WriteScopes.allow(connection.scopes, part) && !lacks(part);
    }

    /** Returns the same for suggestions. */
    public boolean canSuggest(String part) {
        return state.writable() && WriteScopes.allowSuggesting(connection.scopes, part) && !lacks(part);
    }

    /** Returns the data structures of those objects whose types this program has. */
    public Map<String, SharedObject<?, ?>> known() {
        Map<String, SharedObject<?, ?>> known = new LinkedHashMap<>();
        all().forEach((key, channel) -> {
            SharedObject<?, ?> object = channel.object();
            if (object != null) {
                known.put(key, object);
            }
        });
        return known;
    }

    /** Returns the objects with the placeholders, which are created when they are first needed. */
    public Map<String, Channel> all() {
        state.schema.objects().forEach((key, type) -> {
            if (objects.containsKey(key)) {
                return;
            }
            // With the alias as its id, a handle of the placeholder finds the object that is added later.
            String id = ALIAS + Percent.encode(key);
            if (!stores.all().containsKey(id)) {
                DataStore store = new DataStore(id, DocumentFormat.rootComponent(), -1);
                stores.add(store);
                Channel placeholder = stores.create(store, CHANNEL_ID, type, -1);
                placeholder.missing = true;
                objects.put(key, placeholder);
            }
        });
        return objects;
    }
}
