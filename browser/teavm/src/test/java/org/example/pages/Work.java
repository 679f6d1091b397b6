package org.example.pages;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.browser.Storage;
import org.teavm.jso.core.JSPromise;
import org.teavm.jso.core.JSString;

/** Lets a test call the API. The local storage stands for the cookie of a login, which all tabs share. */
public final class Work {
    public record Parts(SharedMap map, SharedString notes) {}

    public static final DocumentType<Parts> TYPE = DocumentType
            .of(parts -> new Parts(parts.object("root", SharedMap.TYPE), parts.object("notes", SharedString.TYPE)));

    private static final TokenProvider LOGIN = (request, outcome) -> {
        String user = Storage.getLocalStorage().getItem("user");
        switch (user) {
            case "unreachable" -> outcome.failed(Failure.temporary(0, "no network"));
            case "nobody" -> outcome.failed(Failure.permanent(401, "log in"));
            case "banned ada" -> outcome.failed(
                    new Failure(403, "no access", false, 0, JsonObject.of("userId", JsonValue.of("ada"))));
            default -> Users.tokens(user).token(request, outcome);
        }
    };

    private final String service;
    private ThalwegClient client;
    private SharedDocument<?> latest;
    private SharedDocument<Parts> document;
    private SharedDocument<RichText> text;
    private List<ReturnedWork<Parts>> returned = List.of();
    private int received;

    private Work(String service) {
        this.service = service;
        client = ThalwegClient.at(service, LOGIN);
    }

    public static void main(String[] arguments) {
        Work work = new Work(arguments[0]);
        offer((verb, id, store) -> new JSPromise<>((resolve, _) -> {
            var _ = work.run(verb, id, store).handle((result, error) -> error == null ? String.valueOf(result)
                    : "failed " + ((ServiceException) (error instanceof ServiceException ? error : error.getCause()))
                            .failure().code())
                    .thenAccept(answer -> resolve.accept(JSString.valueOf(answer)));
        }));
    }

    private CompletableFuture<?> run(String verb, String value, String store) {
        return switch (verb) {
            case "open" -> (store.isEmpty() ? client.open(value, TYPE) : client.open(value, TYPE, Path.of(store)))
                    .thenApply(this::use);
            case "create" -> client.create(TYPE, _ -> {}).thenApply(this::use).thenApply(_ -> document.id());
            case "draft" -> client.draft(value, TYPE).thenApply(this::use);
            case "openMap" -> client.open(value, DocumentType.of(parts -> parts.object("root", SharedMap.TYPE)),
                    Path.of(store)).thenApply(_ -> "");
            case "openText" -> (store.isEmpty() ? client.openText(value) : client.openText(value, Path.of(store)))
                    .thenApply(opened -> {
                        latest = text = opened;
                        return text.read(RichText::text);
                    });
            case "stored" -> latest.stored();
            case "synced" -> latest.synced();
            case "closed" -> latest.closed();
            case "clear" -> client.clearStore(Path.of(value), store.equals("force"));
            default -> CompletableFuture.completedFuture(now(verb, value));
        };
    }

    private String use(SharedDocument<Parts> opened) {
        latest = document = opened;
        return now("keys", "");
    }

    private String now(String verb, String value) {
        switch (verb) {
            case "keys" -> {
                return document.read(parts -> String.join(" ", parts.map().keys()));
            }
            case "text" -> {
                return text.read(RichText::text);
            }
            case "returned" -> {
                return String.join(" ", returned.stream().map(ReturnedWork::reason).toList());
            }
            case "received" -> {
                return "" + received;
            }
            case "set" -> document.edit(parts -> parts.map().set(value, JsonValue.of(true)));
            case "note" -> document.edit(parts -> parts.notes().insertText(0, value));
            case "type" -> text.edit(rich -> rich.insert(0, value));
            case "disconnect" -> latest.disconnect();
            case "connect" -> latest.connect();
            case "close" -> latest.close();
            case "discard" -> latest.discardAndClose();
            case "closeClient" -> client.close();
            case "watch" -> {
                var _ = document.watchReturnedWork(all -> returned = all);
            }
            case "listen" -> document.onReturnedWork(_ -> received++);
            case "dismiss" -> returned.forEach(ReturnedWork::dismiss);
            case "newClient" -> client = ThalwegClient.at(service, LOGIN);
            case "inMemory" -> client = ThalwegClient.inMemory().client(value);
            case "insecure" -> client = ThalwegClient.at(service, new InsecureTokenProvider(Mistakes.KEY, value));
            case "onlyMaps" -> client = ThalwegClient.at(ServiceEndpoint.at(service, "tinylicious"), LOGIN,
                    ChannelTypes.of(SharedMap.TYPE), ContainerServices.WRITER);
            default -> throw new IllegalArgumentException(verb);
        }
        return "";
    }

    @JSFunctor
    private interface Command extends JSObject {
        JSPromise<JSString> run(String verb, String value, String store);
    }

    @JSBody(params = "command", script = "globalThis.command = command;")
    private static native void offer(Command command);
}
