package dev.thalweg.web.module.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Lets {@code thalweg/forms} mark its writes; see {@code asFormWrite} in {@code hooks.ts}. */
public final class FormWrites {
    @JSFunctor
    public interface Hook extends JSObject {
        boolean mark(JSObject self, boolean marked);
    }

    private FormWrites() {}

    /** Gives an object the hook for the edits of a data structure. */
    public static void offer(Object owner, SharedObject<?, ?> structure) {
        define(owner, (self, marked) -> mark(structure, marked));
    }

    /** Sets whether the following edits of a data structure are those of a form, and returns the previous setting. */
    public static boolean mark(@Nullable SharedObject<?, ?> structure, boolean marked) {
        return structure != null
                && ChannelDriver.mark(structure, marked ? Marks.OF_FORM : JsonObject.EMPTY).has(Marks.FORM);
    }

    @JSBody(params = {"owner", "hook"}, script = """
            Object.defineProperty(owner, Symbol['for']('thalweg.formWrite'),
              { configurable: true, value: function(marked) { return hook(this, marked); } });""")
    public static native void define(Object owner, Hook hook);
}
