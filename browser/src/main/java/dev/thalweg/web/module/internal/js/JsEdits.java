package dev.thalweg.web.module.internal.js;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** Calls the function that an application passes to {@code edit} and its like. */
public final class JsEdits {
    private JsEdits() {}

    /** Runs the function in a scope, such as a transaction, and returns its result. */
    public static JSObject run(JSObject edits, Consumer<Runnable> scope) {
        Js.function(edits, "edits");
        List<JSObject> results = new ArrayList<>(1);
        scope.accept(() -> {
            JSObject result = call(edits);
            // Its later edits would be outside of the scope.
            if (Js.thenable(result)) {
                throw new IllegalArgumentException(
                        "a transaction ends when its function returns; it must not be async");
            }
            results.add(result);
        });
        return results.get(0);
    }

    @JSBody(params = "edits", script = "return edits();")
    private static native JSObject call(JSObject edits);
}
