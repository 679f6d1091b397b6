package dev.thalweg.agents;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedCell;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A service with one order that Bob has open, and the agent of Ada. Single quotes in JSON stand for double ones. */
final class Shop implements AutoCloseable {
    enum Status { DRAFT, APPROVED }

    record Item(@Identifier @Nullable String id, String article, int amount, BigDecimal price, @Nullable Handle note) {}

    sealed interface Payment {}

    record Cash(int amount) implements Payment {}

    record Voucher(int amount) implements Payment {}

    record Order(Status status, @Nullable LocalDate due, List<Item> items, List<Item> spare, List<String> tags,
            List<Payment> payments, Map<String, Integer> stock) {}

    record Window(int opens, int closes) {
        Window {
            if (opens >= closes) {
                throw new IllegalArgumentException("it must open before it closes");
            }
        }
    }

    record Limit(int most, String unit) {}

    record Parts(TypedTree<Order> order, TypedTree<Window> window, TypedMap<Limit> limits, TypedCell<String> title,
            SharedString terms, SharedString script, Comments comments, DocumentObjects objects) {}

    static final Author CARL = new Author("carl", "Carl");
    static final String ID = "order-1";
    static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("order", TreeTypes.of("shop", Order.class)),
            parts.tree("window", TreeTypes.of("shop", Window.class), new Window(8, 12)),
            parts.map("limits", RecordCodecs.of(Limit.class)), parts.cell("title", Codecs.STRING),
            parts.object("terms", SharedString.TYPE), parts.object("script", SharedString.TYPE),
            Comments.in(parts, "comments"), parts.objects()));
    static final AgentTools PROPOSING = AgentTools.of("order", TYPE, id -> id.contains("order-")).comments("comments")
            .richText("terms", "order.items.note");
    static final AgentTools EDITING = PROPOSING.mayEdit("order", "window", "limits", "title", "script");

    final InMemoryService service = ThalwegClient.inMemory().rule(Comments.rule("comments", id -> true));
    final ThalwegClient backend = service.client("bob");
    AgentTools tools = EDITING;
    List<String> scopes = Scopes.ALL;
    private final SharedDocument<Parts> bob = backend.open(ID, TYPE, Shop::fill).join();

    private static void fill(Parts parts) {
        SharedString note = parts.objects().create(SharedString.TYPE);
        RichTexts.setMarkdown(note.collaborative(), "Blue if possible.");
        parts.order().initialize(new Order(Status.DRAFT, null,
                List.of(new Item(null, "Rope", 2, new BigDecimal("12.50"), parts.objects().handle(note)),
                        new Item(null, "Lamp", 1, BigDecimal.TEN, null),
                        new Item(null, "Oar", 4, BigDecimal.ONE, null)),
                List.of(), List.of("boat", "urgent"), List.of(new Voucher(5)), Map.of("a/b", 1)));
        parts.limits().set("rope", new Limit(50, "m"));
        parts.title().set("Spring");
        parts.script().insertText(0, "load *all*\nsail north\n");
        RichTexts.setMarkdown(parts.terms().collaborative(),
                "# Terms\n\nPayment is due within **90 days**.\n\nDelivery is on Monday at the north gate.\n");
    }

    void bob(Consumer<Parts> edit) {
        service.settled().join();
        bob.edit(edit);
        service.settled().join();
    }

    void terms(String markdown) {
        bob(parts -> RichTexts.setMarkdown(parts.terms().collaborative(), markdown));
    }

    /** Lets Carl suggest a change of the Markdown of the terms. */
    void carl(String words, String with) {
        bob(parts -> RichTexts.setMarkdown(Suggestions.by(CARL, parts.terms()),
                RichTexts.toMarkdown(parts.terms().collaborative()).replace(words, with)));
    }

    <T> T get(Function<Parts, T> reader) {
        service.settled().join();
        return bob.read(reader);
    }

    /** Returns the terms with all suggestions accepted. */
    String accepted() {
        return get(parts -> RichTexts.toMarkdown(Suggestions.accepted(parts.terms())).strip());
    }

    /** Returns the result, or the message after "ERROR ". */
    String call(int tool, String arguments) {
        JsonObject ada = JsonObject.builder().put("id", "ada").put("name", "Ada").build();
        try {
            return tools.tools().get(tool).call(arguments.replace('\'', '"'),
                    id -> Optional.of(new AgentTool.Access(ada, scopes, service::client)));
        } catch (ServiceException e) {
            return "ERROR " + e.getMessage();
        }
    }

    String read(String more) {
        return call(0, "{'id':'" + ID + "'" + more + "}").replace('"', '\'');
    }

    /** Returns all but the version. */
    String content() {
        return read("").split("\n", 2)[1];
    }

    int version() {
        return number(read(",'size':100"));
    }

    String change(String... changes) {
        return change(version(), changes);
    }

    String change(int version, String... changes) {
        return call(1, "{'id':'" + ID + "','version':" + version + ",'changes':[" + String.join(",", changes) + "]}");
    }

    /** @param result of a change */
    String undo(String result) {
        return call(2, "{'id':'" + ID + "','edit':" + number(result) + "}");
    }

    private static int number(String result) {
        return Integer.parseInt(result.replaceFirst("(?s)^(?:version|stored as edit) (\\d+).*", "$1"));
    }

    static String set(String path, String value) {
        return "{'op':'set','path':'" + path + "','value':" + value + "}";
    }

    static String add(String path, String value) {
        return "{'op':'add','path':'" + path + "','value':" + value + "}";
    }

    static String op(String op, String path) {
        return "{'op':'" + op + "','path':'" + path + "','body':'Really?'}";
    }

    static String move(String path, String to) {
        return "{'op':'move','path':'" + path + "','to':'" + to + "'}";
    }

    static String replace(String path, String find, String with) {
        return "{'op':'replace','path':'" + path + "','find':'" + find + "','with':'" + with + "'}";
    }

    static String replaceAll(String path, String find, String with) {
        return replace(path, find, with).replaceFirst("replace", "replace_all");
    }

    static String append(String path, String with) {
        return "{'op':'append','path':'" + path + "','with':'" + with + "'}";
    }

    @Override
    public void close() {
        service.close();
    }
}
