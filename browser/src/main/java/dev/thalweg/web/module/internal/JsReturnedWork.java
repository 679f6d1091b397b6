package dev.thalweg.web.module.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.module.internal.store.JsStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Gives the listeners of {@code onReturnedWork} and {@code watchReturnedWork} one object for each piece of work. */
final class JsReturnedWork {
    @JSFunctor
    private interface Action extends JSObject {
        boolean run(String name);
    }

    /* The watchers, and the ids of the items that the page shows itself. */
    private final JSObject state = create();
    private Map<ReturnedWork<Container>, JSObject> works = new HashMap<>();
    private Map<Container, JsContainer> documents = new HashMap<>();
    private boolean listening;
    private boolean watched;

    boolean isFollowed() {
        return listening || watched;
    }

    /** @param container the present one of the document */
    void listen(JsContainer document, Container container, JSObject listener) {
        JSObject checked = Js.function(listener, "listener");
        listening = true;
        container.onReturnedWork(work -> {
            JSObject shown = works.containsKey(work) ? works.get(work) : toJs(work, document.sibling(work.document()));
            ContainerRuntime.of(container).store.returned().received(work);
            tell(checked, shown);
        });
    }

    /** Adds a listener for the list of work, and returns a function that removes it. */
    JSObject watch(JsContainer document, Container container, JSObject listener) {
        JSObject checked = Js.function(listener, "listener");
        if (!watched) {
            watched = true;
            Subscription _ = container.watchReturnedWork(all -> list(all, document));
        }
        return watch(state, checked);
    }

    private void list(List<ReturnedWork<Container>> all, JsContainer owner) {
        Map<ReturnedWork<Container>, JSObject> earlier = works;
        Map<Container, JsContainer> seen = documents;
        works = new HashMap<>();
        documents = new HashMap<>();
        JSObject list = Js.array(List.of());
        for (ReturnedWork<Container> work : all) {
            JsContainer document = seen.computeIfAbsent(work.document(), owner::sibling);
            JSObject shown = earlier.computeIfAbsent(work, absent -> toJs(work, document));
            documents.put(work.document(), document);
            works.put(work, shown);
            push(list, shown);
        }
        set(state, list);
    }

    private JSObject toJs(ReturnedWork<Container> work, JsContainer document) {
        JSObject shown = work(document, JsStore.edits(work.edits()), work.reason(),
                JsListeners.function(work::dismiss));
        for (ReturnedItem item : work.items()) {
            List<String> ids = new ArrayList<>();
            List<JsonValue> users = new ArrayList<>();
            item.edits().forEach(edit -> ids.add(edit.id()));
            item.users().forEach(user -> users
                    .add(Plain.object().put("id", user.id()).put("name", user.name()).put("self", user.self())
                            .build()));
            EditPlace target = item.target();
            addItem(state, shown, Js.out(ids), item.reason(), Js.out(target == null ? null : target.toJson()),
                    Js.array(users), name -> act(item, name));
        }
        return shown;
    }

    private static boolean act(ReturnedItem item, String name) {
        if (name.equals("dismiss")) {
            item.dismiss();
            return true;
        }
        return name.equals("repeat") ? item.repeat() : item.canRepeat();
    }

    @JSBody(script = """
            var state = {list: [], watchers: new Set(), taken: new Set()};
            state.tell = function(watcher) {
              try { watcher(state.list); } catch (error) { console.error(error); }
            };
            state.set = function(list) {
              state.list = list;
              state.watchers.forEach(state.tell);
            };
            return state;""")
    private static native JSObject create();

    @JSBody(params = {"seen", "edits", "reason", "dismiss"}, script = """
            return {document: seen, edits: edits, items: [], reason: reason, dismiss: dismiss};""")
    private static native JSObject work(Object seen, JSObject edits, String reason, JSObject dismiss);

    @JSBody(params = {"state", "work", "ids", "reason", "target", "users", "act"}, script = """
            if (state.work !== work) {
              state.work = work;
              state.edits = new Map(work.edits.map(function(edit) { return [edit.id, edit]; }));
            }
            var edits = ids.map(function(id) { return state.edits.get(id); });
            var cause = edits.find(function(edit) { return edit.reason === reason; });
            var isTaken = function() { return ids.some(function(id) { return state.taken.has(id); }); };
            work.items.push(Object.defineProperties({
              id: ids[0], document: work.document, edits: edits, target: target, users: users, reason: reason,
              code: cause.code, field: cause.field, key: cause.key, 'arguments': cause['arguments'], unlabelled: cause.unlabelled,
              repeat: function() { return !!act('repeat'); },
              dismiss: function() { act('dismiss'); },
              takeOver: function() {
                if (!isTaken()) {
                  ids.forEach(function(id) { state.taken.add(id); });
                  queueMicrotask(function() { state.set(state.list.slice()); });
                }
              }
            }, {canRepeat: {get: function() { return !!act(''); }}, takenOver: {get: isTaken}}));""")
    private static native void addItem(JSObject state, JSObject work, JSObject ids, String reason, JSObject target,
            JSObject users, Action act);

    @JSBody(params = {"state", "listener"}, script = """
            var own = function(list) { listener(list); };
            state.tell(own);
            state.watchers.add(own);
            return function() { state.watchers.delete(own); };""")
    private static native JSObject watch(JSObject state, JSObject listener);

    @JSBody(params = {"listener", "work"}, script = "try { listener(work); } catch (error) { console.error(error); }")
    private static native void tell(JSObject listener, @Nullable JSObject work);

    @JSBody(params = {"list", "work"}, script = "list.push(work);")
    private static native void push(JSObject list, JSObject work);

    @JSBody(params = {"state", "list"}, script = "state.set(list);")
    private static native void set(JSObject state, JSObject list);
}
