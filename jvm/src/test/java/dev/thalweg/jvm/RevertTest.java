package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Office.Page;
import dev.thalweg.jvm.RevertPreview.LaterChange;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ada takes back changes after which Bob has worked. */
class RevertTest {
    private final Office office = new Office();

    @AfterEach
    void close() {
        office.close();
    }

    private static JsonValue json(String text) {
        try {
            return JsonValue.parse(text.replace('\'', '"'));
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static List<String> describe(List<LaterChange> changes) {
        return changes.stream().map(each -> each.user().name() + " " + each.change().path()
                + (each.change().after() == null ? "" : " " + each.change().after().toJson())).toList();
    }

    private static void assertFails(CompletableFuture<?> request, int code, String message) {
        assertThatThrownBy(request::join).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).isEqualTo(code)).hasMessageContaining(message);
    }

    private StoredEdit type(String user, int position, String text) {
        return office.edit(user, page -> page.notes().insertText(position, text));
    }

    private StoredEdit setCity(String user, String city) {
        return office.edit(user, page -> page.form().set("city", TreeContent.of(city)));
    }

    private String city() {
        return office.read(page -> Office.string(page.form().get("city")));
    }

    private List<String> open() {
        return office.read(page -> Office.names(page.open()));
    }

    private void addRows(String... names) {
        for (String name : names) {
            office.edit("Bob", page -> page.addRow(page.open().size(), name));
        }
    }

    @Test
    void aPassageGoesAndTheWordsThatItHasReplacedReturn() {
        type("Bob", 0, "Call in May.");
        List<StoredEdit> passage = new ArrayList<>();
        passage.add(office.edit("Ada", page -> page.notes().removeText(10, 11)));
        passage.add(office.edit("Ada", page -> page.notes().removeText(8, 10)));
        passage.add(type("Ada", 8, "Junx"));
        type("Bob", 0, "Urgent. ");
        passage.add(office.edit("Ada", page -> page.notes().removeText(19, 20)));
        passage.add(type("Ada", 19, "e"));
        type("Bob", 21, " Thanks.");
        assertThat(office.notes()).isEqualTo("Urgent. Call in June. Thanks.");

        assertThat(office.revert("Ada", passage).omitted()).isEmpty();
        assertThat(office.notes()).isEqualTo("Urgent. Call in May. Thanks.");
        assertThat(office.revert("Ada", passage).changes()).isEmpty();
    }

    @Test
    void oneChangeOfAnEditGoesAlone() {
        StoredEdit both = office.edit("Ada", page -> {
            page.notes().insertText(0, "one");
            page.notes().insertText(0, "two ");
            page.form().set("city", TreeContent.of("Wells"));
        });
        office.revert(both.only(both.changes().get(1)));
        assertThat(office.notes() + " " + city()).isEqualTo("one Wells");
    }

    @Test
    void whatIsBackDoesNotReturnTwiceAndAnInsertionGoesAsACopy() {
        StoredEdit typed = type("Ada", 0, "one two three");
        StoredEdit undone = office.edit("Bob", page -> page.notes().removeText(0, 4));
        office.undo("Bob");
        StoredEdit retyped = office.edit("Bob", page -> page.notes().removeText(8, 13));
        type("Bob", 8, "three");
        assertThat(office.revert(undone, retyped).changes()).isEmpty();
        office.revert(typed);
        assertThat(office.notes()).isEqualTo("three");
    }

    private static void block(Page page, int position, String before, String after) {
        page.notes().insertText(position, before + after);
        page.notes().insertText(position + before.length(), "\ufffc", JsonObject.of("$block", JsonValue.of("heading")));
    }

    @Test
    void aNewBlockStaysAroundTheLaterWordsInIt() {
        office.edit("Bob", page -> block(page, 0, "", "old\n"));
        StoredEdit split = office.edit("Ada", page -> {
            block(page, 4, "\n", "one");
            block(page, 9, "\n", "two");
        });
        type("Bob", 14, "later");
        office.revert(split);
        assertThat(office.notes()).isEqualTo("\ufffcold\n\ufffclater\n");

        StoredEdit whole = office.edit("Ada", page -> {
            block(page, 0, "", "one\n");
            block(page, 5, "", "two\n");
        });
        type("Bob", 1, "first");
        office.revert(whole);
        assertThat(office.notes()).isEqualTo("\ufffcfirst\n\ufffcold\n\ufffclater\n");
    }

    @Test
    void theAnchorsOfACommentReturnWithTheirWords() {
        type("Ada", 0, "one two three");
        office.edit("Bob", page -> page.notes().getIntervalCollection("marks").add(4, 6, JsonObject.EMPTY));
        StoredEdit deletion = office.edit("Ada", page -> page.notes().removeText(3, 8));
        type("Bob", 0, "zero ");
        office.revert(deletion);
        SequenceInterval anchor = office
                .read(page -> page.notes().getIntervalCollection("marks").intervals().getFirst());
        assertThat(office.notes().substring(anchor.start(), anchor.end() + 1)).isEqualTo("two");
    }

    @Test
    void aFormatIsRevertedWhereNoLaterChangeHasSetIt() {
        type("Bob", 0, "abc");
        StoredEdit red = office.edit("Ada",
                page -> page.notes().annotateRange(0, 3, (JsonObject) json("{'color':'red'}")));
        office.edit("Bob", page -> page.notes().annotateRange(1, 2, (JsonObject) json("{'color':'blue'}")));
        office.edit("Bob", page -> page.notes().annotateRange(2, 3, (JsonObject) json("{'bold':true}")));
        RevertPreview preview = office.revert(red);
        assertThat(preview.omitted()).containsExactly("notes: a format, which Bob has changed since");
        assertThat(office.<List<String>>read(page -> page.notes().getSegments(0, 3).stream()
                .map(segment -> segment.properties().toJson()).toList()))
                .containsExactly("{}", "{\"color\":\"blue\"}", "{\"bold\":true}");
    }

    @Test
    void aFieldStaysUntilItsLaterChangeIsTakenBack() {
        StoredEdit wells = setCity("Ada", "Wells");
        StoredEdit york = setCity("Bob", "York");
        assertThat(describe(office.revert(wells).kept())).containsExactly("Bob [city]");
        assertThat(city()).isEqualTo("York");
        office.revert(york);
        assertThat(office.revert(wells).kept()).isEmpty();
        assertThat(city()).isEqualTo("Bath");

        StoredEdit leeds = setCity("Ada", "Leeds");
        setCity("Bob", "York");
        setCity("Cy", "Leeds");
        assertThat(office.revert(leeds).omitted()).containsExactly("form: the field city, which Cy has changed since");
    }

    @Test
    void whatALinkHasDerivedIsNoLaterChange() {
        StoredEdit both = office.edit("Ada", page -> {
            page.form().set("city", TreeContent.of("wells"));
            page.addRow(0, "a");
        });
        office.edit("Link", page -> {
            ChannelDriver.mark(page.tree(), JsonObject.of(Marks.DERIVED, JsonValue.of("Ada")));
            page.form().set("city", TreeContent.of("Wells"));
            ChannelDriver.mark(page.tree(), JsonObject.EMPTY);
            page.open().get(0).set("name", TreeContent.of("By a job"));
        });
        assertThat(describe(office.revert(both).discarded())).containsExactly("Link [open, 0, name] \"By a job\"");
        assertThat(city()).isEqualTo("Bath");
    }

    @Test
    void onlyItsOwnTicksAreAffected() {
        StoredEdit first = office.edit("Ada", page -> page.tick("Charity"));
        office.edit("Bob", page -> page.tick("Direct debit"));
        office.revert(first);
        assertThat(office.read(Page::ticks)).containsExactly("Direct debit");

        StoredEdit untick = office.edit("Ada", page -> page.form().get("ticks").remove(0, 1));
        office.edit("Bob", page -> page.tick("Trade"));
        office.revert(untick);
        assertThat(office.revert(untick).changes()).isEmpty();
        assertThat(office.read(Page::ticks)).containsExactly("Direct debit", "Trade");
    }

    @Test
    void aReturnedTickIsNotDoubledByAnUndo() {
        office.edit("Ada", page -> page.tick("Charity"));
        office.revert(office.edit("Bob", page -> page.form().get("ticks").remove(0, 1)));
        var _ = office.document("Bob").undo();
        assertThat(office.read(Page::ticks)).containsExactly("Charity");
    }

    @Test
    void aCreatedObjectStaysForTheLaterWorkInIt() {
        TreeContent address = new TreeContent.Fields("address",
                Map.of("street", TreeContent.of("High St"), "zip", TreeContent.of("")));
        office.revert(office.edit("Ada", page -> page.form().set("address", address)));
        assertThat(office.<Boolean>read(page -> page.form().get("address") == null)).isTrue();

        StoredEdit street = office.edit("Ada", page -> page.form().set("address", address));
        office.edit("Bob", page -> page.form().get("address").set("zip", TreeContent.of("BA1")));
        office.revert(street);
        assertThat(office.<JsonValue>read(page -> page.form().value("address")))
                .isEqualTo(json("{'street':'','zip':'BA1'}"));
    }

    @Test
    void aValueOfAMapKeepsItsLaterMembersAndElements() {
        office.edit("Bob", page -> page.map().set("key", json("{'a':1,'b':1,'list':['x','y']}")));
        StoredEdit edit = office.edit("Ada", page -> page.map().set("key", json("{'a':2,'b':2,'list':['y','z']}")));
        office.edit("Bob", page -> page.map().set("key", json("{'a':2,'b':3,'list':['y','z','w']}")));
        assertThat(describe(office.revert(edit).kept())).containsExactly("Bob [key, b]");
        assertThat(office.<JsonValue>read(page -> page.map().get("key")))
                .isEqualTo(json("{'a':1,'b':3,'list':['x','y','w']}"));
    }

    @Test
    void rowsReturnToTheirPlacesUnlessALaterChangeHasMovedThem() {
        addRows("a", "b", "c", "d");
        office.edit("Bob", page -> page.textOf(page.open().get(1)).insertText(0, "Text of b"));
        StoredEdit removal = office.edit("Ada", page -> page.open().remove(1, 3));
        StoredEdit move = office.edit("Ada", page -> page.done().move(0, page.open(), 1, 2));
        office.edit("Bob", page -> page.addRow(0, "first"));
        office.revert(removal);
        assertThat(office.revert(removal).changes()).isEmpty();
        office.revert(move.only(move.changes().getLast()));
        assertThat(open()).containsExactlyInAnyOrder("first", "a", "b", "c", "d").containsSubsequence("a", "b", "c");
        assertThat(office.<String>read(page -> page.textOf(page.open().get(open(page, "b"))).getText()))
                .isEqualTo("Text of b");

        StoredEdit overtaken = office.edit("Ada", page -> page.open().move(0, page.open(), 4, 5));
        office.edit("Bob", page -> page.done().move(0, page.open(), 0, 1));
        RevertPreview preview = office.revert(overtaken);
        assertThat(preview.changes()).isEmpty();
        assertThat(describe(preview.kept())).containsExactly("Bob [done, 0]");
    }

    private static int open(Page page, String name) {
        return Office.names(page.open()).indexOf(name);
    }

    @Test
    void aRowWithLaterWorkGoesOnlyWithTheDigestOfAPreviewThatNamesIt() {
        RevertRequest request = office.request("Ada", List.of(office.edit("Ada", page -> page.addRow(0, "a"))));
        RevertPreview harmless = request.preview().join();
        office.edit("Bob", page -> page.textOf(page.open().get(0)).insertText(0, "Bob's"));
        assertFails(request.send(), 409, "would discard later work");
        assertFails(request.confirm(harmless), 409, "changed since the preview");

        RevertPreview outdated = request.preview().join();
        office.edit("Bob", page -> page.textOf(page.open().get(0)).insertText(5, " text"));
        assertFails(request.confirm(outdated), 409, "changed since the preview");

        office.edit("Cy", page -> page.open().get(0).set("name", TreeContent.of("Cy's")));
        RevertPreview preview = request.preview().join();
        assertThat(describe(preview.discarded())).containsExactly("Cy [open, 0, name] \"Cy's\"",
                "Bob [open, 0, text] {\"text\":\"Bob's text\"}");
        office.edit("Bob", page -> page.addRow(0, "other"));
        request.confirm(preview).join();
        assertThat(open()).containsExactly("other");
    }

    @Test
    void typingElsewhereDoesNotOutdateAPreview() {
        RevertRequest request = office.request("Ada", List.of(type("Ada", 0, "Slip")));
        RevertPreview preview = request.preview().join();
        type("Bob", 0, "Before ");
        request.confirm(preview).join();
        assertThat(office.notes()).isEqualTo("Before ");
    }

    @Test
    void itIsOneUndoStepAndLaterEditsCanStillBeUndone() {
        type("Cy", 0, "Old");
        StoredEdit mistake = office.edit("Cy", page -> {
            page.notes().replaceText(0, 3, "Slip");
            page.addRow(0, "slip");
        });
        type("Bob", 0, "Later ");
        office.edit("Bob", page -> page.addRow(0, "later"));
        office.revert(mistake);
        assertThat(office.notes() + open()).isEqualTo("Later Old[later]");
        office.undo("Bob");
        office.undo("Bob");
        assertThat(office.notes() + open()).isEqualTo("Old[]");
        office.undo("Ada");
        assertThat(office.notes() + open()).isEqualTo("Slip[slip]");
    }

    @Test
    void aRevertCanBeUndoneAfterThatOfAnotherUser() {
        StoredEdit one = type("Cy", 0, "one ");
        StoredEdit two = type("Cy", 4, "two");
        var _ = office.document("Bob");
        office.revert("Bob", List.of(one));
        office.revert(two);
        office.undo("Bob");
        assertThat(office.notes()).isEqualTo("one ");
    }

    @Test
    void rightsAndRulesApplyAndAnInvalidRequestIsNamed() {
        StoredEdit edit = setCity("Ada", "Wells");
        StoredEdit typed = type("Ada", 0, "Text");
        ThalwegClient reader = office.service.client(JsonObject.of("id", JsonValue.of("reader")), List.of(Scopes.READ));
        assertFails(reader.revertRequest("customer", List.of(edit)).send(), 403, "");
        office.service.rule(EditRule.of(Page.TYPE, id -> true, each -> each.reject("Not now")));
        assertFails(office.request("Ada", List.of(edit)).send(), 403, "Not now");
        assertFails(office.request("Ada", List.of()).preview(), 400, "at least one change");
        assertFails(office.request("Ada", List.of(edit.only(typed.changes().getFirst()))).preview(), 400,
                "has no change of the kind 'insert'");
        assertThat(city()).isEqualTo("Wells");
    }
}
