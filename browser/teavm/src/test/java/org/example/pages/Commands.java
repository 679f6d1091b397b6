package org.example.pages;

import dev.thalweg.container.AutomaticSummaries;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.teavm.Backend;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Does what a test asks of it. It gets its client from a {@link Backend}, and knows no data structure except maps. */
@SuppressWarnings("NullAway.Init")
public final class Commands {
    private static final DocumentType<Container> TYPE = DocumentType
            .of(ContainerSchema.builder().object("root", SharedMap.TYPE).build());

    private final Backend backend;
    private ThalwegClient client;
    private SharedDocument<Container> document;

    private Commands(Backend backend) {
        this.backend = backend;
    }

    /** The argument is the URL of the backend. */
    public static void main(String[] arguments) {
        Commands page = new Commands(Backend.at(arguments[0]));
        expose((text, done) -> {
            var _ = page.run(parse(text)).handle(Commands::describe).thenAccept(reply -> resolve(done, reply.toJson()));
        });
        IO.println("ready");
    }

    private CompletableFuture<?> run(JsonObject command) {
        String id = text(command, "document", "d");
        String key = text(command, "key", "");
        return switch (text(command, "ask", "")) {
            case "token" -> token(backend(command).tokens(), text(command, "tenant", "acme"), id);
            case "service" -> backend(command).endpoint().thenApply(found -> JsonObject.builder()
                    .put("path", found.ordererUrl().replace(origin(), "")).put("tenant", found.tenant()).build());
            case "login" -> SessionTokenProvider.login(origin(), "ada@example.org", text(command, "password", ""))
                    .thenCompose(session -> token(session, "acme", id));
            case "open" -> backend.client().thenCompose(created -> {
                client = created;
                return command.has("store") ? created.open(id, TYPE, Path.of("work")) : created.open(id, TYPE);
            }).thenAccept(opened -> document = opened);
            case "elect" -> elect(id);
            case "parts" -> now(() -> {}).thenApply(_ -> document
                    .read(container -> JsonArray.ofStrings(List.copyOf(container.initialObjects().keySet()))));
            case "get" -> now(() -> {}).thenApply(_ -> document.read(container -> root(container).get(key)));
            case "set" -> now(() -> document.edit(container -> root(container).set(key, JsonValue.of(true))));
            case "draft" -> client.draft(id, TYPE).thenCompose(draft -> {
                draft.edit(container -> root(container).set(key, JsonValue.of(true)));
                return draft.merge();
            });
            case "copy" ->
                    client.versions(id).thenCompose(versions -> client.copy(id, versions.getFirst().id(), "copy"));
            case "connect" -> now(document::connect);
            case "disconnect" -> now(document::disconnect);
            case "stored" -> document.stored();
            case "synced" -> document.synced();
            case "closed" -> document.closed();
            default -> throw new IllegalArgumentException(command.toJson());
        };
    }

    private Backend backend(JsonObject command) {
        Backend chosen = command.has("url") ? Backend.at(text(command, "url", "")) : backend;
        chosen = chosen.withLanguage(text(command, "language", ""));
        chosen = command.has("tenant") ? chosen.withTenant(text(command, "tenant", "")) : chosen;
        chosen = command.has("credentials") ? chosen.withCredentials() : chosen;
        String authorization = text(command, "authorization", "");
        return !command.has("authorization") ? chosen
                : chosen.withHeaders(() -> authorization.isEmpty()
                        ? CompletableFuture.failedFuture(new IllegalStateException("no access token"))
                        : CompletableFuture.completedFuture(Map.of("Authorization", authorization)));
    }

    /* Opens the document with a client that writes a summary after each operation. */
    private CompletableFuture<?> elect(String id) {
        return backend.endpoint()
                .thenCompose(endpoint -> ThalwegClient.at(endpoint, backend.tokens(), ChannelTypes.of(SharedMap.TYPE),
                        ContainerServices.WRITER, new AutomaticSummaries(1, 100, 100, 0, 100)).open(id, TYPE))
                .thenAccept(opened -> {
                    document = opened;
                    var _ = opened.follow(container -> container.subscribe(event -> {
                        if (event instanceof ContainerEvent.SummaryAcknowledged) {
                            IO.println("summarized");
                        }
                    }));
                });
    }

    private static SharedMap root(Container container) {
        return container.object("root", SharedMap.TYPE);
    }

    private static CompletableFuture<?> now(Runnable task) {
        return CompletableFuture.completedFuture(task).thenAccept(Runnable::run);
    }

    private static CompletableFuture<JsonObject> token(TokenProvider provider, String tenant, String id) {
        CompletableFuture<JsonObject> result = new CompletableFuture<>();
        provider.token(new TokenProvider.Request(tenant, id, false), new Outcome<>() {
            @Override
            public void succeeded(String token) {
                result.complete(JsonObject.of("token", JsonValue.of(token)));
            }

            @Override
            public void failed(Failure failure) {
                result.completeExceptionally(new ServiceException(failure));
            }
        });
        return result;
    }

    private static JsonObject describe(@Nullable Object result, @Nullable Throwable error) {
        if (error == null) {
            return JsonObject.builder().putIfPresent("result", result instanceof JsonValue json ? json : null).build();
        }
        Throwable cause = error instanceof ServiceException ? error : error.getCause();
        Failure failure = cause instanceof ServiceException known ? known.failure() : Failure.permanent(-1, "" + cause);
        return JsonObject.of("failure", JsonObject.builder().put("status", failure.code())
                .put("retryable", failure.retryable()).put("message", failure.message())
                .putIfPresent("key", failure.key()).putIfPresent("userId", failure.details().get("userId")).build());
    }

    private static String text(JsonObject command, String name, String absent) {
        return command.get(name) instanceof JsonString text ? text.value() : absent;
    }

    private static JsonObject parse(String text) {
        try {
            return (JsonObject) JsonValue.parse(text);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @JSFunctor
    private interface Handler extends JSObject {
        void run(String command, JSObject done);
    }

    @JSBody(params = "handler", script = """
            globalThis.run = function(command) { return new Promise(function(done) { handler(command, done); }); };""")
    private static native void expose(Handler handler);

    @JSBody(params = {"done", "reply"}, script = "done(reply);")
    private static native void resolve(JSObject done, String reply);

    @JSBody(script = "return location.origin;")
    private static native String origin();
}
