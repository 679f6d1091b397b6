package dev.thalweg.web;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Platform;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.platform.BrowserPlatform;
import dev.thalweg.web.platform.BrowserStorage;
import dev.thalweg.web.rig.Demo;
import dev.thalweg.web.rig.DemoOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The main program of the demo page. {@code thalweg-demo.js} loads it and calls its exports. */
public final class Main {
    /**
     * The session storage key of the selected panel, so that it remains selected when the page is reloaded with the
     * other target.
     */
    private static final String PICKED = "thalweg-sheet";

    /** The start of the session storage keys of {@link #visitor}. The id of the document follows. */
    private static final String VISITOR = "thalweg-demo-visitor/";

    private static final Map<Integer, Demo> DEMOS = new HashMap<>();
    private static int made;

    private Main() {}

    /** Does nothing: demos start when they are mounted. */
    public static void main(String[] arguments) {}

    /** Returns a short description of this program. */
    @JSExport
    public static String about() {
        return "Thalweg demo";
    }

    /**
     * Starts a demo in an element.
     *
     * @param host the element, whose contents are replaced
     * @param options JSON, see {@link DemoOptions}
     * @param emit receives events by name, with their details as JSON
     * @return an id for {@link #unmount}
     */
    @JSExport
    public static int mount(JSObject host, String options, EventListener emit) {
        DemoOptions read;
        try {
            read = DemoOptions.read(options, DemoOptions.USUAL_LATENCY);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("options cannot be read: " + e.getMessage(), e);
        }
        int id = ++made;
        String picked = read.embedded() ? null : BrowserStorage.get(PICKED);
        Platform platform = BrowserPlatform.create();
        String visitor = read.document().isEmpty() ? "" : visitor(read.document(), platform);
        El place = El.existing(host);
        Demo demo = new Demo(read, platform, place, picked, new Demo.Page() {
            @Override
            public String visitor() {
                return visitor;
            }

            @Override
            public void openStore(Consumer<@Nullable DeviceStore> then) {
                if (read.embedded() && read.document().isEmpty()) {
                    // The next page will have another document.
                    then.accept(null);
                } else {
                    DemoStore.open(then);
                }
            }

            @Override
            public void opened(String documentId) {
                BrowserStorage.put(VISITOR + documentId, visitor);
                if (!read.embedded() && !read.loopback()) {
                    address("doc=" + documentId);
                }
            }

            @Override
            public void picked(String panelId) {
                if (!read.embedded()) {
                    BrowserStorage.put(PICKED, panelId);
                }
            }

            @Override
            public void emit(String event, String state, int sequenceNumber, String documentId) {
                emit.emit(event, JsonObject.builder().put("state", state).put("sequenceNumber", sequenceNumber)
                        .put("document", documentId).build().toJson());
            }
        });
        place.on("thalweg-unsaved", () -> demo.unsavedTabs(unsavedTabs(host)));
        DEMOS.put(id, demo);
        return id;
    }

    /* A tab gets a number for each document that it has not created, and has the same one after a reload. */
    private static String visitor(String documentId, Platform platform) {
        String known = BrowserStorage.get(VISITOR + documentId);
        String visitor = known != null ? known : " " + (1_000 + (int) (platform.ids().fraction() * 9_000));
        BrowserStorage.put(VISITOR + documentId, visitor);
        return visitor;
    }

    /** Stops a demo. */
    @JSExport
    public static void unmount(int id) {
        Demo demo = DEMOS.remove(id);
        if (demo != null) {
            demo.stop();
        }
    }

    /** Receives the events of a demo. */
    @JSFunctor
    public interface EventListener extends JSObject {
        void emit(String event, String detail);
    }

    /* editors/src/tabs/unsaved.ts writes this attribute. */
    @JSBody(params = "host", script = "return host.getAttribute('data-unsaved') || '';")
    private static native String unsavedTabs(JSObject host);

    @JSBody(params = "fragment", script = "history.replaceState(history.state, '', '#' + fragment);")
    private static native void address(String fragment);
}
