package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The pages of {@code e2e/forms}, with an order for each test and a service that has a rule. */
abstract class OrderForms {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    static final String TOO_MUCH = "At most <b>5000</b>";
    /** A title on which the rule fails, so that the service defers the edit. */
    static final String UNDECIDED = "Undecided";
    /** The rule rejects a value that begins with this, and has the rest as its text. */
    static final String ECHO = "Reject with: ";
    /** An article for which the rule rejects the count, and names its row by the index. */
    static final String SOLD_OUT = "anvil";
    /** The reason for a title such as "To Bonn" with another city, or "By CARD" with another payment. */
    static final String MISMATCH = "The title does not match";
    /** A title with which the rule rejects an order without lines. */
    static final String NEEDS_LINES = "Not empty";
    /** An article that the rule rejects, like a unique column. */
    static final String USED = "used";
    static final String IN_USE = "Already in use";
    /** A title or city that only the backend can store. The rule then rejects each edit that leaves it, like a link. */
    static final String INVALID = "?";
    static final String VIOLATION = "is unknown";
    static final String EDITOR = "data-thalweg-editor";
    static final Duration LIMIT = Duration.ofMinutes(10);

    enum Priority { LOW, HIGH }

    enum Payment { CARD, INVOICE }

    record Line(@Identifier String id, String article, int count) {}

    record Address(String city) {}

    record Contact(String name, String phone, Optional<String> mail, Optional<List<Payment>> pays) {}

    record Delivery(int days, String note, Optional<Priority> priority, Optional<List<Payment>> pays) {
        Delivery(int days, String note) {
            this(days, note, Optional.empty(), Optional.empty());
        }
    }

    record Order(String title, Optional<BigDecimal> budget, Optional<LocalDate> due, boolean urgent, Priority priority,
            Payment payment, Handle notes, List<Line> lines, List<Payment> accepted, Optional<Instant> call,
            Address address, Optional<Contact> contact, Optional<Delivery> delivery) {}

    record Parts(TypedTree<Order> order, SharedMap extras, DocumentObjects objects) {}

    static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("order", TreeTypes.of("shop", Order.class)), parts.object("extras", SharedMap.TYPE),
            parts.objects()));

    private static final Set<String> BUILT = new HashSet<>();
    /** Each budget, date and count that has reached the rule. */
    static final List<Object> SENT = new CopyOnWriteArrayList<>();
    /** The title and the city of each edit that was rejected with {@link #MISMATCH}. */
    static final List<String> MISMATCHES = new CopyOnWriteArrayList<>();
    static Path project;
    private static StaticServer pages;
    static EmbeddedService service;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    final String id = UUID.randomUUID().toString();
    SharedDocument<Parts> backend;

    @BeforeAll
    static void start() throws Exception {
        project = Samples.install("e2e/forms");
        TypeScriptSchema.of(TYPE).withFormats().importing("thalweg/app").write(project.resolve("target/schema.ts"));
        pages = StaticServer.of(project.resolve("target"));
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                .rule(EditRule.of(TYPE, id -> true, OrderForms::check)).start();
    }

    private static void check(Edit<Parts> edit) {
        edit.changed(Order.class, "due", LocalDate.class).forEach(change -> SENT.add(change.after()));
        edit.changed(Order.class, "budget", BigDecimal.class).forEach(change -> {
            SENT.add(change.after());
            if (change.after() != null && change.after().intValue() > 5000) {
                edit.reject("budget", TOO_MUCH);
            }
        });
        edit.changed(Line.class, "count", Integer.class).forEach(change -> {
            if (change.before() != null && change.after() != null) {
                SENT.add(change.after());
                if (change.after() == 13) {
                    edit.reject("Not thirteen");
                }
            }
        });
        if (edit.changes().stream().anyMatch(change -> String.valueOf(change.after()).contains("#"))) {
            edit.reject("No number signs");
        }
        edit.changes().stream().map(Change::after).filter(JsonString.class::isInstance)
                .map(value -> ((JsonString) value).value()).filter(value -> value.startsWith(ECHO))
                .forEach(value -> edit.reject(value.substring(ECHO.length())));
        List<Line> lines = edit.after().order().root().value().lines();
        IntStream.range(0, lines.size()).filter(index -> lines.get(index).article().equals(SOLD_OUT))
                .forEach(index -> edit.reject("lines." + index + ".count", "Sold out"));
        if (edit.after().order().root().value().title().equals(UNDECIDED)) {
            throw new IllegalStateException("the rule fails on purpose");
        }
        // Like the hook of a link, these accept some values only together.
        Order order = edit.after().order().root().value();
        if (order.title().startsWith("To ") && !order.title().equals("To " + order.address().city())
                || order.title().startsWith("By ") && !order.title().equals("By " + order.payment())) {
            MISMATCHES.add(order.title() + "/" + order.address().city());
            edit.reject("title", "row-invalid-value", MISMATCH);
        }
        IntStream.range(0, lines.size()).filter(index -> lines.get(index).article().startsWith(USED))
                .forEach(index -> edit.reject("lines." + index + ".article", IN_USE));
        List<String> violations = Stream.of(order.address().city().equals(INVALID) ? "address.city" : "",
                order.title().equals(INVALID) ? "title" : "").filter(name -> !name.isEmpty())
                .map(name -> name + ": " + VIOLATION).toList();
        if (!violations.isEmpty() && !edit.userId().equals("backend")) {
            edit.reject(null, "row-invalid", String.join("; ", violations));
        }
        if (lines.isEmpty() && order.title().equals(NEEDS_LINES)) {
            edit.reject("At least one line");
        }
        if (lines.size() > 3) {
            edit.reject("At most three lines");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (service != null) {
            pages.close();
            service.close();
        }
    }

    @BeforeEach
    void create() {
        backend = service.client("backend").open(id, TYPE, parts -> {
            SharedString notes = parts.objects().create(SharedString.TYPE);
            notes.insertText(0, "ring\r\nfirst");
            parts.order().initialize(new Order("Tools", Optional.empty(), Optional.empty(), false, Priority.LOW,
                    Payment.CARD, parts.objects().handle(notes), List.of(new Line(null, "saw", 1)), List.of(),
                    Optional.empty(), new Address("Ulm"), Optional.empty(), Optional.empty()));
        }).join();
        SENT.clear();
        MISMATCHES.clear();
    }

    @AfterEach
    void close() {
        backend.close();
    }

    static String address(String name) throws IOException {
        if (!BUILT.contains(name)) {
            String output = ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString(), name).limit(LIMIT)
                    .run();
            assertFalse(output.contains("exceeded maximum budget"), output);
            BUILT.add(name);
        }
        return pages.address("/" + name + "/index.html");
    }

    String token(String user, List<String> scopes) {
        return new TokenIssuer(TENANT, KEY).sign(id,
                JsonObject.of("id", JsonValue.of(user), "name", JsonValue.of(user)), scopes);
    }

    Page open(String name, String user, List<String> scopes) throws IOException {
        return open(name, user, scopes, "en-US");
    }

    Page open(String name, String user, List<String> scopes, String locale) throws IOException {
        String token = token(user, scopes);
        Page page = browser.reuse(address(name) + "?url=" + service.address() + "&id=" + id + "&token=" + token, locale,
                "Asia/Kolkata");
        assertThat(page.locator("#status")).hasText("connected");
        return page;
    }

    <T> void awaitStored(Function<Order, T> read, T expected) {
        await().atMost(Duration.ofSeconds(20)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertEquals(expected,
                        backend.<T>read(parts -> read.apply(parts.order().root().value()))));
    }

    static Locator control(Page page, String name) {
        return page.locator("[name='" + name + "']");
    }

    /** Replaces the text of a control by keystrokes, and stays in it. */
    static void type(Locator control, String text) {
        control.selectText();
        control.pressSequentially(text);
    }

    static void enter(Locator control, String text) {
        type(control, text);
        control.press("Enter");
    }

    static String notes(Page page) {
        return (String) page.evaluate("container.resolve(order.notes).object.getText()");
    }
}
