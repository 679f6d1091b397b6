package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.dds.Handle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Tells editors whether they may edit a data structure behind a handle; see {@code hooks.ts}. */
/*
 * As in the service, it needs the right to each part that leads to the structure. Editors ask for each key, and a search reads a
 * whole part. So there is none while all parts have the same right, and none in the part that had the structure before, unless
 * it has turned up in another one.
 */
final class StructureRights {
    @JSFunctor
    private interface Check extends JSObject {
        boolean permits(String path, boolean suggesting);
    }

    @JSFunctor
    private interface RemovalListener extends JSObject {
        void changed(boolean removed);
    }

    @JSFunctor
    private interface Cancel extends JSObject {
        void run();
    }

    @JSFunctor
    private interface Watch extends JSObject {
        Cancel watch(String path, RemovalListener listener);
    }

    /** The paths to which a part has led when it was searched. */
    private record Search(int changedAt, int pendingCount, Set<String> paths) {}

    private final ContainerRuntime container;
    private final Map<String, Search> searches = new HashMap<>();
    /* The paths that the latest search of all parts has not found. */
    private final Set<String> unplaced = new HashSet<>();

    private StructureRights(ContainerRuntime container) {
        this.container = container;
    }

    static void install(JsContainer document, ContainerRuntime container) {
        StructureRights rights = new StructureRights(container);
        define(document, rights::permits, rights::watchRemoval);
    }

    private Cancel watchRemoval(String path, RemovalListener listener) {
        Channel channel = container.stores.resolve(path);
        if (channel == null || container.initial.all().containsValue(channel)) {
            return () -> {};
        }
        return container.deletions.shown.watch(channel,
                removed -> listener.changed(removed))::cancel;
    }

    private boolean permits(String path, boolean suggesting) {
        Map<String, Channel> parts = container.initial.all();
        List<String> refused = new ArrayList<>(parts.keySet());
        refused.removeIf(part -> suggesting ? container.canSuggest(part) : container.canEdit(part));
        if (refused.isEmpty() || refused.size() == parts.size()) {
            return refused.isEmpty();
        }
        // After a move between parts, the earlier result of one of them is outdated.
        int owners = 0;
        for (Map.Entry<String, Channel> part : parts.entrySet()) {
            if (!leads(part.getKey(), path)) {
                searchIfChanged(part.getKey(), part.getValue());
            }
            owners += leads(part.getKey(), path) ? 1 : 0;
        }
        if (owners > 1) {
            parts.forEach(this::searchIfChanged);
        } else if (owners == 0 && unplaced.add(path)) {
            // Its handle can be in another structure behind a handle, whose edits do not change the part itself.
            parts.forEach(this::search);
        }
        refused.removeIf(part -> !leads(part, path));
        return refused.isEmpty();
    }

    private boolean leads(String part, String path) {
        Search search = searches.get(part);
        return search != null && search.paths.contains(path);
    }

    private void searchIfChanged(String part, Channel channel) {
        Search last = searches.get(part);
        if (last == null || last.changedAt != channel.changedAt() || last.pendingCount != channel.pendingCount()) {
            search(part, channel);
        }
    }

    private void search(String part, Channel channel) {
        Set<String> paths = new HashSet<>();
        for (Channel found : container.handles
                .behindHandles(new Handle(channel.path()).toJson())) {
            paths.add(found.path());
        }
        searches.put(part, new Search(channel.changedAt(), channel.pendingCount(), paths));
    }

    @JSBody(params = {"container", "check", "watch"}, script = """
            container[Symbol.for('thalweg.permits')] = check;
            container[Symbol.for('thalweg.watchRemoval')] = watch;""")
    private static native void define(Object container, Check check, Watch watch);
}
