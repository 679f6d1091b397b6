package dev.thalweg.web.module.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Lets {@code thalweg/comments} say what a comment is about; see {@code asWriteAbout} in {@code hooks.ts}. */
public final class CommentWrites {
    @JSFunctor
    private interface Hook extends JSObject {
        void mark(String identifier, String path);
    }

    private CommentWrites() {}

    /** Gives an object the hook for the edits of a data structure. */
    public static void offer(Object owner, SharedObject<?, ?> structure) {
        define(owner, (identifier, path) -> ChannelDriver.mark(structure, Marks.about(identifier, path)));
    }

    @JSBody(params = {"owner", "hook"}, script = """
            Object.defineProperty(owner, Symbol['for']('thalweg.about'), { configurable: true, value: hook });""")
    private static native void define(Object owner, Hook hook);
}
