package dev.thalweg.jvm.comments;

import static dev.thalweg.jvm.comments.Page.ADA;
import static dev.thalweg.jvm.comments.Page.BOB;
import static dev.thalweg.jvm.comments.Page.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads on fields and rows, and mentions. JavaScript is tested with the same {@code comments.json}. */
class TargetsTest {
    private static final Target PRICE = Target.of("order", "rope", "price");

    record Item(@Identifier String id, int price) {}

    record Order(String title, List<Item> items, List<Item> later) {}

    record Request(TypedTree<Order> order, SharedMap settings, Comments comments) {
        static final DocumentType<Request> TYPE = DocumentType.of(parts -> new Request(
                parts.tree("order", TreeTypes.of("shop", Order.class)), parts.object("settings", SharedMap.TYPE),
                Comments.in(parts, "comments")));

        TreeNode list(String name) {
            return order.root().node().get(name);
        }
    }

    private final InMemoryService service = ThalwegClient.inMemory().rule(Comments.rule("comments", id -> true));
    private final ThalwegClient client = service.client("Ada");
    private final SharedDocument<Request> ada = get(client.open("request", Request.TYPE, now -> now.order()
            .initialize(new Order("Camp", List.of(new Item("rope", 5), new Item("tent", 90)), List.of()))));
    private final SharedDocument<Request> bob = get(service.client("Bob").open("request", Request.TYPE));

    @AfterEach
    void close() {
        service.close();
    }

    private List<String> shown() {
        get(service.settled());
        List<CommentThread> threads = ada.read(now -> now.comments().threads());
        assertThat(bob.<List<CommentThread>>read(now -> now.comments().threads())).isEqualTo(threads);
        return threads.stream().map(thread -> thread.quote() + (thread.orphaned() ? " gone" : "")).toList();
    }

    private static JsonObject fixtures() throws Exception {
        try (InputStream in = TargetsTest.class.getResourceAsStream("/comments.json")) {
            return JsonCasts.object(JsonValue.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)), "fixtures");
        }
    }

    @Test
    void aThreadFollowsItsRowAndReturnsWithIt() {
        int before = ada.sequenceNumber();
        bob.edit(now -> now.comments().add(PRICE, "Price", BOB, "Too high"));
        ada.edit(now -> now.list("later").move(0, now.list("items"), 0, 1));
        assertThat(shown()).containsExactly("Price");
        ada.edit(now -> now.list("later").remove(0, 1));
        assertThat(shown()).containsExactly("Price gone");
        ada.undo();
        assertThat(shown()).containsExactly("Price");
        ada.redo();
        assertThat(shown()).containsExactly("Price gone");
        get(client.restore("request", before));
        assertThat(shown()).containsExactly("Price");
    }

    @ParameterizedTest
    @CsvSource({"late-removal, Price", "late-comment, ''"})
    void ofACommentAndTheRemovalOfItsRowTheLaterOneIsReturned(String code, String threads) {
        SharedDocument<Request> late = code.equals("late-removal") ? ada : bob;
        CompletableFuture<String> rejected = new CompletableFuture<>();
        late.onRejectedEdit(edit -> rejected.complete(edit.code()));
        get(service.settled());
        late.disconnect();
        ada.edit(now -> now.list("items").remove(0, 1));
        bob.edit(now -> now.comments().add(PRICE, "Price", BOB, "Too high"));
        get(service.settled());
        late.connect();

        assertThat(get(rejected)).isEqualTo(code);
        assertThat(String.join("", shown())).isEqualTo(threads);
    }

    @Test
    void aTargetIncludesItsFieldsButNotItsRows() {
        ada.edit(now -> {
            for (Target target : List.of(Target.DOCUMENT, PRICE, Target.of("order", "rope", ""),
                    Target.of("order", "", "title"), Target.of("settings", "", "tax"),
                    Target.of("settings", "", "tax.rate"), Target.of("settings", "", "taxi"))) {
                now.comments().add(target, target.field(), ADA, "Why?");
            }
            assertThat(now.comments().threads(Target.DOCUMENT)).extracting(CommentThread::target)
                    .containsExactly(Target.DOCUMENT);
            assertThat(now.comments().threads(PRICE)).extracting(CommentThread::target).containsExactly(PRICE);
            assertThat(now.comments().threads(Target.of("order", "rope", ""))).hasSize(2);
            assertThat(now.comments().threads(Target.of("order", "", ""))).hasSize(1);
            assertThat(now.comments().threads(Target.of("settings", "", "tax"))).extracting(CommentThread::quote)
                    .containsExactlyInAnyOrder("tax", "tax.rate");
        });
    }

    @Test
    void theRuleProtectsSuchThreads() {
        ada.edit(now -> now.comments().add(PRICE, "Price", ADA, "Too high"));
        get(service.settled());
        String id = bob.read(now -> now.comments().threads().getFirst().id());
        bob.edit(now -> {
            now.comments().reply(id, BOB, "@Ada no", List.of(ADA));
            now.comments().resolve(id, BOB);
        });
        get(bob.synced());
        bob.edit(now -> now.comments().delete(id));
        assertThatThrownBy(() -> get(bob.synced())).hasMessageContaining("comments of others");
        assertThat(shown()).containsExactly("Price");
    }

    @Test
    void invalidArgumentsChangeNothing() {
        List<Author> many = IntStream.range(0, 51).mapToObj(i -> new Author("u" + i, "u" + i)).toList();
        String all = many.stream().map(user -> "@" + user.name()).collect(Collectors.joining(" "));
        ada.edit(now -> {
            Comments comments = now.comments();
            assertThatThrownBy(() -> comments.add(Target.of("order", "axe", "price"), "", ADA, "?"))
                    .hasMessage("the document does not have the field price of the node axe in the part order");
            assertThatThrownBy(() -> comments.add(Target.of("oder", "", ""), "", ADA, "?"))
                    .hasMessage("the document does not have the part oder");
            assertThatThrownBy(() -> comments.add(PRICE, "x".repeat(1001), ADA, "?")).hasMessageContaining("1001");
            assertThatThrownBy(() -> comments.add(PRICE, "", ADA, all, many))
                    .hasMessage("a comment mentions 51 users, the limit is 50");
        });
        assertThat(shown()).isEmpty();
    }

    @Test
    void anEditKeepsTheMentionsThatItsBodyHas() {
        ada.edit(now -> {
            Comments comments = now.comments();
            String thread = comments.add(Target.DOCUMENT, "", ADA, "@Ada @Bob", List.of(ADA, BOB));
            String comment = comments.threads().getFirst().comments().getFirst().id();
            comments.edit(thread, comment, "Only @Bob");
            assertThat(comments.mentions(thread, comment)).containsExactly(BOB);
            comments.edit(thread, comment, "@Ada @Bob", List.of(ADA));
            assertThat(comments.mentions(thread, comment)).containsExactly(ADA);
            comments.edit(thread, comment, "@Ada @Bob", List.of());
            assertThat(comments.mentions(thread, comment)).isEmpty();
        });
    }

    @Test
    void storedFormsAreThoseOfJavaScript() throws Exception {
        JsonObject fixtures = fixtures();
        List<Author> users = Mentions.read(fixtures.get("users"));
        JsonObject mentions = fixtures.object("mentions");
        for (int i = 0; i < mentions.size(); i++) {
            assertThat(Mentions.in(mentions.name(i), users)).extracting(Author::id).as(mentions.name(i))
                    .isEqualTo(mentions.array(mentions.name(i)).strings());
        }
        JsonObject targets = fixtures.object("targets");
        for (int i = 0; i < targets.size(); i++) {
            Target target = Target.read(new Handle(targets.name(i)));
            assertThat(List.of(target.part(), target.node(), target.field()))
                    .isEqualTo(targets.array(targets.name(i)).strings());
            assertThat(target.handle().path()).isEqualTo(targets.name(i));
        }
        assertThat(fixtures.array("malformed").strings()).allMatch(path -> Target.read(new Handle(path)) == null);
    }
}
