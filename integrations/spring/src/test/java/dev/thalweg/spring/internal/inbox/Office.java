package dev.thalweg.spring.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with an inbox and the context path {@code /app}. Every user may read everything, unless a test says otherwise. */
final class Office implements AutoCloseable {
    static final String KEY = "the-key-of-the-tenant-in-this-test";

    /** A document. The names of users are their ids with a capital letter. */
    record Plan(SharedString text, Comments comments) {
        static final DocumentType<Plan> TYPE = DocumentType.of(Plan::in);

        static Plan in(DocumentType.Parts parts) {
            return new Plan(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments"));
        }

        String start(String author, String body) {
            return comments.add(Target.DOCUMENT, "Plan", author(author), body, mentions(body));
        }

        String reply(String thread, String author, String body) {
            return comments.reply(thread, author(author), body, mentions(body));
        }

        static List<Author> mentions(String body) {
            return Pattern.compile("@(\\w+)").matcher(body).results()
                    .map(each -> new Author(each.group(1), each.group(1)))
                    .toList();
        }
    }

    /** What the beans of all instances know. */
    static final class Settings {
        /** The entries are like {@code bo plan} and {@code bo beside plan}, with tenants like {@code north bo plan}. */
        final Set<String> refused = ConcurrentHashMap.newKeySet();
        final Set<String> withoutPage = ConcurrentHashMap.newKeySet();
        final Set<String> failingPages = ConcurrentHashMap.newKeySet();
        final Map<String, List<String>> watchers = new ConcurrentHashMap<>();
        final List<Inbox.Reminder> reminders = new CopyOnWriteArrayList<>();
        final AtomicInteger questions = new AtomicInteger();
        volatile Consumer<Inbox.Reminder> beforeSending = reminder -> {};
        UnaryOperator<Inbox> options = inbox -> inbox;
        Duration delay = Duration.ofHours(1);

        DocumentAuthorizer authorizer(String prefix) {
            return DocumentAuthorizer.of((user, id) -> role(prefix + user.getName() + " " + id))
                    .withInternal((user, id) -> role(prefix + user.getName() + " beside " + id));
        }

        Optional<Inbox.Page> page(String tenant, String id) {
            if (failingPages.contains(id)) {
                throw new AccessDeniedException("the page function of the test fails");
            }
            return withoutPage.contains(id) ? Optional.empty()
                    : Optional.of(new Inbox.Page("Title of " + id, "/plans/" + id + "?tenant=" + tenant + "#top"));
        }

        private Optional<DocumentRole> role(String question) {
            questions.incrementAndGet();
            return refused.contains(question) ? Optional.empty() : Optional.of(DocumentRole.EDITOR);
        }

        /** Returns the reminders so far, each as its user and its words. */
        List<String> reminded() {
            return reminders.stream()
                    .map(each -> each.userId() + each.entries().stream().map(Inbox.Entry::excerpt).toList())
                    .toList();
        }
    }

    @EnableAutoConfiguration
    static class Application {
        @Bean
        UserDetailsService users() {
            return name -> {
                if (name.equals("nobody")) {
                    throw new UsernameNotFoundException(name);
                }
                return User.withUsername(name.equals("BO") ? "bo" : name).password("{noop}secret").build();
            };
        }

        @Bean
        Inbox inbox(Settings settings, UserDetailsService users) {
            return settings.options.apply(Inbox.of("comments", settings::page))
                    .watchers((tenant, id) -> settings.watchers.getOrDefault(id, List.of()))
                    .remind(settings.delay, (tenant, id) -> Optional.of(UsernamePasswordAuthenticationToken
                            .authenticated(users.loadUserByUsername(id), "", List.of())), reminder -> {
                                settings.beforeSending.accept(reminder);
                                settings.reminders.add(reminder);
                            });
        }
    }

    static class OneTenant {
        @Bean
        DocumentAuthorizer access(Settings settings) {
            return settings.authorizer("");
        }
    }

    final ConfigurableApplicationContext context;
    final JdbcTemplate sql;
    private final Map<String, HttpClient> browsers = new ConcurrentHashMap<>();
    private final AtomicInteger sentinels = new AtomicInteger();

    Office(Settings settings, Class<?> tenants, String database, String... properties) {
        context = new SpringApplicationBuilder(Application.class, tenants)
                .initializers((GenericApplicationContext empty) -> empty.registerBean(Settings.class, () -> settings))
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate",
                        "server.servlet.context-path=/app", "spring.datasource.url=" + database,
                        "spring.datasource.hikari.auto-commit=false", "thalweg.tenant=acme", "thalweg.key=" + KEY)
                .properties(properties).run();
        sql = new JdbcTemplate(context.getBean(DataSource.class));
    }

    static Author author(String id) {
        return new Author(id, Character.toUpperCase(id.charAt(0)) + id.substring(1));
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(condition);
    }

    /** Edits a document, and waits until the service has stored that. */
    static <T> String edit(SharedDocument<T> document, Function<T, String> change) {
        String[] result = new String[1];
        document.edit(now -> result[0] = change.apply(now));
        document.synced().join();
        return result[0];
    }

    static <T> void change(SharedDocument<T> document, Consumer<T> change) {
        document.edit(change);
        document.synced().join();
    }

    /** Waits until the table has all earlier events of a document, which arrive in their order. */
    void settle(SharedDocument<Plan> document) {
        String user = "last" + sentinels.incrementAndGet();
        String thread = edit(document, plan -> plan.start("backend", "@" + user));
        until(() -> rows("user_id = '" + user + "'") > 0);
        change(document, plan -> plan.comments().delete(thread));
        // Watchers have rows about it, too. A deletion would have to wait for the next pause.
        update("delete from thalweg_inbox where thread_id = '" + thread + "'");
    }

    int rows(String condition) {
        return sql.queryForObject("select count(*) from thalweg_inbox where " + condition, Integer.class);
    }

    void update(String statement) {
        new TransactionTemplate(new DataSourceTransactionManager(sql.getDataSource()))
                .executeWithoutResult(status -> sql.update(statement));
    }

    /** Lets the delay of all reminders and claims pass, and sends them. */
    void remindNow() {
        update("update thalweg_inbox set remind_at = 1 where remind_at is not null");
        tasks().remind();
    }

    InboxTasks tasks() {
        return context.getBean(RunningInbox.class).tasks;
    }

    HttpResponse<String> get(String user, String path) throws Exception {
        return send(user, request(path));
    }

    HttpResponse<String> post(String user, String form) throws Exception {
        return send(user, request("/inbox/read").header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    int markRead(String user, String form) throws Exception {
        return post(user, form + "&_csrf=" + json(get(user, "/csrf")).string("_csrf")).statusCode();
    }

    JsonObject state(String user, String query) throws Exception {
        return json(get(user, "/inbox?" + query));
    }

    int count(String user) throws Exception {
        return (int) state(user, "").number("unread");
    }

    /** Returns a line for each entry of a user's list. Unread ones begin with a star. */
    List<String> list(String user, String... parameters) throws Exception {
        List<String> lines = new ArrayList<>();
        for (JsonObject entry : entries(user, parameters)) {
            lines.add(((entry.array("ids").size() > 0 ? "* " : "") + entry.string("reason")
                    + (entry.optionalBool("internal", false) ? " internal " : " ") + entry.string("name") + " "
                    + entry.string("excerpt")).strip());
        }
        return lines;
    }

    List<JsonObject> entries(String user, String... parameters) throws Exception {
        return state(user, String.join("&", Stream.concat(Stream.of("entries=true"), Stream.of(parameters)).toList()))
                .array("entries").values().stream().map(JsonObject.class::cast).toList();
    }

    private static JsonObject json(HttpResponse<String> response) throws ProtocolException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return (JsonObject) JsonValue.parse(response.body());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                + context.getEnvironment().getProperty("local.server.port") + "/app/thalweg" + path))
                .header("Accept", "application/json");
    }

    /* An empty name stands for a visitor without a login. */
    private HttpResponse<String> send(String user, HttpRequest.Builder request) throws Exception {
        if (!user.isEmpty()) {
            request.header("Authorization",
                    "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8)));
        }
        return browsers.computeIfAbsent(user, name -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager()).build())
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        browsers.values().forEach(HttpClient::close);
        context.close();
    }
}
