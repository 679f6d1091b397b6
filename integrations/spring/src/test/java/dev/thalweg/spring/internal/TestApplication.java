package dev.thalweg.spring.internal;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;

/** An application with Spring Security's default rules. Every user has the password {@code secret}. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class TestApplication {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The keys are like {@code ada plan}. */
    final Map<String, DocumentRole> roles = new ConcurrentHashMap<>();
    final List<DocumentEdited> events = new CopyOnWriteArrayList<>();
    final BlockingQueue<Integer> projected = new LinkedBlockingQueue<>();

    @Bean
    DocumentAuthorizer access() {
        return DocumentAuthorizer.of((user, id) -> Optional.ofNullable(roles.get(user.getName() + " " + id)))
                .withInternal((user, id) -> Optional.ofNullable(roles.get(user.getName() + " beside " + id)));
    }

    /** It depends on the client, as an application's services do. */
    @Bean
    Projection<SharedMap> sizes(ThalwegClient client) {
        return Projection.of("sizes", DocumentType.of(parts -> parts.object("root", SharedMap.TYPE)),
                "projected"::equals, state -> projected.add(state.read(SharedMap::size)));
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").build();
    }

    @EventListener
    void edited(DocumentEdited event) {
        if (event.documentId().equals("failing")) {
            throw new IllegalStateException("the listener of the test fails");
        }
        events.add(event);
    }

    static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).header("Accept",
                "application/json");
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static HttpResponse<String> get(int port, String user, String path) throws IOException, InterruptedException {
        return send(request(port, path).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8))));
    }

    static JsonObject json(String text) throws ProtocolException {
        return (JsonObject) JsonValue.parse(text);
    }

    static JsonObject claims(String token) throws ProtocolException {
        return json(new String(Base64.getUrlDecoder().decode(token.split("\\.")[1]), StandardCharsets.UTF_8));
    }
}
