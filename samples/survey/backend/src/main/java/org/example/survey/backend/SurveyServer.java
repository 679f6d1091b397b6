package org.example.survey.backend;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.server.ServerException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.example.survey.Sighting;
import org.example.survey.Survey;

/** Serves the page, the login and the tokens on one port, and runs the service on the next one. */
public final class SurveyServer implements AutoCloseable {
    private static final String TENANT = "survey";

    private final HttpServer web;
    private final EmbeddedService service;

    /**
     * Starts both.
     *
     * @param site the folder with the built page
     * @param data the folder for the documents
     * @param port 0 for two free ports
     */
    public SurveyServer(Path site, Path data, int port) throws IOException, ServerException {
        var files = SimpleFileServer.createFileHandler(site.toAbsolutePath().normalize());
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        // Only this process signs and checks tokens. After a restart, pages ask for new ones.
        String key = UUID.randomUUID().toString();
        service = EmbeddedService.builder().folder(data).tenant(TENANT, key).port(port == 0 ? 0 : port + 1)
                .rule(EditRule.of(Survey.TYPE, Survey.ID::equals, SurveyServer::check)).start();

        var routes = new ThalwegRoutes(service, new TokenIssuer(TENANT, key));
        web.createContext("/thalweg/service", routes::service);
        web.createContext("/thalweg/token", routes::token);
        web.createContext("/session", Login::logIn);
        web.createContext("/", files).getFilters().add(Filter.beforeHandler("Shows each new build",
                exchange -> exchange.getResponseHeaders().set("Cache-Control", "no-cache")));
        web.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        web.start();
    }

    /** The optional arguments are the port and the folder for the documents. */
    public static void main(String[] arguments) throws IOException, ServerException {
        int port = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 8080;
        Path data = Path.of(arguments.length > 1 ? arguments[1] : "data");
        var server = new SurveyServer(Path.of("page/target/site"), data, port);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        IO.println("Open " + server.address() + "/login.html");
    }

    private static void check(Edit<Survey> edit) {
        var changed = edit.changed(Sighting.class).stream().filter(change -> change.after() != null).toList();
        if (!changed.isEmpty()) {
            var all = edit.after().sightings().values();
            changed.forEach(change -> change.after().value().problemIn(all).ifPresent(edit::reject));
        }
    }

    public String address() {
        return "http://localhost:" + web.getAddress().getPort();
    }

    @Override
    public void close() {
        web.stop(0);
        try {
            service.close();
        } catch (ServerException e) {
            throw new IllegalStateException("the service did not stop in an orderly way", e);
        }
    }
}
