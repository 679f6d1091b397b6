package dev.thalweg.server.internal.http.socket;

import dev.thalweg.server.internal.session.Frame;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Caches the encoded form of the text that one thread is sending to many sockets. The text is compared by identity, and
 * both text and bytes can be garbage collected.
 */
final class SharedFrames {
    private record Last(WeakReference<String> text, WeakReference<Frame> frame) {}

    private static final ThreadLocal<@Nullable Last> LAST = new ThreadLocal<>();

    private SharedFrames() {}

    static Frame of(String text) {
        Last last = LAST.get();
        Frame known = last != null && last.text().refersTo(text) ? last.frame().get() : null;
        if (known != null) {
            return known;
        }
        Frame frame = new Frame(text);
        LAST.set(new Last(new WeakReference<>(text), new WeakReference<>(frame)));
        return frame;
    }
}
