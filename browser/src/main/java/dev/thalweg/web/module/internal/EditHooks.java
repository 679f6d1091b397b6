package dev.thalweg.web.module.internal;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.ReturnedPiece;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.edits.EditIds;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.web.module.internal.js.Js;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Lets forms learn the ids of their edits, mark secrets and settle returned edits, and the status learn the places of stored edits; see {@code hooks.ts}. */
final class EditHooks {
    @JSFunctor
    private interface Test extends JSObject {
        boolean test(JSObject edit);
    }

    @JSFunctor
    private interface Secrets extends JSObject {
        void set(Test test);
    }

    @JSFunctor
    private interface Settle extends JSObject {
        void run(String ids);
    }

    @JSFunctor
    private interface LastId extends JSObject {
        JSObject get();
    }

    @JSFunctor
    private interface Places extends JSObject {
        JSObject of(JSObject edit);
    }

    private EditHooks() {}

    static void install(JsContainer document, ContainerRuntime container) {
        EditIds ids = container.submissions.ids;
        LastId last = () -> {
            // An edit gets its id when it is submitted.
            container.submissions.submitHeld();
            return Js.array(List.of(JsonValue.of(ids.origin), JsonValue.of(ids.count)));
        };
        Secrets secrets = test -> ids.secret = edit -> test.test(Js.out(UnsentEdits.of(edit, "").toJson()));
        define(document, last, secrets, settled -> ReturnedStates.settle(container, settled), edit -> {
            try {
                return Js.out(ReturnedPiece.withPlaces(UnsentEdits.read(Js.value(edit, "edit")), container).toJson()
                        .get("places"));
            } catch (ProtocolException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        });
    }

    @JSBody(params = {"container", "last", "secrets", "settle",
        "places"}, script = """
            container[Symbol.for('thalweg.edits')] = {lastId: last, setSecrets: secrets, settle: settle, placesOf: places};""")
    private static native void define(Object container, LastId last, Secrets secrets, Settle settle, Places places);
}
