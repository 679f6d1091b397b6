package dev.thalweg.web.module.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.PageEvents;
import org.teavm.jso.JSObject;

/** The option {@code typingInterval}. It pauses while the page is hidden, which may be its last chance to send. */
final class TypingInterval {
    private static final String NAME = "typingInterval";
    private static final int MAX_MILLIS = 10_000;

    private TypingInterval() {}

    /** Returns its milliseconds, or 0 without it. */
    static int of(JSObject options) {
        JSObject value = Js.member(options, NAME);
        int millis = Js.missing(value) ? 0 : Js.integer(value, NAME);
        if (millis < 0 || millis > MAX_MILLIS) {
            throw new IllegalArgumentException(NAME + " must be 0 to " + MAX_MILLIS + " milliseconds, was " + millis);
        }
        return millis;
    }

    static void apply(Container container, int millis) {
        if (millis == 0) {
            return;
        }
        ContainerRuntime.of(container).batchOrder().setTypingInterval(millis);
        Subscription page = PageEvents
                .onVisibility((hidden, ending) -> ContainerRuntime.of(container).batchOrder()
                        .setTypingInterval(hidden ? 0 : millis));
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.Closed) {
                page.cancel();
            }
        });
    }
}
