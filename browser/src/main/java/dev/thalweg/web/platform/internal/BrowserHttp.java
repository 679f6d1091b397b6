package dev.thalweg.web.platform.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.platform.internal.SlowRequests;
import dev.thalweg.platform.internal.Timeouts;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.typedarrays.Int8Array;

/** HTTP requests with the browser's {@code fetch}. */
public final class BrowserHttp implements BinaryHttp {
    @Override
    public void send(Request request, Outcome<Response> outcome) {
        exchange(request, null, null, outcome,
                (status, text, bytes, retryAfter) -> outcome.succeeded(new Response(status, text, retryAfter)));
    }

    @Override
    public void transfer(Request request, byte @Nullable [] body, Outcome<Received> outcome) {
        exchange(request, body == null ? null : Int8Array.copyFromJavaArray(body), TYPE, outcome,
                (status, text, bytes, retryAfter) -> outcome.succeeded(new Received(
                        new Response(status, text, retryAfter), bytes == null ? null : bytes.copyToJavaArray())));
    }

    /* A response with the media type `binary` is not decoded. */
    private static void exchange(Request request, @Nullable Int8Array bytes, @Nullable String binary,
            Outcome<?> outcome, Responded responded) {
        JSObject headers = headers();
        request.headers().forEach((name, value) -> append(headers, name, value));
        fetch(request.method(), request.url(), headers, request.body(), bytes, binary,
                Timeouts.response(request.body()) + Timeouts.transfer(bytes == null ? 0 : bytes.getLength())
                        + SlowRequests.extraMillis(request),
                Timeouts.SILENCE_MILLIS, responded,
                message -> outcome.failed(Failure.temporary(0,
                        request.method() + " " + request.url() + ": " + message)));
    }

    @JSFunctor
    private interface Responded extends JSObject {
        void accept(int status, String text, @Nullable Int8Array bytes, double retryAfterSeconds);
    }

    @JSFunctor
    private interface Failed extends JSObject {
        void accept(String message);
    }

    @JSBody(script = "return new Headers();")
    private static native JSObject headers();

    @JSBody(params = {"headers", "name", "value"}, script = "headers.append(name, value);")
    private static native void append(JSObject headers, String name, String value);

    /*
     * Each chunk of the response restarts the timeout; the progress of an upload is not visible. The callbacks run
     * outside of the promise, which would report an exception of theirs as a failed request. The hook is that of
     * document/contents.ts.
     */
    @JSBody(params = {"method", "url", "headers", "body", "bytes", "binary", "first", "next", "responded",
        "failed"}, script = """
            var abort = new AbortController(), timer;
            var within = function(millis) {
              clearTimeout(timer);
              timer = setTimeout(function() { abort.abort(new Error('no response')); }, millis);
            };
            var join = function(chunks) {
              var joined = new Uint8Array(chunks.reduce(function(sum, chunk) { return sum + chunk.length; }, 0));
              chunks.reduce(function(at, chunk) { joined.set(chunk, at); return at + chunk.length; }, 0);
              return joined.buffer;
            };
            within(first);
            var send = function(preloaded) {
              return preloaded || fetch(url, {
                method: method, headers: headers, body: bytes || (body === null ? undefined : body),
                signal: abort.signal
              });
            };
            var hook = globalThis[Symbol.for('thalweg.preloaded')], early = hook && hook(url, headers);
            (early ? early.then(send) : send()).then(function(r) {
              var reader = r.body && r.body.getReader(), decoder = new TextDecoder(), parts = [];
              var raw = binary && String(r.headers.get('Content-Type')).indexOf(binary) === 0;
              var read = function() {
                within(next);
                return reader ? reader.read().then(function(part) {
                  if (part.done) return raw ? join(parts) : parts.join('') + decoder.decode();
                  parts.push(raw ? part.value : decoder.decode(part.value, { stream: true }));
                  return read();
                }) : raw ? r.arrayBuffer() : r.text();
              };
              return read().then(function(all) {
                clearTimeout(timer);
                var header = r.headers.get('Retry-After');
                var after = isNaN(header) ? (Date.parse(header) - Date.now()) / 1000 : +header;
                setTimeout(function() {
                  responded(r.status, raw ? '' : all, raw ? new Int8Array(all) : null, after > 0 ? after : 0);
                }, 0);
              });
            }).catch(function(e) {
              clearTimeout(timer);
              setTimeout(function() { failed(String(e && e.message || e)); }, 0);
            });
            """)
    private static native void fetch(String method, String url, JSObject headers, @Nullable String body,
            @Nullable Int8Array bytes, @Nullable String binary, double first, double next, Responded responded,
            Failed failed);
}
