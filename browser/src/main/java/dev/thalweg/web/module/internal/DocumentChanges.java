package dev.thalweg.web.module.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.web.module.internal.js.AbortOption;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The {@code changed} events of a document: one for all changes, local and remote, in a turn of the event loop. */
final class DocumentChanges {
    private final Timers timers;
    private final Listeners<Boolean> listeners = new Listeners<>();
    private final List<Iteration> iterations = new ArrayList<>();
    private boolean notifying;

    DocumentChanges(Timers timers) {
        this.timers = timers;
    }

    /** Includes the changes of a data structure. */
    void follow(SharedObject<?, ?> object) {
        Subscription _ = object.subscribe(event -> {
            if (!notifying) {
                notifying = true;
                timers.schedule(0, () -> {
                    notifying = false;
                    listeners.tell(true);
                });
            }
        });
    }

    Subscription subscribe(Listener<Boolean> listener) {
        return listeners.add(listener);
    }

    /**
     * Returns an async iterator over the state of a document. It waits for a change before each state but the first,
     * and skips states that are out of date when the next one is requested.
     *
     * @param options with an optional {@code signal}
     * @param read    returns the current state
     */
    JSObject iterate(JSObject options, Read read) {
        Iteration iteration = new Iteration();
        return iterator((changed, ended) -> iteration.start(options, changed, ended), read, iteration::stop);
    }

    /**
     * Ends all iterations, because the document was closed.
     *
     * @param error thrown to their callers, or {@code undefined}
     */
    void end(JSObject error) {
        List.copyOf(iterations).forEach(iteration -> call(iteration.ended, error));
    }

    /** Returns the state of a document. */
    @JSFunctor
    interface Read extends JSObject {
        JSObject get();
    }

    /** Receives the functions to call after a change and at the end. */
    @JSFunctor
    private interface Start extends JSObject {
        void accept(JSObject changed, JSObject ended);
    }

    @JSFunctor
    private interface Stop extends JSObject {
        void run();
    }

    private final class Iteration {
        private JSObject ended = Js.undefined();
        private @Nullable Subscription subscription;
        private @Nullable AbortOption abort;

        void start(JSObject options, JSObject changed, JSObject end) {
            ended = end;
            iterations.add(this);
            subscription = subscribe(event -> call(changed, Js.undefined()));
            abort = new AbortOption(options, reason -> call(end, reason));
        }

        void stop() {
            iterations.remove(this);
            if (subscription != null) {
                subscription.cancel();
            }
            if (abort != null) {
                abort.end();
            }
        }
    }

    @JSBody(params = {"callback", "argument"}, script = "callback(argument);")
    private static native void call(JSObject callback, JSObject argument);

    @JSBody(params = {"start", "read", "stop"}, script = """
            var changed = true, ended = false, failed = false, error, waiting = [];
            var advance = function() {
              while (waiting.length && (changed || ended)) {
                var next = waiting.shift();
                if (failed) {
                  failed = false;
                  next.reject(error);
                } else if (ended) {
                  next.resolve({ done: true, value: undefined });
                } else {
                  changed = false;
                  next.resolve({ done: false, value: read() });
                }
              }
            };
            var end = function(reason) {
              if (ended) return;
              ended = true;
              failed = reason !== undefined;
              error = reason;
              stop();
              advance();
            };
            start(function() { changed = true; advance(); }, end);
            var iterator = {
              next: function() {
                return new Promise(function(resolve, reject) {
                  waiting.push({ resolve: resolve, reject: reject });
                  advance();
                });
              },
              'return': function() {
                end();
                return Promise.resolve({ done: true, value: undefined });
              }
            };
            iterator[Symbol.asyncIterator] = function() { return iterator; };
            return iterator;""")
    private static native JSObject iterator(Start start, Read read, Stop stop);
}
