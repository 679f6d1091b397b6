package org.example.articles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.web.util.HtmlUtils.htmlEscape;

import dev.thalweg.embedded.ThalwegTenants;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The same pages with each library for navigation, and below {@code /rows} what tests need to know. */
@RestController
@Transactional
class Pages {
    private static final Map<String, String> HEADS = Map.of("plain", "",
            "turbo", """
                    <script src="/press/@hotwired/turbo/dist/turbo.es2017-umd.js"></script>
                    <meta name="turbo-refresh-method" content="morph">""",
            "htmx2", """
                    <script src="/press/htmx2/dist/htmx.js"></script>
                    <script src="/press/idiomorph/dist/idiomorph.js"></script>""",
            "htmx4", """
                    <script src="/press/htmx4/dist/htmx.js"></script>""");

    private final EntityManager entities;
    private final ObjectProvider<ThalwegTenants> tenants;
    private final String backend;
    private final Map<Long, List<String>> sent = new ConcurrentHashMap<>();
    private final List<byte[]> pictures = new CopyOnWriteArrayList<>();

    Pages(EntityManager entities, ObjectProvider<ThalwegTenants> tenants, @Value("${thalweg.path:}") String path) {
        this.entities = entities;
        this.tenants = tenants;
        backend = path.isEmpty() ? "" : " data-backend=\"/press" + path + "\"";
    }

    private static String read(String page) throws IOException {
        return new ClassPathResource("pages/" + page + ".html").getContentAsString(UTF_8);
    }

    @GetMapping("/{library:plain|turbo|htmx2|htmx4}/{page}")
    ResponseEntity<String> page(@PathVariable String library, @PathVariable String page, @RequestParam long id,
            @RequestParam(defaultValue = "article-") String prefix, @RequestParam(defaultValue = "") String tenant,
            @RequestParam(defaultValue = "") String variant, CsrfToken csrf) throws IOException {
        Article article = Objects.requireNonNullElseGet(entities.find(Article.class, id), Article::new);
        String html = (page.equals("form") ? read(page) : read("layout").replace("{{content}}", read(page)))
                .replace("{{form}}", read("form"));
        html = switch (variant) {
            case "german" -> html.replace("lang=\"en\"", "lang=\"de-CH\"");
            case "unbound" -> html.replace("method=\"dialog\"", "method=\"dialog\" data-unbound");
            case "dialog" -> html.replaceAll("<label>Title .*</label>", "<dialog aria-label=Rename>$0"
                    + "<button id=save data-thalweg-save=dialog>Save</button><button id=cancel type=reset>Cancel</button></dialog>");
            case "small" -> html.replaceAll("<thalweg-(editor|threads|status).*</thalweg-\\1>", "")
                    .replace("<thalweg-people>", "<form><input name=title id=search></form><thalweg-people>");
            default -> html;
        };
        Map<String, String> values = Map.of("id", "" + id, "library", library, "prefix", prefix, "tenant", tenant,
                "csrf", csrf.getToken(), "title", article.title, "teaser", article.teaser, "rendered",
                "" + System.nanoTime());
        for (var value : values.entrySet()) {
            html = html.replace("{{" + value.getKey() + "}}", htmlEscape(value.getValue()));
        }
        // The libraries add styles of their own.
        String styles = library.equals("plain") ? "" : "; style-src 'self' 'unsafe-inline'";
        return ResponseEntity.ok().contentType(MediaType.TEXT_HTML)
                .header("Content-Security-Policy", "default-src 'self'; img-src 'self' data: blob:" + styles)
                .body(html.replace("{{head}}", HEADS.get(library)).replace("{{backend}}", backend)
                        .replace("{{body}}", article.body));
    }

    @PostMapping("/{library}/send")
    ResponseEntity<Void> send(@PathVariable String library, @RequestParam long id, @RequestParam String to) {
        sent.computeIfAbsent(id, key -> new CopyOnWriteArrayList<>()).add(to + ": " + row(id));
        return ResponseEntity.status(303).location(URI.create("/press/" + library + "/list?id=" + id)).build();
    }

    @PostMapping("/pictures")
    ResponseEntity<Void> upload(@RequestParam MultipartFile file) throws IOException {
        byte[] picture = file.getBytes();
        pictures.add(picture);
        return ResponseEntity.created(URI.create("/press/pictures/" + pictures.indexOf(picture))).build();
    }

    @GetMapping(path = "/pictures/{index}", produces = MediaType.IMAGE_PNG_VALUE)
    byte[] picture(@PathVariable int index) {
        return pictures.get(index);
    }

    // GET, so that tests need no CSRF token.

    @GetMapping("/rows/new")
    String create() {
        Article article = new Article();
        article.tenant = Application.tenant;
        entities.persist(article);
        return article.id.toString();
    }

    @GetMapping("/rows/{id}")
    String row(@PathVariable long id) {
        Article article = entities.find(Article.class, id);
        return String.join("|", article.title, article.teaser, article.body,
                String.join(",", article.sources.stream().map(source -> source.label).toList()));
    }

    @GetMapping("/rows/{id}/sent")
    String sent(@PathVariable long id) {
        return String.join("\n", sent.getOrDefault(id, List.of()));
    }

    @GetMapping("/rows/{id}/hold")
    void hold(@PathVariable long id) {
        Application.HELD.put(id, new CompletableFuture<>());
    }

    @GetMapping("/rows/{id}/release")
    void release(@PathVariable long id) {
        Application.HELD.remove(id).complete(null);
    }

    @GetMapping("/rows/tenant/{id}")
    void switchTo(@PathVariable String id) throws Exception {
        tenants.getObject().create(id);
        Application.tenant = id;
    }
}
