package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.internal.SuggestionKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the service accepts from a token that may only suggest, and from decisions. The one in memory does the same. */
class SuggestionChecksTest {
    private static final List<String> REVIEWER = List.of(Scopes.READ, "part:suggest:body", "part:suggest:cards");
    private static final List<String> COMMENTING = List.of(Scopes.READ, "part:suggest:body", "part:write:comments");
    private static final JsonValue YES = JsonValue.of(true);
    private static final JsonValue NONE = JsonNull.NULL;
    private static final JsonObject OWN = tag("rita", "r1");
    private static final JsonObject OTHER = tag("otto", "o1");
    private static final String DIRECT = "changes the text directly";
    private static final String FOREIGN = "changes a suggestion of another user";
    private static final String NAME = "must have the author 'rita' and the name 'RITA'";
    private static final String MALFORMED = "malformed suggestion";
    private static final String OWN_FORMAT = "must be formatted directly";
    private static final String NO_TEXT = "something other than a text";

    record Lease(SharedString body, SharedString title, SharedMap cards, SharedMap comments, DocumentObjects objects) {
        static final DocumentType<Lease> TYPE = DocumentType.of(parts -> new Lease(
                parts.object("body", SharedString.TYPE), parts.object("title", SharedString.TYPE),
                parts.object("cards", SharedMap.TYPE), parts.object("comments", SharedMap.TYPE), parts.objects()))
                .undoAll();

        SharedString card() {
            return objects.find(Objects.requireNonNull(Handle.read(cards.get("first"))), SharedString.TYPE)
                    .orElseThrow();
        }

        void set(int position, String key, JsonValue value) {
            body.annotateRange(position, position + 1, JsonObject.of(key, value));
        }

        void format(int position, JsonObject tag, JsonValue before, JsonValue after) {
            body.annotateRange(position, position + 1,
                    JsonObject.of("color", after, "$format:color", tag.with("before", before).with("after", after)));
        }

        /* Otto has suggested to replace the character 2 by the character 3. */
        void decide(boolean accept) {
            int stays = accept ? 3 : 2;
            body.annotateRange(2, 4, JsonObject.of("$decided", SuggestionKeys.decided("o1", 2)));
            body.annotateRange(stays, stays + 1,
                    JsonObject.of("$decided", NONE, accept ? "$insertion" : "$deletion:otto", NONE));
            body.removeText(5 - stays, 6 - stays);
        }
    }

    private record Forbidden(String reason, Consumer<Lease> edit) {}

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
    @TempDir
    private Path folder;
    private EmbeddedService service;
    private InMemoryService memory;
    private ThalwegClient owner;
    private SharedDocument<Lease> editor;

    private static JsonObject tag(String author, String id) {
        return JsonObject.builder().put("id", id).put("author", author).put("name", name(author)).put("time", 5)
                .build();
    }

    private static String name(String user) {
        return user.toUpperCase(Locale.ROOT);
    }

    private static JsonObject inserted(JsonValue tag) {
        return JsonObject.of("$insertion", tag);
    }

    private static JsonValue color(String name) {
        return JsonValue.of(name);
    }

    /*
     * In "abcDefgH", Otto suggests to delete c, to insert D and to colour e. His colour of f was overwritten. Rita
     * suggests to insert H.
     */
    private void start(boolean inMemory) throws Exception {
        EditRule<Lease> rule = EditRule.of(Lease.TYPE, "ruled"::equals, edit -> {
            if (edit.changes().stream().anyMatch(change -> String.valueOf(change.after()).contains("rude"))) {
                edit.reject("Be polite");
            }
        });
        if (inMemory) {
            memory = ThalwegClient.inMemory().rule(rule);
            resources.add(memory);
        } else {
            service = Setting.MEMORY_EMBEDDED.builders(folder).get().rule(rule).start();
            resources.add(service);
        }
        owner = client("ed", Setting.MANAGER);
        editor = create("lease");
    }

    private SharedDocument<Lease> create(String id) {
        return get(owner.open(id, Lease.TYPE, lease -> {
            lease.body().insertText(0, "abcefg");
            lease.set(2, "$deletion:otto", OTHER);
            lease.body().insertText(3, "D", inserted(OTHER));
            lease.format(4, tag("otto", "o2"), NONE, color("red"));
            lease.format(5, tag("otto", "o3"), color("tan"), color("red"));
            lease.set(5, "color", color("tan"));
            lease.body().insertText(7, "H", inserted(OWN));
            SharedString card = lease.objects().create(SharedString.TYPE);
            card.insertText(0, "keys");
            lease.cards().set("first", lease.objects().handle(card).toJson());
        }));
    }

    private ThalwegClient client(String id, List<String> scopes) {
        JsonObject user = JsonObject.builder().put("id", id).put("name", name(id)).build();
        ThalwegClient client = memory != null ? memory.client(user, scopes)
                : ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                        Setting.ISSUER.provider(user, scopes));
        resources.add(client);
        return client;
    }

    private SharedDocument<Lease> open(ThalwegClient client, String id) {
        SharedDocument<Lease> lease = get(client.open(id, Lease.TYPE));
        Subscription unused = lease.onRejectedEdit(rejected::add);
        return lease;
    }

    private SharedDocument<Lease> open(String user, List<String> scopes) {
        return open(client(user, scopes), "lease");
    }

    /* Returns the reason for which the pending edit is rejected, or an empty text. */
    private String outcome(SharedDocument<Lease> lease) {
        boolean accepted = get(lease.synced().handle((done, failure) -> failure == null));
        until(() -> accepted || !rejected.isEmpty());
        return lease.read(now -> rejected.isEmpty() ? "" : rejected.getFirst().code() + ": "
                + rejected.removeFirst().reason());
    }

    private String outcome(SharedDocument<Lease> lease, Consumer<Lease> edit) {
        lease.edit(edit::accept);
        return outcome(lease);
    }

    private List<Segment> stored() {
        return get(owner.<Lease, List<Segment>>read("lease", Lease.TYPE,
                lease -> lease.body().getSegments(0, lease.body().getLength())));
    }

    private String storedText() {
        return get(owner.<Lease, String>read("lease", Lease.TYPE, lease -> lease.body().getText()));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReviewerMakesWithdrawsAndUndoesSuggestions(boolean inMemory) throws Exception {
        start(inMemory);
        SharedDocument<Lease> rita = open("rita", REVIEWER);
        assertThat(List.of(rita.isReadOnly(), rita.canEdit("body"), rita.canSuggest("body"), rita.canSuggest("title"),
                editor.canSuggest("title"))).containsExactly(false, false, true, false, true);
        List<Segment> original = stored();
        Handle picture = get(rita.uploadBlob(new byte[] {3}));
        List<Consumer<Lease>> edits = List.of(
                lease -> lease.body().insertText(8, "IJ", inserted(OWN.with("name", JsonValue.of("rita")))),
                lease -> lease.body().insertMarker(10, 0, inserted(OWN).with("$.src", picture.toJson())),
                lease -> lease.set(7, "bold", YES),
                lease -> lease.body().annotateRange(1, 5, JsonObject.of("$deletion:rita", OWN)),
                lease -> lease.format(0, OWN, NONE, color("red")),
                lease -> lease.format(0, OWN, NONE, color("blue")),
                lease -> lease.format(3, OWN, NONE, color("blue")),
                lease -> lease.card().insertText(0, "spare ", inserted(OWN)),
                lease -> lease.body().removeText(8, 9), lease -> {
                    lease.body().annotateRange(7, 9, JsonObject.of("$decided", SuggestionKeys.decided("r1", 2)));
                    lease.body().removeText(7, 9);
                });
        for (Consumer<Lease> edit : edits) {
            assertThat(outcome(rita, edit)).as("edit %d", edits.indexOf(edit)).isEmpty();
        }
        assertThat(storedText()).isEqualTo("abcDefg");
        while (rita.undo()) {
            assertThat(outcome(rita)).isEmpty();
        }
        assertThat(stored()).isEqualTo(original);
        while (rita.redo()) {
            assertThat(outcome(rita)).isEmpty();
        }
        assertThat(outcome(rita, lease -> lease.format(5, OWN, color("tan"), NONE))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReviewerChangesNothingElse(boolean inMemory) throws Exception {
        start(inMemory);
        SharedDocument<Lease> rita = open("rita", REVIEWER);
        List<Segment> original = stored();
        rita.edit(lease -> List.of(WriteOption.values()).forEach(lease.body()::enable));
        List<Forbidden> cases = List.of(new Forbidden(DIRECT, lease -> lease.body().insertText(0, "x")),
                new Forbidden(DIRECT, lease -> lease.body().insertMarker(0, 1, JsonObject.EMPTY)),
                new Forbidden(DIRECT, lease -> lease.card().removeText(0, 1)),
                new Forbidden(DIRECT, lease -> lease.body().removeText(6, 8)),
                new Forbidden(DIRECT, lease -> lease.set(0, "bold", YES)),
                new Forbidden(DIRECT, lease -> lease.set(3, "bold", YES)),
                new Forbidden(DIRECT, lease -> lease.set(0, "$insertion", OWN)),
                new Forbidden(DIRECT, lease -> lease.set(7, "$insertion", NONE)),
                new Forbidden(DIRECT, lease -> lease.format(0, OWN, color("red"), color("blue"))),
                new Forbidden(DIRECT, lease -> lease.body().annotateAdjustRange(0, 1,
                        JsonObject.of("size", JsonObject.of("delta", JsonValue.of(1))))),
                new Forbidden(FOREIGN, lease -> lease.body().removeText(3, 4)),
                new Forbidden(FOREIGN, lease -> lease.set(3, "$insertion", OWN)),
                new Forbidden(FOREIGN, lease -> lease.set(2, "$deletion:otto", NONE)),
                new Forbidden(FOREIGN, lease -> lease.set(0, "$deletion:otto", OTHER)),
                new Forbidden(FOREIGN, lease -> lease.format(4, OWN, NONE, color("blue"))),
                new Forbidden(FOREIGN, lease -> lease.set(4, "color", NONE)),
                new Forbidden(FOREIGN, lease -> lease.set(5, "color", color("red"))),
                new Forbidden(FOREIGN, lease -> lease.decide(false)),
                new Forbidden(NAME, lease -> lease.body().insertText(0, "x", inserted(tag("otto", "new")))),
                new Forbidden(NAME, lease -> lease.set(7, "$insertion", OWN.with("name", JsonValue.of("OTTO")))),
                new Forbidden(NAME, lease -> lease.body().insertText(0, "x",
                        inserted(OWN).with("$deletion:otto", OTHER))),
                new Forbidden("id of another", lease -> lease.card().insertText(0, "x", inserted(tag("rita", "o1")))),
                new Forbidden("the id of a suggestion has 257 characters, the limit is 256",
                        lease -> lease.set(0, "$deletion:rita", tag("rita", "x".repeat(257)))),
                new Forbidden("the further data of a suggestion has 1007 characters, the limit is 1000", lease -> lease
                        .body().insertText(0, "x", inserted(OWN.with("after", JsonValue.of("x".repeat(1000)))))),
                new Forbidden(MALFORMED, lease -> lease.body().insertText(0, "x", inserted(YES))),
                new Forbidden(MALFORMED, lease -> lease.set(0, "$deletion:rita", OTHER)),
                new Forbidden(MALFORMED, lease -> lease.set(0, "$deletion:rita", OWN.with("time", JsonValue.of(1e30)))),
                new Forbidden(MALFORMED, lease -> lease.set(7, "$format:$insertion", OWN.with("after", OWN))),
                new Forbidden(MALFORMED, lease -> lease.set(0, "$format:bold", OWN.with("after", YES))),
                new Forbidden(OWN_FORMAT, lease -> lease.format(7, OWN, NONE, color("red"))),
                new Forbidden(OWN_FORMAT, lease -> lease.body().insertText(0, "x",
                        inserted(OWN).with("color", color("red")).with("$format:color",
                                OWN.with("before", color("tan")).with("after", color("red"))))),
                new Forbidden("leaves the attribute",
                        lease -> lease.set(7, "$decided", SuggestionKeys.decided("r1", 1))),
                new Forbidden("markerId", lease -> lease.body().insertMarker(0, 1,
                        inserted(OWN).with("markerId", JsonValue.of("m")))),
                new Forbidden("obliteration", lease -> lease.body().obliterateRange(7, 8)),
                new Forbidden(NO_TEXT, lease -> lease.cards().delete("first")),
                new Forbidden(NO_TEXT, lease -> lease.body().getIntervalCollection("x").add(0, 1, JsonObject.EMPTY)),
                new Forbidden(NO_TEXT, lease -> lease.set(7, "note", lease.objects().handle(lease.card()).toJson())),
                new Forbidden("cannot create", lease -> lease.set(7, "note",
                        lease.objects().handle(lease.objects().create(SharedString.TYPE)).toJson())));
        for (Forbidden each : cases) {
            assertThat(outcome(rita, each.edit())).as("case %d", cases.indexOf(each))
                    .startsWith("suggestion-required: ").contains(each.reason());
        }
        assertThat(outcome(rita, lease -> lease.title().insertText(0, "x", inserted(OWN))))
                .endsWith("You may not edit the part 'title'");
        assertThat(outcome(rita, lease -> {
            lease.set(0, "$deletion:rita", OWN);
            lease.body().getIntervalCollection("part:comments").add(0, 1, JsonObject.EMPTY);
        })).endsWith("You may not edit the part 'comments'");
        assertThat(stored()).isEqualTo(original);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rulesCommentsDraftsAndRestoresApply(boolean inMemory) throws Exception {
        start(inMemory);
        ThalwegClient client = client("rita", COMMENTING);
        create("ruled").close();
        assertThat(outcome(open(client, "ruled"), lease -> lease.body().insertText(0, "rude", inserted(OWN))))
                .endsWith("Be polite");

        SharedDocument<Lease> rita = open(client, "lease");
        assertThat(outcome(rita, lease -> {
            lease.set(0, "$deletion:rita", OWN);
            lease.comments().set("why", lease.objects().handle(lease.objects().create(SharedMap.TYPE)).toJson());
            lease.body().getIntervalCollection("part:comments").add(0, 1, JsonObject.EMPTY);
        })).isEmpty();
        assertThat(outcome(rita, lease -> lease.set(7, "note",
                lease.objects().handle(lease.objects().create(SharedString.TYPE)).toJson()))).contains(NO_TEXT);
        assertThat(outcome(rita, lease -> lease.comments().set("mine", lease.objects().handle(lease.body()).toJson())))
                .contains(NO_TEXT);

        Draft<Lease> draft = get(client.draft("lease", Lease.TYPE));
        assertThat(List.of(draft.canSuggest("body"), draft.canEdit("body"))).containsExactly(true, false);
        draft.edit(lease -> lease.body().insertText(8, "I", inserted(OWN)));
        get(draft.merge());
        Draft<Lease> direct = get(client.draft("lease", Lease.TYPE));
        direct.edit(lease -> lease.body().insertText(9, "J", inserted(OWN)));
        direct.edit(lease -> lease.body().removeText(0, 1));
        assertThatThrownBy(() -> get(direct.merge())).hasMessageContaining(DIRECT);

        int point = rita.sequenceNumber();
        assertThat(outcome(editor, lease -> lease.body().removeText(1, 2))).isEmpty();
        assertThatThrownBy(() -> get(client.restore("lease", point))).hasMessageContaining(DIRECT);
        assertThat(storedText()).isEqualTo("acDefgHI");
    }

    @Test
    void aLockLeavesSuggestionsOnlyInExemptParts() throws Exception {
        start(false);
        SharedDocument<Lease> rita = open("rita", REVIEWER);
        get(owner.lockExcept("lease", List.of("cards")));
        until(() -> rita.isLocked() && rita.canSuggest("cards"));
        assertThat(List.of(rita.canSuggest("body"), rita.canEdit("cards"))).containsExactly(false, false);
        assertThat(outcome(rita, lease -> lease.card().insertText(0, "x", inserted(OWN)))).isEmpty();
        assertThat(outcome(rita, lease -> lease.card().insertText(0, "x"))).contains(DIRECT);
        assertThat(outcome(rita, lease -> lease.set(0, "$deletion:rita", OWN))).endsWith("The part 'body' is locked");
        get(owner.lock("lease"));
        until(() -> rita.isReadOnly() && !rita.canSuggest("cards"));
    }

    @Test
    void offlineSuggestionsSurviveARejectedOneThatIsReturned() throws Exception {
        start(false);
        Path store = folder.resolve("store");
        try (ThalwegClient client = client("rita", REVIEWER)) {
            SharedDocument<Lease> rita = get(client.open("lease", Lease.TYPE, store));
            rita.disconnect();
            rita.edit(lease -> lease.body().insertText(1, "X", inserted(tag("rita", "r2"))));
            rita.edit(lease -> lease.set(8, "bold", YES));
            rita.edit(lease -> lease.body().annotateRange(0, 3, JsonObject.of("$deletion:rita", OWN)));
            get(rita.stored());
        }
        assertThat(outcome(editor, lease -> {
            lease.set(7, "$insertion", NONE);
            lease.body().removeText(0, 1);
        })).isEmpty();
        List<String> returned = new CopyOnWriteArrayList<>();
        SharedDocument<Lease> rita = get(client("rita", REVIEWER).open("lease", Lease.TYPE, store));
        rita.onReturnedWork(work -> returned.add(work.reason()));
        until(() -> !returned.isEmpty() && !rita.isDirty());
        assertThat(returned).singleElement().asString().contains(DIRECT);
        assertThat(storedText()).isEqualTo("XbcDefgH");
        assertThat(stored().getLast().properties()).isEqualTo(JsonObject.EMPTY);
    }

    /* The editor's undo would bring the text back with the reviewer's attributes, or not at all. */
    @Test
    void aReviewerCannotChangeTextThatIsRemovedConcurrently() throws Exception {
        start(true);
        ThalwegClient client = client("rita", REVIEWER);
        SharedDocument<Lease> rita = open(client, "lease");
        List<Segment> original = stored();
        for (Consumer<Lease> edit : List.<Consumer<Lease>>of(lease -> lease.set(0, "link", JsonValue.of("/evil")),
                lease -> lease.body().removeText(0, 1))) {
            assertThat(race(client, rita, lease -> lease.body().removeText(0, 1), edit)).contains(DIRECT);
            assertThat(editor.undo()).isTrue();
            get(editor.synced());
            assertThat(stored()).isEqualTo(original);
        }
        assertThat(race(client, rita, lease -> lease.body().removeText(0, 1),
                lease -> lease.set(0, "$deletion:rita", OWN))).isEmpty();
    }

    /* The edit of the editor is sequenced first. Returns the outcome of the other one. */
    private String race(ThalwegClient client, SharedDocument<Lease> late, Consumer<Lease> first,
            Consumer<Lease> second) {
        get(memory.settled());
        memory.pause(client);
        late.edit(second::accept);
        assertThat(outcome(editor, first)).isEmpty();
        memory.resume(client);
        get(memory.settled());
        return outcome(late);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstOfTwoOppositeDecisionsCounts(boolean inMemory) throws Exception {
        start(inMemory);
        SharedDocument<Lease> eve = open("eve", Scopes.ALL);
        List<Segment> original = stored();
        for (boolean accept : List.of(true, false)) {
            until(() -> eve.read(lease -> lease.body().getSegments(0, lease.body().getLength())).equals(original));
            eve.disconnect();
            eve.edit(lease -> lease.decide(!accept));
            assertThat(outcome(editor, lease -> lease.decide(accept))).isEmpty();
            eve.connect();
            assertThat(outcome(eve))
                    .isEqualTo("suggestion-decided: The suggestion was decided or changed in the meantime");
            assertThat(storedText()).isEqualTo(accept ? "abDefgH" : "abcefgH");
            assertThat(editor.undo()).isTrue();
            assertThat(outcome(editor)).isEmpty();
            assertThat(stored()).isEqualTo(original);
        }
        assertThat(editor.redo()).isTrue();
        assertThat(outcome(editor)).isEmpty();
        assertThat(storedText()).isEqualTo("abcefgH");
    }

    /* The editor has seen only the deletion of a replacement. */
    @Test
    void aDecisionOnRemovedTextIsRejected() throws Exception {
        start(true);
        ThalwegClient client = client("eve", Scopes.ALL);
        assertThat(race(client, open(client, "lease"), lease -> {
            lease.set(2, "$decided", SuggestionKeys.decided("o1", 1));
            lease.body().removeText(2, 3);
        }, lease -> lease.decide(false))).startsWith("suggestion-decided");
        assertThat(storedText()).isEqualTo("abDefgH");
    }

    @Test
    void aConcurrentDecisionWithoutAChecksumIsAccepted() throws Exception {
        start(true);
        ThalwegClient client = client("eve", Scopes.ALL);
        assertThat(race(client, open(client, "lease"), lease -> lease.set(3, "bold", YES),
                lease -> lease.decide(true))).isEmpty();
        assertThat(storedText()).isEqualTo("abDefgH");
    }

    @Test
    void anOfflineDecisionOnRemovedTextIsRejected() throws Exception {
        start(true);
        SharedDocument<Lease> eve = open("eve", Scopes.ALL);
        eve.disconnect();
        eve.edit(lease -> lease.decide(false));
        assertThat(outcome(editor, lease -> {
            lease.set(2, "$decided", SuggestionKeys.decided("o1", 1));
            lease.body().removeText(2, 3);
        })).isEmpty();
        eve.connect();
        assertThat(outcome(eve)).startsWith("suggestion-decided");
        assertThat(storedText()).isEqualTo("abDefgH");
    }

    @Test
    void noRandomEditOfAReviewerChangesTheBaseOrTheSuggestionsOfOthers() throws Exception {
        start(true);
        SharedDocument<Lease> rita = open("rita", REVIEWER);
        List<String> expected = rita.read(SuggestionChecksTest::protectedContent);
        Random random = new Random(72);
        int accepted = 0;
        for (int i = 0; i < 200; i++) {
            JsonObject attributes = randomAttributes(random);
            rita.edit(lease -> {
                int at = random.nextInt(lease.body().getLength());
                switch (random.nextInt(4)) {
                    case 0 -> lease.body().insertText(at, "x", attributes);
                    case 1 -> lease.body().removeText(at, at + 1);
                    default -> lease.body().annotateRange(at, at + 1, attributes);
                }
            });
            get(memory.settled());
            accepted += outcome(rita).isEmpty() ? 1 : 0;
            assertThat(editor.read(SuggestionChecksTest::protectedContent)).as("edit %d", i).isEqualTo(expected);
        }
        assertThat(accepted).isBetween(20, 180);
    }

    private static JsonObject randomAttributes(Random random) {
        List<JsonValue> colors = List.of(NONE, color("red"), color("tan"));
        JsonObject attributes = JsonObject.EMPTY;
        for (int i = random.nextInt(2); i < 2; i++) {
            JsonObject tag = List.of(OWN, OWN, OWN, OTHER, tag("rita", "o2")).get(random.nextInt(5));
            JsonValue value = random.nextInt(4) == 0 ? NONE : tag;
            JsonValue after = colors.get(random.nextInt(3));
            attributes = switch (random.nextInt(6)) {
                case 0, 1 -> attributes.with("$insertion", value);
                case 2 -> attributes.with(random.nextBoolean() ? "$deletion:rita" : "$deletion:otto", value);
                case 3 -> attributes.with("color", after);
                default -> attributes.with("color", after).with("$format:color", value == NONE ? NONE
                        : tag.with("before", colors.get(random.nextInt(3))).with("after", after));
            };
        }
        return attributes;
    }

    /* Returns each character that is not Rita's with its base, and with the pending tags that name Otto or his ids. */
    private static List<String> protectedContent(Lease lease) {
        List<String> content = new ArrayList<>();
        for (int i = 0; i < lease.body().getLength(); i++) {
            JsonObject attributes = lease.body().getPropertiesAtPosition(i);
            List<JsonObject> tags = new ArrayList<>();
            for (String key : List.of("$insertion", "$deletion:otto", "$deletion:rita", "$format:color")) {
                JsonObject tag = SuggestionKeys.pendingTag(attributes, key);
                if (tag != null && !SuggestionKeys.id(tag).equals("r1")) {
                    tags.add(tag);
                }
            }
            if (!tags.isEmpty() || !SuggestionKeys.isInserted(attributes)) {
                content.add(lease.body().getText(i, i + 1) + SuggestionKeys.baseAttributes(attributes) + tags);
            }
        }
        return content;
    }
}
