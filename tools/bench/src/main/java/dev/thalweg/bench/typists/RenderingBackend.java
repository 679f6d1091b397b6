package dev.thalweg.bench.typists;

import com.sun.net.httpserver.HttpServer;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** The backend of {@code first-edit.ts}. For each request, it reads what a template would put into the page. */
final class RenderingBackend {
    record Order(String article, int amount) {}

    private static final DocumentType<TypedTree<Order>> FORM = DocumentType
            .of(parts -> parts.tree("order", TreeTypes.of("shop", Order.class)));
    private static final DocumentType<SharedString> TEXT = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    private RenderingBackend() {}

    /** Takes its port, the address of the service, and the key of the tenant. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        ThalwegClient client = ThalwegClient.at(arguments[1], new InsecureTokenProvider(arguments[2], "backend"));
        HttpServer server = HttpServer
                .create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
        serve(server, "form", () -> {
            Order order = client.read("form", FORM, tree -> tree.root().value()).join();
            return JsonObject.of("article", JsonValue.of(order.article()), "amount", JsonValue.of(order.amount()));
        });
        for (String id : List.of("tiptap", "editor")) {
            serve(server, id, () -> JsonObject.of("html",
                    JsonValue.of(client.read(id, TEXT, text -> RichTexts.toHtml(text.collaborative())).join())));
        }
        server.start();
    }

    private static void serve(HttpServer server, String id, Supplier<JsonObject> content) {
        server.createContext("/" + id, exchange -> {
            try (exchange) {
                byte[] body = content.get().toJson().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }
}
