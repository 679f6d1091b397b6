package dev.thalweg.web.module.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.web.internal.memory.MemoryLink;
import dev.thalweg.web.internal.memory.MemoryModule;
import dev.thalweg.web.internal.memory.MemoryPort;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.TrackedTimers;
import dev.thalweg.web.platform.BrowserPlatform;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code InMemoryService}. It loads the service, {@link MemoryModule}. */
@JSClass(name = "InMemoryService")
public final class JsInMemory {
    private final Platform browser = BrowserPlatform.create();
    private final TrackedTimers timers = new TrackedTimers(browser.timers());
    private final Platform platform = new Platform(timers, browser.ids(), browser.sockets(), browser.http());
    private final List<JsClient> clients = new ArrayList<>();
    private final List<MemoryLink> links = new ArrayList<>();
    private final List<JsContainer> containers = new ArrayList<>();
    private final JSObject loading = load("./memory.js", (delayMillis, task) -> {
        Subscription timer = timers.schedule(delayMillis, () -> task.run());
        return () -> timer.cancel();
    });
    private boolean closed;

    JsInMemory() {}

    /** @param user a text that is both id and name, or an object with an {@code id} */
    @JSExport
    public JsClient client(JSObject user, JSObject options) {
        if (closed) {
            throw new IllegalStateException("the in-memory service is closed");
        }
        JsonValue given = Js.value(user, "user");
        JsonObject described = given instanceof JsonObject object ? object : JsonObject.of("id", given, "name", given);
        if (!(described.get("id") instanceof JsonString id) || id.value().isEmpty()) {
            throw new IllegalArgumentException("user must be a text or an object with an id, was " + given.toJson());
        }
        JSObject limited = Js.member(options, "scopes");
        List<String> scopes = Js.missing(limited) ? Scopes.ALL : Js.texts(limited, "scopes");
        if (!Scopes.contain(scopes, Scopes.READ)) {
            throw new IllegalArgumentException("scopes must contain " + Scopes.READ + ", was " + scopes);
        }
        MemoryLink link = new MemoryLink((request, reply) -> send(loading, request, reply), links.size(), described,
                scopes);
        JsClient client = new JsClient(link, containers::add, platform, described, options);
        clients.add(client);
        links.add(link);
        return client;
    }

    @JSExport
    public void pause(Object client) {
        hold(client, true);
    }

    @JSExport
    public void resume(Object client) {
        hold(client, false);
    }

    private void hold(Object client, boolean paused) {
        if (missing(client)) {
            links.forEach(link -> link.hold(paused));
        } else if (client instanceof JsClient known && clients.contains(known)) {
            links.get(clients.indexOf(known)).hold(paused);
        } else {
            throw new IllegalArgumentException("client must be a client of this service");
        }
    }

    @JSExport
    public JSPromise<Object> settled() {
        return new JSPromise<>((resolve, reject) -> whenLoaded(loading,
                () -> timers.whenIdle(() -> resolve.accept(Js.undefined()))));
    }

    @JSExport
    public void close() {
        closed = true;
        containers.forEach(JsContainer::end);
        containers.clear();
        if (!links.isEmpty()) {
            links.get(0).closeService();
        }
        timers.end();
    }

    /*
     * Returns a promise of the service's MemoryPort. A bundle does not have the file, but thalweg/testing registers its
     * function. The build replaces dynamicImport by the operator `import`, which TeaVM cannot parse.
     */
    @JSBody(params = {"file", "scheduler"}, script = """
            var registered = globalThis[Symbol.for('thalweg.inMemory')];
            return (registered ? Promise.resolve(registered) : dynamicImport(file)).then(
              function(module) { return module.startService(scheduler); },
              function(error) {
                var message = 'the in-memory service cannot be loaded; in a bundle, add import "thalweg/testing": ';
                return function(request, reply) { reply(false, JSON.stringify({ code: 0, message: message + error })); };
              });""")
    private static native JSObject load(String file, MemoryModule.Scheduler scheduler);

    @JSBody(params = {"loading", "request",
        "reply"}, script = "loading.then(function(port) { port(request, reply); });")
    private static native void send(JSObject loading, String request, MemoryPort.Reply reply);

    @JSBody(params = {"loading", "task"}, script = "loading.then(function() { task(); });")
    private static native void whenLoaded(JSObject loading, MemoryModule.Task task);

    @JSBody(params = "value", script = "return value === undefined || value === null;")
    private static native boolean missing(Object value);
}
