package dev.thalweg.server.internal.http.rest;

import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.quota.JsonMemory;
import dev.thalweg.server.internal.http.quota.Quota;
import dev.thalweg.server.internal.session.TenantExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request, from its header to the end of its response. Only the first response is sent; later ones, for
 * example after a timeout, are ignored. Its parts of shared limits are released at the end.
 */
public final class Exchange {
    public static final String TOO_MANY = "Too many requests at the same time";
    /** Bytes of the shortest body that is compressed. */
    public static final int MIN_COMPRESSED = 512;

    private static final String JSON = "application/json; charset=utf-8";
    /* Smaller responses are sent regardless of the amount that is waiting. */
    private static final int SMALL = 64 * 1024;
    private static final int RETRY_SECONDS = 5;
    /* The memory per byte of a body besides its values: the bytes, their text, and the characters of its strings. */
    private static final int TEXT_FACTOR = 3;
    /* Vert.x compresses on the event loop, which larger bodies would keep from other connections for too long. */
    private static final int MAX_COMPRESSED_ON_LOOP = 1024 * 1024;
    /* Bytes are sent in such parts, because Netty copies all that it is given to memory outside the heap. */
    private static final int PART = 256 * 1024;

    private final Budgets budgets;
    private final HttpServerRequest request;
    private final Connection connection;
    private final @Nullable String origin;
    private final AtomicBoolean answered = new AtomicBoolean();
    private final List<Runnable> releases = new ArrayList<>();
    private volatile @Nullable String tenant;
    private final AtomicLong held = new AtomicLong();
    /* The part of that which reserve() has added for a tenant. */
    private final AtomicLong reserved = new AtomicLong();
    /* The bytes that it has of Budgets.bucketMemory(), until its response is ready. */
    private final AtomicLong ofBucket = new AtomicLong();
    private volatile boolean expectsBucket;
    private volatile boolean compressible;
    private boolean over;

    /** @param origin value of {@code access-control-allow-origin}, or null for none */
    public Exchange(Budgets budgets, HttpServerRequest request, Connection connection, @Nullable String origin) {
        this.budgets = budgets;
        this.request = request;
        this.connection = connection;
        this.origin = origin;
    }

    public HttpServerRequest request() {
        return request;
    }

    public Connection connection() {
        return connection;
    }

    /**
     * Lets a successful response be compressed. It must contain no token or other secret, because its compressed length
     * would reveal parts of that to an attacker who can influence the rest.
     */
    public void allowCompression() {
        compressible = true;
    }

    /**
     * Registers a resource to release when the response has been sent.
     *
     * @param release releases it
     */
    public void hold(Runnable release) {
        boolean ended;
        synchronized (releases) {
            ended = over;
            if (!ended) {
                releases.add(release);
            }
        }
        if (ended) {
            release.run();
        }
    }

    /**
     * Called when the request has a valid token. Its connection and memory count for the tenant from now on.
     *
     * @return whether the tenant may have another request
     */
    public boolean admit(String owner) {
        if (!budgets.requests().take(owner, 1)) {
            return false;
        }
        tenant = owner;
        connection.authenticated();
        hold(() -> {
            budgets.requests().release(owner, 1);
            connection.anonymous();
        });
        return true;
    }

    /**
     * Reserves memory until the response has been sent.
     *
     * @return whether there is enough
     */
    public boolean take(long bytes) {
        String owner = tenant;
        Quota memory = owner == null ? budgets.anonymousMemory() : budgets.memory();
        String name = owner == null ? TenantExecutor.ANONYMOUS : owner;
        boolean taken = memory.take(name, bytes);
        if (taken) {
            held.addAndGet(bytes);
            hold(() -> memory.release(name, bytes));
        }
        return taken;
    }

    /**
     * Reserves the memory for parsing a body, as far as that for reading it does not suffice. It does not wait, because
     * the body would occupy memory meanwhile.
     *
     * @throws Refusal with status 413 if there can never be enough, and 503 if there is not enough now
     */
    public void reserveValues(String body) throws Refusal {
        long values = JsonMemory.of(body);
        long needed = values + (long) TEXT_FACTOR * body.length();
        long more = needed - held.get();
        if (values <= SMALL || more <= 0 || take(more)) {
            return;
        }
        String owner = tenant;
        long limit = owner == null ? budgets.anonymousMemory().perTenant() : budgets.memory().of(owner);
        throw needed > limit
                ? new Refusal(413, "The body has too many values: they need about " + needed
                        + " bytes of memory, the limit is " + limit)
                : new Refusal(503, "Too many large requests at the same time; try again in " + RETRY_SECONDS + " s",
                        RETRY_SECONDS);
    }

    /** Makes the next reservation count as memory of a request that waits for the bucket of attachments. */
    public void expectBucket() {
        expectsBucket = true;
    }

    /**
     * Reserves memory until the response has been sent, as soon as there is enough.
     *
     * @param onTimeout called if that takes too long
     */
    public void reserve(long bytes, Runnable then, Runnable onTimeout) {
        String owner = tenant;
        if (owner == null) {
            (take(bytes) ? then : onTimeout).run();
            return;
        }
        if (expectsBucket) {
            expectsBucket = false;
            long part = Math.min(bytes, budgets.bucketMemory().perTenant());
            await(budgets.bucketMemory(), owner, part, () -> {
                ofBucket.addAndGet(part);
                hold(() -> keepReserved(0));
                reserve(bytes, then, onTimeout);
            }, onTimeout);
            return;
        }
        await(budgets.memory(), owner, bytes, () -> {
            held.addAndGet(bytes);
            reserved.addAndGet(bytes);
            hold(() -> keepReserved(0));
            then.run();
        }, onTimeout);
    }

    private void await(Quota quota, String owner, long bytes, Runnable granted, Runnable onTimeout) {
        Quota.Withdrawal withdrawal = quota.await(owner, bytes, granted);
        hold(connection.loop().after(budgets.limits().get(Limit.MEMORY_WAIT_TIME), () -> {
            if (withdrawal.withdraw()) {
                onTimeout.run();
            }
        })::cancel);
    }

    /* Releases the memory that was needed only to make a response, so that slow readers do not occupy it. */
    private void keepReserved(long bytes) {
        String owner = tenant;
        long surplus = reserved.getAndAccumulate(bytes, Math::min) - bytes;
        if (owner != null && surplus > 0) {
            budgets.memory().release(owner, surplus);
        }
        long waited = ofBucket.getAndSet(0);
        if (owner != null && waited > 0) {
            budgets.bucketMemory().release(owner, waited);
        }
    }

    /** Returns the response to a request that exceeds a shared limit. */
    public static RestResponse busy(String reason) {
        return RestResponse.busy(503, reason + "; try again in " + RETRY_SECONDS + " s", RETRY_SECONDS);
    }

    /** Sends the response. It can be called on any thread, which compresses a large one. */
    public void respond(RestResponse answer) {
        byte[] content = answer.bytes();
        if (content != null) {
            respond(content);
            return;
        }
        byte[] text = answer.body().getBytes(StandardCharsets.UTF_8);
        Deflated beginning = answer.beginning();
        boolean gzip = answer.status() == 200 && (beginning != null || text.length > MAX_COMPRESSED_ON_LOOP)
                && acceptsGzip();
        if (!gzip && !reserveResponse(text.length + (beginning == null ? 0 : beginning.length()))) {
            return;
        }
        byte[] bytes;
        if (beginning == null) {
            bytes = gzip ? Deflated.gzip(new Deflated(text)) : text;
        } else {
            bytes = gzip ? Deflated.gzip(beginning, new Deflated(text)) : beginning.inflate(text);
        }
        if ((!gzip || reserveResponse(bytes.length)) && answered.compareAndSet(false, true)) {
            Buffer body = Buffer.buffer(bytes);
            connection.loop().run(() -> {
                send(answer, body, gzip);
                keepReserved(2L * body.length());
            });
        }
    }

    private void respond(byte[] bytes) {
        if (reserveResponse(bytes.length) && answered.compareAndSet(false, true)) {
            keepReserved((long) bytes.length + PART);
            connection.loop().run(() -> {
                response().putHeader("cache-control", "no-store").putHeader("content-type", BinaryHttp.TYPE)
                        .putHeader("content-encoding", "identity")
                        .putHeader("content-length", String.valueOf(bytes.length));
                sendFrom(bytes, 0);
            });
        }
    }

    private void sendFrom(byte[] bytes, int start) {
        HttpServerResponse response = request.response();
        if (response.closed()) {
            finish();
            return;
        }
        connection.expectReading();
        int length = Math.min(PART, bytes.length - start);
        Buffer part = Buffer.buffer(length).appendBytes(bytes, start, length);
        boolean last = start + length == bytes.length;
        (last ? response.end(part) : response.write(part)).onComplete(sent -> {
            if (last || sent.failed()) {
                connection.expectRequest();
                finish();
            } else {
                connection.loop().execute(() -> sendFrom(bytes, start + length));
            }
        });
    }

    private boolean acceptsGzip() {
        return compressible && Deflated.isAccepted(request.getHeader("accept-encoding"));
    }

    /** Sends the response of an endpoint. It can be called on any thread. */
    public void respond(int status, Map<String, List<String>> headers, String text) {
        if (reserveResponse(text.length()) && answered.compareAndSet(false, true)) {
            Buffer body = text.isEmpty() ? null : Buffer.buffer(text);
            connection.loop().run(() -> {
                HttpServerResponse response = response().putHeader("cache-control", "no-store");
                if (body != null) {
                    response.putHeader("content-type", JSON);
                }
                headers.forEach(response::putHeader);
                end(status, body);
            });
        }
    }

    /* Reserves memory for a large response, or rejects the request. */
    private boolean reserveResponse(int length) {
        if (length <= Math.max(SMALL, held.get()) || take(length)) {
            return true;
        }
        respond(busy("Too many large responses are waiting to be read"));
        return false;
    }

    /** Sends plain text that must not be cached. It can be called on any thread. */
    public void respond(int status, Buffer text) {
        if (answered.compareAndSet(false, true)) {
            connection.loop().run(() -> {
                response().putHeader("cache-control", "no-store")
                        .putHeader("content-type", "text/plain; charset=utf-8");
                end(status, text);
            });
        }
    }

    /** Sends a page. It can be called on any thread. */
    public void respond(StaticPages.Page page) {
        if (answered.compareAndSet(false, true)) {
            boolean gzip = page.bytes().length() > MAX_COMPRESSED_ON_LOOP && acceptsGzip()
                    && !has(page.tag());
            Buffer body = gzip ? Buffer.buffer(Deflated.gzip(new Deflated(page.bytes().getBytes()))) : page.bytes();
            connection.loop().run(() -> send(page, body, gzip));
        }
    }

    /** Sends the page that a site shows for a wrong address. */
    public void respondNotFound(StaticPages.Page page) {
        if (answered.compareAndSet(false, true)) {
            connection.loop().run(() -> {
                response().putHeader("content-type", page.type());
                end(404, page.bytes());
            });
        }
    }

    /** Sends a response before the complete body has arrived. The client is expected to close the connection. */
    public void reject(RestResponse answer) {
        if (answered.compareAndSet(false, true)) {
            connection.loop().run(() -> {
                if (!request.isEnded()) {
                    // The rest of the body is read and ignored: closing the connection now could lose the response.
                    request.handler(part -> {
                    });
                    request.endHandler(end -> connection.expectClose());
                    request.resume();
                }
                if (request.version() != HttpVersion.HTTP_2) {
                    request.response().putHeader("connection", "close");
                }
                send(answer, Buffer.buffer(answer.body()), false);
            });
        }
    }

    /** Releases everything without a response, because the client has disconnected. */
    public void abandon() {
        if (answered.compareAndSet(false, true)) {
            finish();
        }
    }

    private void send(RestResponse answer, Buffer body, boolean gzip) {
        HttpServerResponse response = response();
        if (answer.retry() > 0) {
            response.putHeader("retry-after", String.valueOf(answer.retry()));
        }
        // A browser would keep the content of documents after a logout, and return it without a token.
        response.putHeader("cache-control", "no-store");
        if (answer.tag() != null) {
            String tag = "\"" + answer.tag() + "\"";
            response.putHeader("etag", tag);
            if (has(tag)) {
                end(304, null);
                return;
            }
        }
        response.putHeader("content-type", JSON);
        end(answer.status(), body, gzip);
    }

    private void send(StaticPages.Page page, Buffer body, boolean gzip) {
        response().putHeader("cache-control", "no-cache").putHeader("etag", page.tag());
        if (has(page.tag())) {
            end(304, null);
            return;
        }
        request.response().putHeader("content-type", page.type());
        end(200, body, gzip);
    }

    /** Sends a response with a status and the headers set so far. Called on the connection's loop. */
    public void end(int status) {
        if (answered.compareAndSet(false, true)) {
            response();
            end(status, null);
        }
    }

    /** Returns the response with the common headers. */
    public HttpServerResponse response() {
        HttpServerResponse response = request.response();
        if (origin != null) {
            response.putHeader("access-control-allow-origin", origin);
            if (!origin.equals("*")) {
                response.putHeader("vary", "origin");
            }
        }
        return response.putHeader("x-content-type-options", "nosniff");
    }

    private void end(int status, @Nullable Buffer body) {
        end(status, body, false);
    }

    /* `gzip` is whether the body is compressed already. */
    private void end(int status, @Nullable Buffer body, boolean gzip) {
        HttpServerResponse response = request.response();
        if (response.closed() || response.ended()) {
            finish();
            return;
        }
        connection.expectReading();
        boolean closing = "close".equals(response.headers().get("connection"));
        response.setStatusCode(status);
        if (gzip) {
            response.putHeader("content-encoding", "gzip").headers().add("vary", "accept-encoding");
        } else {
            chooseEncoding(response, request.method().equals(HttpMethod.HEAD) ? null : body);
        }
        if (body != null && request.method().equals(HttpMethod.HEAD)) {
            response.putHeader("content-length", String.valueOf(body.length()));
        }
        (body == null || request.method().equals(HttpMethod.HEAD) ? response.end() : response.end(body))
                .onComplete(sent -> {
                    if (request.version() == HttpVersion.HTTP_2 && !request.isEnded()) {
                        // Tells the client to stop sending the rest of the body.
                        response.reset(0);
                    }
                    if (closing) {
                        connection.expectClose();
                    } else {
                        connection.expectRequest();
                    }
                    finish();
                });
    }

    /* Vert.x compresses every response unless it has the encoding "identity", which it then removes. */
    private void chooseEncoding(HttpServerResponse response, @Nullable Buffer body) {
        if (compressible && response.getStatusCode() == 200 && body != null && body.length() >= MIN_COMPRESSED
                && body.length() <= MAX_COMPRESSED_ON_LOOP) {
            response.headers().add("vary", "accept-encoding");
        } else if ((body != null || request.version() == HttpVersion.HTTP_2)
                && !response.headers().contains("content-encoding")) {
            response.putHeader("content-encoding", "identity");
        }
    }

    private void finish() {
        List<Runnable> all;
        synchronized (releases) {
            over = true;
            all = List.copyOf(releases);
            releases.clear();
        }
        all.forEach(Runnable::run);
    }

    private boolean has(String tag) {
        String known = request.getHeader("if-none-match");
        return known != null && known.contains(tag);
    }
}
