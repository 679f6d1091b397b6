package dev.thalweg.web.module;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.LoopbackLink;
import dev.thalweg.loopback.LoopbackOptions;
import dev.thalweg.loopback.LoopbackService;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.platform.BrowserPlatform;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code InMemoryService}. */
@JSClass(name = "InMemoryService")
public final class JsInMemory {
    private final Platform browser = BrowserPlatform.create();
    private final TrackedTimers timers = new TrackedTimers(browser.timers());
    private final Platform platform = new Platform(timers, browser.ids(), browser.sockets(), browser.http());
    private final LoopbackService service = LoopbackService.automatic(timers, browser.ids(), LoopbackOptions.DEFAULT);
    private final List<JsClient> clients = new ArrayList<>();
    private final List<JsContainer> containers = new ArrayList<>();
    private boolean closed;

    JsInMemory() {}

    /** One client's access to the service. */
    final class Access {
        private final LoopbackLink link = service.link();

        ServiceFactory service() {
            requireOpen();
            return link;
        }

        void opened(JsContainer container) {
            if (closed) {
                container.end();
            } else {
                containers.add(container);
            }
        }
    }

    /** @param user a text that is both id and name, or an object with an {@code id} */
    @JSExport
    public JsClient client(JSObject user, JSObject options) {
        requireOpen();
        JsonValue given = Js.value(user, "user");
        JsonObject described = given instanceof JsonObject object ? object
                : JsonObject.builder().put("id", given).put("name", given).build();
        if (!(described.get("id") instanceof JsonString id) || id.value().isEmpty()) {
            throw new IllegalArgumentException("user must be a text or an object with an id, was " + given.toJson());
        }
        JsClient client = new JsClient(new Access(), platform, described, options);
        clients.add(client);
        return client;
    }

    @JSExport
    public void pause(Object client) {
        links(client).forEach(LoopbackLink::pause);
    }

    @JSExport
    public void resume(Object client) {
        links(client).forEach(LoopbackLink::resume);
    }

    private List<LoopbackLink> links(Object wanted) {
        List<LoopbackLink> links = new ArrayList<>();
        boolean all = missing(wanted);
        for (JsClient client : clients) {
            if ((all || client == wanted) && client.memory != null) {
                links.add(client.memory.link);
            }
        }
        if (!all && links.isEmpty()) {
            throw new IllegalArgumentException("client must be a client of this service");
        }
        return links;
    }

    @JSExport
    public JSPromise<Object> settled() {
        return new JSPromise<>((resolve, reject) -> timers.whenIdle(() -> resolve.accept(Js.undefined())));
    }

    @JSExport
    public void close() {
        closed = true;
        containers.forEach(JsContainer::end);
        containers.clear();
        timers.end();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the in-memory service is closed");
        }
    }

    @JSBody(params = "value", script = "return value === undefined || value === null;")
    private static native boolean missing(Object value);
}
