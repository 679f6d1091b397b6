package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Serves {@code e2e/editors/order.html}, which has all elements, with a strict content security policy. */
final class OrderPage implements AutoCloseable {
    static final String BOB = "Bob <img src=x>";
    static final List<String> WRITER = List.of("doc:read", "doc:write");

    private final String path;
    private final StaticServer server;

    /** Bundles {@code NAME.page.mjs}. Classes run in parallel, so each needs a name of its own. */
    OrderPage(String name) throws IOException {
        EditorPages.serve(name).close();
        Path root = OrderForms.project.resolve("..");
        path = "editors/target/" + name + ".html";
        Files.writeString(root.resolve(path),
                Files.readString(root.resolve("editors/order.html")).replace("PAGE", name));
        String service = OrderForms.service.address().toString();
        server = StaticServer.of(root,
                Map.of("Content-Security-Policy", "default-src 'self'; img-src data:; connect-src "
                        + service + " " + service.replace("http", "ws") + "; require-trusted-types-for 'script'"));
    }

    /** Returns the address at which Ada opens the order of a test. */
    String address(OrderForms test, List<String> scopes) {
        return server.address("/" + path) + "?url=" + OrderForms.service.address() + "&id=" + test.id + "&token="
                + test.token("Ada", scopes) + "&bob=" + test.token(BOB, WRITER);
    }

    @Override
    public void close() {
        server.close();
    }
}
