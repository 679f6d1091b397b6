package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;

/** Compiles the rules of the manual and of the tutorial, and tests each sentence that describes them. */
@Tag("slow")
class DocumentedRulesTest {
    record Header(String status, String amount) {}

    record Request(TypedTree<Header> header, SharedMap notes) {}

    record Card(@Identifier String id, String title, Handle description) {}

    record Column(@Identifier String id, String title, List<Card> cards) {}

    record Board(List<Column> columns) {}

    record Team(TypedTree<Board> tree, DocumentObjects objects) {
        TypedArrayNode<Column> columns() {
            return tree.root().array("columns", Column.class);
        }

        TypedArrayNode<Card> cards(int column) {
            return columns().get(column).array("cards", Card.class);
        }

        Card card() {
            return new Card(null, "Task", objects.handle(objects.create(SharedString.TYPE)));
        }

        void describe(int column) {
            objects.find(cards(column).get(0).value().description(), SharedString.TYPE).orElseThrow()
                    .insertText(0, "text");
        }
    }

    private static final DocumentType<Request> REQUEST = DocumentType.of(parts -> new Request(
            parts.tree("header", TreeTypes.of("shop", Header.class)), parts.object("notes", SharedMap.TYPE)));
    private static final DocumentType<Team> TEAM = DocumentType
            .of(parts -> new Team(parts.tree("tree", TreeTypes.of("board", Board.class)), parts.objects()));
    private static final String FROZEN = "An approved request cannot be changed";
    private static final String OUTDATED = "The request has changed. Please check it again.";
    private static final String DONE = "Only Ada changes the column Done";

    private static URLClassLoader compiled;
    private final InMemoryService service = ThalwegClient.inMemory();
    private final List<String> reasons = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString(), "-cp",
                System.getProperty("java.class.path")));
        for (List<String> source : List.of(List.of("rules.md", "Approvals"), List.of("tutorial.md", "BoardApi"),
                List.of("tutorial.md", "Rules"))) {
            String page = Files.readString(Path.of(System.getProperty("thalweg.root"), "docs", source.get(0)));
            String code = Pattern.compile("(?ms)^```java \\w+\\R(.*?)^```").matcher(page).results()
                    .map((MatchResult block) -> block.group(1))
                    .filter(block -> block.contains("class " + source.get(1) + " {")).findFirst().orElseThrow();
            arguments.add(Files.writeString(folder.resolve(source.get(1) + ".java"), code).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        compiled = new URLClassLoader(new URL[] {folder.toUri().toURL()}, DocumentedRulesTest.class.getClassLoader());
    }

    @AfterAll
    static void unload() throws Exception {
        compiled.close();
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void aNewRequestIsADraft() throws Exception {
        createRequest();
        ThalwegClient grace = service.client("Grace");
        assertThatThrownBy(
                () -> grace.open("request-2", REQUEST, r -> r.header().initialize(new Header("APPROVED", "5")))
                        .join())
                .hasMessageContaining("A new request is a draft");
        assertThatThrownBy(() -> grace.open("request-3", REQUEST).join())
                .hasMessageContaining("A new request is a draft");
    }

    @Test
    void everybodyMayEditADraft() throws Exception {
        createRequest();
        assertThat(request("Ben", request -> request.header().root().set("amount", "6"))).isEmpty();
        assertThat(request("Ada", request -> request.notes().set("k", JsonValue.of(1)))).isEmpty();
    }

    @Test
    void onlyGraceApproves() throws Exception {
        createRequest();
        assertThat(request("Ada", DocumentedRulesTest::approve)).containsExactly("Only Grace approves requests");
        assertThat(request("Ada", request -> replace(request, "APPROVED", "5")))
                .containsExactly("Only Grace approves requests");
        assertThat(request("Grace", DocumentedRulesTest::approve)).isEmpty();
    }

    @Test
    void graceCannotApproveAnAmountThatIsStillOnItsWayToHer() throws Exception {
        createRequest();
        ThalwegClient client = service.client("Grace");
        SharedDocument<Request> grace = watched(client, "request-1", REQUEST);
        SharedDocument<Request> ada = watched(service.client("Ada"), "request-1", REQUEST);
        grace.edit(request -> request.notes().set("read", JsonValue.of(true)));
        service.settled().join();

        service.pause(client);
        ada.edit(request -> request.header().root().set("amount", "5000"));
        ada.synced().join();
        grace.edit(DocumentedRulesTest::approve);
        service.resume(client);
        service.settled().join();

        assertThat(reasons).containsExactly(OUTDATED);
    }

    @Test
    void graceCanApproveOfflineOnlyIfNobodyElseEdits() throws Exception {
        createRequest();
        SharedDocument<Request> grace = watched(service.client("Grace"), "request-1", REQUEST);
        grace.disconnect();
        grace.edit(DocumentedRulesTest::approve);
        request("Ada", request -> request.header().root().set("amount", "5000"));
        grace.connect();
        service.settled().join();
        assertThat(reasons).containsExactly(OUTDATED);

        grace.disconnect();
        grace.edit(request -> request.header().root().set("amount", "50"));
        grace.edit(DocumentedRulesTest::approve);
        grace.connect();
        service.settled().join();
        assertThat(reasons).hasSize(1);
    }

    @Test
    void nobodyChangesOrReopensAnApprovedRequest() throws Exception {
        createRequest();
        request("Grace", DocumentedRulesTest::approve);
        for (String user : List.of("Ada", "Grace")) {
            assertThat(request(user, request -> request.header().root().set("amount", "6"))).containsExactly(FROZEN);
            assertThat(request(user, request -> request.notes().set("k", JsonValue.of(1)))).containsExactly(FROZEN);
            assertThat(request(user, request -> request.header().root().set("status", "DRAFT")))
                    .containsExactly(FROZEN);
            assertThat(request(user, request -> replace(request, "DRAFT", "6"))).containsExactly(FROZEN);
            assertThat(request(user, request -> replace(request, "APPROVED", "6"))).containsExactly(FROZEN);
        }
    }

    @Test
    void bobChangesNeitherTheTitleNorTheCardsNorTheDescriptionsOfDone() throws Exception {
        createBoard();
        for (Consumer<Team> edit : List.<Consumer<Team>>of(team -> team.columns().get(1).set("title", "Open"),
                team -> team.columns().get(0).set("title", "Done"), team -> team.columns().node().remove(1, 2),
                team -> team.cards(1).add(team.card()), team -> team.cards(1).get(0).set("title", "Other"),
                team -> team.cards(1).node().move(0, team.cards(0).node(), 0, 1),
                team -> team.cards(0).node().move(0, team.cards(1).node(), 0, 1), team -> team.describe(1))) {
            assertThat(edit("bob", "team", TEAM, edit)).containsExactly(DONE);
        }
    }

    @Test
    void bobEditsEverythingElseAndAdaEditsDone() throws Exception {
        createBoard();
        assertThat(edit("bob", "team", TEAM, team -> {
            team.describe(0);
            team.cards(0).add(team.card());
            team.columns().node().insert(0, List.of(TreeTypes.of("board", Column.class)
                    .content(new Column(null, "Ideas", List.of()))));
        })).isEmpty();
        assertThat(edit("bob", "team", TEAM, team -> team.describe(2))).containsExactly(DONE);
        assertThat(edit("ada", "team", TEAM, team -> team.cards(2).node().move(0, team.cards(1).node(), 0, 1)))
                .isEmpty();
    }

    private void createRequest() throws Exception {
        service.rule((EditRule<?>) ReflectionTestUtils.getField(compiled.loadClass("Approvals"), "RULE"));
        service.client("Ada").open("request-1", REQUEST, r -> r.header().initialize(new Header("DRAFT", "5"))).join();
    }

    private void createBoard() throws Exception {
        Object rules = BeanUtils.instantiateClass(compiled.loadClass("com.example.Rules"));
        EditRule<?> rule = ReflectionTestUtils.invokeMethod(rules, "onlyAdaFinishesCards");
        service.rule(Objects.requireNonNull(rule));
        service.client("bob").open("team", TEAM, team -> team.tree().initialize(new Board(
                List.of(new Column(null, "Doing", List.of(team.card())),
                        new Column(null, "Done", List.of(team.card()))))))
                .join();
    }

    private static void approve(Request request) {
        request.header().root().set("status", "APPROVED");
    }

    private static void replace(Request request, String status, String amount) {
        request.header().tree().setRoot(TreeTypes.of("shop", Header.class).content(new Header(status, amount)));
    }

    private List<String> request(String user, Consumer<Request> edits) {
        return edit(user, "request-1", REQUEST, edits);
    }

    /* Returns the reasons for which an edit is rejected. */
    private <T> List<String> edit(String user, String id, DocumentType<T> type, Consumer<T> edits) {
        int before = reasons.size();
        try (SharedDocument<T> document = watched(service.client(user), id, type)) {
            document.edit(edits::accept);
            service.settled().join();
            assertThat(document.isDirty()).as("the edit was deferred").isFalse();
        }
        return List.copyOf(reasons.subList(before, reasons.size()));
    }

    private <T> SharedDocument<T> watched(ThalwegClient client, String id, DocumentType<T> type) {
        SharedDocument<T> document = client.openExisting(id, type).join();
        document.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
        return document;
    }
}
