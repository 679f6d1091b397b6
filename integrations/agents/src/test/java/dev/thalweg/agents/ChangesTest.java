package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.add;
import static dev.thalweg.agents.Shop.move;
import static dev.thalweg.agents.Shop.op;
import static dev.thalweg.agents.Shop.replace;
import static dev.thalweg.agents.Shop.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.agents.Shop.Item;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.TypedArrayNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes and their undo, while a person edits. */
class ChangesTest {
    private static final String FRIDAY = replace("/terms", "Monday", "Friday");
    private static final String[] EVERYTHING = {op("remove", "/order/items/0"), set("/order/items/1/amount", "3"),
        set("/order/due", "'2030-05-01'"), move("/order/items/2", "/order/spare"),
        add("/order/items/1", "{'article':'Net','amount':1,'price':'4.20','note':'A **fine** one'}"),
        add("/order/payments", "{'$type':'Cash','amount':7}"), op("remove", "/order/payments/0"),
        set("/order/tags/0", "'ship'"), op("clear", "/order/stock/a%2Fb"), set("/order/stock/c", "2"),
        set("/window/opens", "14"), set("/window/closes", "18"), set("/limits/rope/most", "60"),
        set("/limits/oil", "{'most':1,'unit':'l'}"), set("/title", "'Summer'"), replace("/script", "*all*", "the rest"),
        replace("/script", "north", "south"), replace("/terms", "90 days", "30 days"), op("comment", "/order/status"),
        "{'op':'comment','path':'/terms','find':'Delivery','body':'By whom?'}"};

    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    private static TypedArrayNode<Item> items(Shop.Parts parts) {
        return parts.order().root().array("items", Item.class);
    }

    private static Consumer<Shop.Parts> rewrite(String words, String with) {
        return parts -> RichTexts.setMarkdown(parts.terms().collaborative(),
                RichTexts.toMarkdown(parts.terms().collaborative()).replace(words, with));
    }

    private void insertRowAndType() {
        shop.bob(parts -> items(parts).add(0, new Item(null, "Anchor", 1, BigDecimal.ONE, null)));
        shop.bob(rewrite("Payment", "Full payment"));
    }

    @Test
    void allKindsOfChangesMergeWithTheWorkOfOthers() {
        int version = shop.version();
        insertRowAndType();

        assertThat(shop.change(version, EVERYTHING)).startsWith("stored as edit");

        assertThat(shop.content().replaceAll("thread \\S+", "thread")).isEqualTo("""
                /order {'due':'2030-05-01','status':'DRAFT'}
                thread on /order/status: Assistant for Ada: 'Really?'
                /order/items/0 {'amount':1,'article':'Net','price':'4.20'}
                /order/items/0/note:
                | A **fine** one
                /order/items/1 {'amount':1,'article':'Anchor','price':'1'}
                /order/items/2 {'amount':3,'article':'Lamp','price':'10'}
                /order/payments/0 {'$type':'Cash','amount':7}
                /order/spare/0 {'amount':4,'article':'Oar','price':'1'}
                /order/stock {'c':2}
                /order/tags/0 'ship'
                /order/tags/1 'urgent'
                /window {'closes':18,'opens':14}
                /limits/oil {'most':1,'unit':'l'}
                /limits/rope {'most':60,'unit':'m'}
                /title 'Summer'
                /terms:
                | # Terms

                | Full payment is due within **90 days**.
                pending, by Assistant for Ada: '90' -> '30'

                | Delivery is on Monday at the north gate.
                thread on 'Delivery': Assistant for Ada: 'By whom?'
                /script:
                | load the rest
                | sail south
                """);
    }

    @Test
    void undoTakesBackAllKindsOfChangesOnce() {
        String before = shop.content();
        String stored = shop.change(EVERYTHING);

        assertThat(shop.undo(stored)).matches("taken back in edit \\d+");

        assertThat(shop.content()).isEqualTo(before);
        assertThat(shop.undo(stored)).startsWith("ERROR");
        assertThat(shop.content()).isEqualTo(before);
    }

    @Test
    void undoOfAMoveKeepsLaterWork() {
        String stored = shop.change(move("/order/items/1", "/order/spare"), FRIDAY,
                replace("/script", "north", "west"));
        insertRowAndType();
        shop.bob(parts -> {
            parts.order().root().array("spare", Item.class).get(0).set("amount", 9);
            parts.script().insertText(0, "first ");
        });

        assertThat(shop.undo(stored)).startsWith("taken back");

        assertThat(shop.content()).contains("/order/items/2 {'amount':9,'article':'Lamp'", "/order/spare []",
                "Full payment", "first load *all*\n| sail north").doesNotContain("pending");
    }

    @Test
    void undoOverwritesNobody() {
        String amount = shop.change(set("/order/items/1/amount", "3"));
        String script = shop.change(replace("/script", "north", "west"));
        String review = shop.change(FRIDAY, op("comment", "/order/status"));
        shop.bob(parts -> {
            items(parts).get(1).set("amount", 7);
            parts.script().replaceText(16, 20, "home");
            Suggestions.accept(parts.terms(), Suggestions.list(parts.terms()).getFirst().id());
            parts.comments().reply(parts.comments().threads().getFirst().id(), new Author("bob", "bob"), "Yes.");
        });
        String before = shop.content();

        assertThat(shop.undo(amount)).startsWith("ERROR bob has changed /order/items/1/amount");
        assertThat(shop.undo(script)).startsWith("ERROR The words of this edit have been changed");
        assertThat(shop.undo(review)).startsWith("ERROR").contains("has been answered", "has been decided");
        int ofBob = shop.backend.history(Shop.ID).join().periods().getFirst().sequenceNumber();
        assertThat(shop.undo("stored as edit " + ofBob)).endsWith("is not one of your edits.");
        assertThat(shop.content()).isEqualTo(before);
    }

    @Test
    void aChangeOfWhatHasChangedIsRefused() {
        Map<String, Consumer<Shop.Parts>> rivals = Map.of(
                set("/order/items/1/amount", "3"), parts -> items(parts).get(1).set("amount", 7),
                op("remove", "/order/items/1"), parts -> items(parts).get(1).set("amount", 7),
                op("remove", "/order/items/0"), parts -> parts.objects().find(
                        items(parts).get(0).value().note(), parts.terms().type()).orElseThrow().insertText(1, "Sky "),
                set("/order/items/2/price", "'2'"), parts -> items(parts).remove(2),
                replace("/order/items/0/note", "Blue", "Red"), parts -> items(parts).remove(0),
                set("/limits/rope/most", "1"), parts -> parts.limits().set("rope", new Shop.Limit(50, "ft")),
                set("/window/opens", "9"), parts -> parts.window().root().set("opens", 7),
                FRIDAY, rewrite("Monday", "Sunday"),
                replace("/terms", "gate", "pier"), rewrite("gate", "gateway"),
                replace("/script", "north", "west"), parts -> parts.script().removeText(16, 21));
        rivals.forEach((change, rival) -> {
            try (Shop fresh = new Shop()) {
                int version = fresh.version();
                fresh.bob(rival);
                String before = fresh.content();
                assertThat(fresh.change(version, change)).as(change).startsWith("ERROR changes[0]: ")
                        .endsWith("Read it again.");
                assertThat(fresh.content()).isEqualTo(before);
            }
        });
    }

    @Test
    void changesOfOtherFieldsAndRowsAreNoConflict() {
        int version = shop.version();
        shop.bob(parts -> {
            items(parts).get(1).set("article", "Torch");
            items(parts).get(2).set("amount", 8);
            items(parts).remove(0);
            parts.limits().set("oil", new Shop.Limit(1, "l"));
        });
        assertThat(shop.change(version, set("/order/items/1/amount", "3"), set("/limits/rope/most", "1"),
                add("/order/items", "{'article':'Net','amount':1,'price':'1'}"))).startsWith("stored");
        assertThat(shop.content()).contains("/order/items/0 {'amount':3,'article':'Torch'");
    }

    @Test
    void retriesDoubleNothingEvenIfTheyOverlap() {
        int version = shop.version();
        List<CompletableFuture<String>> calls = Stream.generate(() -> CompletableFuture.supplyAsync(
                () -> shop.change(version, add("/order/tags", "'again'")), Thread::startVirtualThread)).limit(4)
                .toList();

        assertThat(calls.stream().map(CompletableFuture::join).filter(result -> !result.contains("already changed")))
                .singleElement().asString().startsWith("stored");
        assertThat(shop.content()).containsOnlyOnce("again");
    }

    @Test
    void theSuggestionsOfItsUserStayAndItsOwnCanBeRevised() {
        int version = shop.version();
        shop.bob(parts -> RichTexts.setMarkdown(Suggestions.by(new Author("ada", "Ada"), parts.terms()),
                RichTexts.toMarkdown(parts.terms().collaborative()).replace("Monday", "Tuesday")));

        assertThat(shop.change(version, FRIDAY)).contains("Your user has a pending suggestion");
        assertThat(shop.change(FRIDAY)).contains("Your user has a pending suggestion");
        shop.change(replace("/terms", "north", "south"));
        assertThat(shop.change(replace("/terms", "north", "west"))).contains("in place of your earlier suggestion");
        assertThat(shop.read(",'find':'pending'").lines().skip(1)).containsExactly("/terms:",
                "| Delivery is on Monday at the north gate.",
                "pending, by Ada: 'Monday' -> 'Tuesday'", "pending, by Assistant for Ada: 'north' -> 'west'");
    }

    @Test
    void withoutMayEditValuesAreProposed() {
        shop.tools = Shop.PROPOSING;
        String before = shop.content();

        assertThat(shop.change("{'op':'set','path':'/order/items/1/amount','value':3,'body':'One breaks.'}",
                set("/order/due", "'2030-05-01'"), set("/window/opens", "9"), set("/limits/rope/most", "60"),
                op("clear", "/title"))).startsWith("stored");

        assertThat(shop.content()).contains(
                "on /order/items/1/amount, proposing 1 -> 3: Assistant for Ada: 'One breaks.'",
                "proposing {'most':50,'unit':'m'} -> {'most':60,'unit':'m'}", "on /title, proposing 'Spring' -> null");
        assertThat(shop.content().replaceAll("thread .*\n", "")).isEqualTo(before);
        shop.bob(parts -> {
            assertThat(parts.comments().threads()).extracting(CommentThread::target).containsExactlyInAnyOrder(
                    Target.of("order", items(parts).get(1).value().id(), "amount"), Target.of("order", "", "due"),
                    Target.of("window", "", "opens"), Target.of("limits", "", "rope"), Target.of("title", "", ""));
            assertThat(
                    parts.comments().proposal(parts.comments().threads(Target.of("order", "", "due")).getFirst().id()))
                    .contains(new Comments.Proposal(JsonNull.NULL, JsonValue.of("2030-05-01")));
        });
        for (String change : List.of(set("/order/status", "'SENT'"), set("/order/tags/0", "'x'"),
                set("/order/payments/0/amount", "1"), op("remove", "/order/items/0"),
                replace("/script", "north", "x"))) {
            assertThat(shop.change(change)).as(change).startsWith("ERROR changes[0]: ");
        }
    }

    @Test
    void errorsNameTheChangeAndWhatIsPossibleAndStoreNothing() {
        String before = shop.content();
        String[][] errors = {{set("/order/status", "'SENT'"), "APPROVED"},
            {set("/order/due", "'1.5.2030'"), "1.5.2030"},
            {set("/order/items/0/amount", "1.5"), "1.5"}, {set("/order/items/0/price", "4.2"), "/order/items/0/price"},
            {set("/order/items/9/amount", "1"), "the list has 3 rows"}, {set("/order/colour", "1"), "status"},
            {set("/order/items/0/id", "'x'"), "never changes"}, {op("clear", "/order/status"), "must have a value"},
            {set("/comments/x", "1"), "The parts are"}, {set("/terms", "'x'"), "Use replace"},
            {set("/order/items/0", "{}"), "has fields or rows"}, {set("/order/due", "null"), "use clear"},
            {set("/order/items/1/note", "{'type':'__fluid_handle__','url':'/x'}"), "handles"},
            {set("/limits/rope/most", "'many'"), "most"}, {set("/limits", "{}"), "Set its entries"},
            {add("/order/items", "{'article':'Net'}"), "amount"}, {add("/order/payments", "{'amount':1}"), "Voucher"},
            {add("/order/items", "{'id':'x'}"), "Leave out"}, {add("/order/status", "1"), "neither a list"},
            {move("/order/items/0", "/order/tags"), "Item"}, {op("remove", "/order/due"), "use clear"},
            {replace("/terms", "is", "was"), "several times"},
            {replace("/terms", "x".repeat(50_000), ""), "does not have"},
            {replace("/terms", "", "x"), "has words"}, {replace("/terms", "gate", "gate"), "changes nothing"},
            {replace("/terms", "on Monday", "on Sunday"), "Join both"}, {replace("/title", "S", "x"), "Use set"},
            {"{'op':'reply','thread':'none','body':'x'}", "no thread"}, {op("burn", "/order"), "The ops are"},
            {"7", "\"op\" must be a string"}};
        for (String[] error : errors) {
            assertThat(shop.change(FRIDAY, error[0])).as(error[0]).startsWith("ERROR changes[1]: ").contains(error[1])
                    .hasSizeLessThan(500);
        }
        assertThat(shop.change(set("/window/opens", "14"))).startsWith("ERROR").contains("must open before it closes");
        assertThat(shop.change(op("remove", "/order/items/1"), set("/order/items/1/amount", "2"))).contains("is gone");
        assertThat(shop.change(9999, FRIDAY)).startsWith("ERROR").contains("9999");
        assertThat(shop.change()).contains("Send 1 to 100 changes");
        assertThat(shop.call(1, "{'id':")).startsWith("ERROR");
        assertThat(shop.call(1, "{'id':'order-1'}")).startsWith("ERROR").contains("version");
        assertThat(shop.content()).isEqualTo(before);
    }
}
