package dev.thalweg.service.internal.console;

import static dev.thalweg.server.internal.http.route.Permission.ANYONE;

import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.http.rest.StaticPages;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of the console. They load nothing from other hosts, and browsers run no scripts besides these files, so
 * that text of users cannot become one.
 */
final class ConsolePages implements HttpEndpoint, DeclaredRoutes {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z-]*\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "css", "text/css", "js",
            "text/javascript", "svg", "image/svg+xml");
    /* Responses are texts, so fonts are a part of the style sheet that names them. */
    private static final Pattern FONT = Pattern.compile("url\\(\"fonts/([a-z-]+\\.woff2)\"\\)");
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; font-src data:;"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private final RouteTable<BiFunction<Request, Match<?>, Response>> table = new RouteTable<>(ANYONE);
    private final Map<String, Response> files = new ConcurrentHashMap<>();

    ConsolePages() {
        table.add("GET", "", ANYONE, (request, match) -> file(request, "index.html"))
                .add("GET", "/{file}", ANYONE, (request, match) -> file(request, match.parameter("file")));
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public CompletionStage<Response> respond(Request request) {
        var match = table.find(request.method(), request.path());
        return CompletableFuture.completedFuture(match == null ? missing() : match.handler().apply(request, match));
    }

    private Response file(Request request, String name) {
        if (!NAME.matcher(name).matches()) {
            return missing();
        }
        Response file = files.get(name);
        if (file == null) {
            file = read(name);
            if (file.status() == 200) {
                // Names of missing files would use memory without a limit.
                files.put(name, file);
            }
        }
        String tag = file.headers().getOrDefault("etag", List.of("")).get(0);
        return file.status() == 200 && tag.equals(request.header("if-none-match"))
                ? new Response(304, file.headers(), "")
                : file;
    }

    private static Response missing() {
        return new Response(404, Map.of("content-type", List.of("text/plain")), "Not Found");
    }

    private static Response read(String name) {
        byte[] bytes = bytes(name.endsWith(".svg") ? "img/" + name : name);
        if (bytes == null) {
            return missing();
        }
        String text = FONT.matcher(new String(bytes, StandardCharsets.UTF_8)).replaceAll(ConsolePages::font);
        return new Response(200, Map.of(), text)
                .withHeader("content-type", TYPES.get(name.substring(name.lastIndexOf('.') + 1)) + "; charset=utf-8")
                .withHeader("cache-control", "no-cache")
                .withHeader("etag", StaticPages.tag(text.getBytes(StandardCharsets.UTF_8)))
                .withHeader("content-security-policy", POLICY).withHeader("referrer-policy", "no-referrer")
                .withHeader("cross-origin-opener-policy", "same-origin")
                .withHeader("cross-origin-resource-policy", "same-origin");
    }

    private static String font(MatchResult found) {
        byte[] bytes = bytes("fonts/" + found.group(1));
        return Matcher.quoteReplacement("url(\"data:font/woff2;base64,"
                + Base64.getEncoder().encodeToString(bytes == null ? new byte[0] : bytes) + "\")");
    }

    private static byte @Nullable [] bytes(String name) {
        try (InputStream stream = ConsolePages.class.getResourceAsStream("/dev/thalweg/service/console/" + name)) {
            return stream == null ? null : stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
