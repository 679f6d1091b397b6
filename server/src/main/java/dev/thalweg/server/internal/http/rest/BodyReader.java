package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.quota.Quota;
import dev.thalweg.server.internal.session.TenantExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of one request. It checks the token first, and reserves memory before it reads more. Used on the
 * connection's loop.
 */
/*
 * Fluid's stock driver sends the token inside the body: as a form field before the one with the content. So the first
 * bytes of a form are read without a token, and count as those of an anonymous request.
 */
public final class BodyReader {
    /** Receives a request with its complete body. */
    @FunctionalInterface
    public interface Done {
        /** @param tenant of the token, or null if there is none */
        void read(@Nullable String tenant, Buffer body);
    }

    /*
     * The memory that a request needs per byte of its body: the bytes, their text, the string in it, its decoded
     * content, and a copy for the disk.
     */
    private static final int FACTOR = 5;
    /* The same for an attachment that is sent as bytes: the buffer, its content, and a copy for the hash or the disk. */
    private static final int BINARY_FACTOR = 3;
    /* A token has at most 16 KiB; encoding can add half of that. */
    private static final int FORM_HEAD = 32 * 1024;
    /* The first reservation for a body of unknown length, which is doubled whenever it is used up. */
    private static final int FIRST_ROOM = 64 * 1024;
    private static final String ANONYMOUS = TenantExecutor.ANONYMOUS;
    private static final Set<HttpMethod> BODILESS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.DELETE);

    private final Budgets budgets;
    private final Exchange exchange;
    private final HttpServerRequest request;
    private final RestRequest head;
    private final @Nullable RestAccess access;
    private final Done done;
    private final long limit;
    private final int factor;
    private Buffer body = Buffer.buffer();
    private @Nullable String tenant;
    private Runnable releaseHead = () -> {
    };
    private boolean admitted;
    private boolean complete;
    private boolean continued;
    private boolean over;
    private @Nullable Subscription patience;
    private long room;

    /** @param access checks the token, or null if the request needs none */
    public BodyReader(Budgets budgets, Exchange exchange, RestRequest head, @Nullable RestAccess access, Done done) {
        this.budgets = budgets;
        this.exchange = exchange;
        this.request = exchange.request();
        this.head = head;
        this.access = access;
        this.done = done;
        Quota memory = access == null ? budgets.anonymousMemory() : budgets.memory();
        limit = access != null && head.isBinaryUpload() ? maxAttachment(budgets) : maxBody(budgets, memory);
        factor = head.isBinaryUpload() ? BINARY_FACTOR : FACTOR;
    }

    private static int maxBody(Budgets budgets, Quota memory) {
        return (int) Math.min(budgets.limits().getInt(Limit.MAX_BODY), memory.perTenant() / FACTOR);
    }

    /** Returns the size of the largest attachment in a request, in bytes. There is memory to send it as JSON, too. */
    public static int maxAttachment(Budgets budgets) {
        return (int) Math.min(budgets.limits().get(Limit.MAX_ATTACHMENT), maxBody(budgets, budgets.memory()));
    }

    /** Returns whether a request has a body. */
    public static boolean hasBody(HttpServerRequest request) {
        String length = request.getHeader("content-length");
        if (length != null) {
            return !length.strip().equals("0");
        }
        // With HTTP/2, no header announces a body of unknown length.
        return request.version() == HttpVersion.HTTP_2 ? !BODILESS.contains(request.method())
                : request.getHeader("transfer-encoding") != null;
    }

    /** Reads the body and calls back, or rejects the request. */
    public void start() {
        request.exceptionHandler(failure -> {
            over = true;
            exchange.abandon();
        });
        long length = length();
        if (length > limit) {
            reject(head.isBinaryUpload() ? DocumentStorage.tooLarge(length, limit).response() : tooLarge());
        } else if (access == null) {
            admit();
        } else if (head.header("authorization") != null || !head.restless()) {
            authorize(access, head);
        } else if (!budgets.anonymousMemory().take(ANONYMOUS, FORM_HEAD)) {
            reject(Exchange.busy("Too many requests without a token"));
        } else {
            AtomicBoolean released = new AtomicBoolean();
            releaseHead = () -> {
                if (released.compareAndSet(false, true)) {
                    budgets.anonymousMemory().release(ANONYMOUS, FORM_HEAD);
                }
            };
            exchange.hold(releaseHead);
            receive();
        }
    }

    /* The announced length: negative when unknown, and above every limit when it is not a number. */
    private long length() {
        String length = request.getHeader("content-length");
        try {
            return length == null ? -1 : Long.parseLong(length.strip());
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    private void authorize(RestAccess tokens, RestRequest known) {
        try {
            tenant = tokens.forAny(known).tenantId();
            releaseHead.run();
            admit();
        } catch (Refusal e) {
            reject(RestResponse.error(e.status(), String.valueOf(e.getMessage()), e.reason()));
        }
    }

    private void admit() {
        admitted = true;
        String owner = tenant;
        long length = length();
        // Without a token, memory is reserved only for received bytes, not for the announced ones.
        long first = length < 0 || owner == null && length > FIRST_ROOM ? FIRST_ROOM : length;
        room = Math.max(first, body.length());
        if (owner == null) {
            if (grow(room)) {
                receive();
            }
            return;
        }
        if (!exchange.admit(owner)) {
            reject(Exchange.busy(Exchange.TOO_MANY));
            return;
        }
        request.pause();
        exchange.connection().expectNothing();
        exchange.reserve(room * factor, () -> exchange.connection().loop().run(this::admitted),
                () -> reject(Exchange.busy("Too many large requests at the same time")));
    }

    /* Reserves more without waiting, because the bytes read so far would occupy memory meanwhile. */
    private boolean grow(long bytes) {
        if (exchange.take(bytes * factor)) {
            return true;
        }
        reject(Exchange.busy("Too many large requests at the same time"));
        return false;
    }

    /* Called when memory for the complete body is reserved. */
    private void admitted() {
        if (!over && room > body.length()) {
            body = Buffer.buffer((int) room).appendBuffer(body);
        }
        if (!over && request.version() == HttpVersion.HTTP_2 && (room > FIRST_ROOM || length() < 0)) {
            exchange.connection().widenWindow((int) request.streamId(), limit);
        }
        receive();
    }

    private void receive() {
        if (over) {
            return;
        }
        if (complete) {
            finish();
            return;
        }
        if (!continued && "100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
            continued = true;
            request.response().writeContinue();
        }
        expectMore();
        request.handler(this::received);
        request.endHandler(end -> ended());
        request.resume();
    }

    private void expectMore() {
        long millis = budgets.limits().get(Limit.BODY_IDLE_TIME);
        Runnable onTimeout = () -> reject(RestResponse.error(408, "No further part of the body arrived within " + millis
                + " ms"));
        if (request.version() == HttpVersion.HTTP_2) {
            // Other requests on the same connection must not extend the time.
            if (patience != null) {
                patience.cancel();
            }
            patience = exchange.connection().loop().after(millis, onTimeout);
        } else {
            exchange.connection().expectBody(onTimeout);
        }
    }

    private void received(Buffer part) {
        if (over) {
            return;
        }
        if (body.length() + (long) part.length() > limit) {
            reject(tooLarge());
            return;
        }
        if (admitted && body.length() + part.length() > room) {
            long more = Math.min(Math.max(room, part.length()), limit - room);
            if (!grow(more)) {
                return;
            }
            room += more;
        }
        body.appendBuffer(part);
        expectMore();
        if (!admitted) {
            findToken(body.toString());
        }
    }

    private void findToken(String form) {
        RestAccess tokens = access;
        try {
            RestRequest known = head.withFirstFields(form);
            if (tokens != null && known.header("authorization") != null) {
                authorize(tokens, known);
            } else if (form.length() > FORM_HEAD) {
                reject(RestResponse.error(401, "Must provide an authorization token in the first " + FORM_HEAD
                        + " bytes"));
            }
        } catch (ProtocolException e) {
            reject(RestResponse.error(400, String.valueOf(e.getMessage())));
        }
    }

    private void ended() {
        complete = true;
        if (over) {
            return;
        }
        if (admitted) {
            finish();
            return;
        }
        // Now the last field of the form is complete, too.
        findToken(body + "&");
        if (!admitted && !over) {
            reject(RestResponse.error(401, "Must provide an authorization token"));
        }
    }

    private void finish() {
        over = true;
        exchange.connection().expectNothing();
        Buffer whole = body;
        body = Buffer.buffer();
        done.read(tenant, whole);
    }

    private void reject(RestResponse answer) {
        if (!over) {
            over = true;
            body = Buffer.buffer();
            exchange.reject(answer);
        }
    }

    private RestResponse tooLarge() {
        return RestResponse.error(413, "The body is larger than the limit of " + limit + " bytes");
    }
}
