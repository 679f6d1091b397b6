package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
import org.springframework.test.util.ReflectionTestUtils;

/** Compiles the workflow in the guide to rules, and tests each sentence that describes it. */
@Tag("slow")
class DocumentedRulesTest {
    record Header(String status, String amount) {}

    record Request(TypedTree<Header> header, SharedMap notes) {}

    private static final DocumentType<Request> REQUEST = DocumentType.of(parts -> new Request(
            parts.tree("header", TreeTypes.of("shop", Header.class)), parts.object("notes", SharedMap.TYPE)));
    private static final String FROZEN = "An approved request cannot be changed";
    private static final String OUTDATED = "The request has changed. Please check it again.";

    private static URLClassLoader compiled;
    private final InMemoryService service = ThalwegClient.inMemory();
    private final List<String> reasons = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString(), "-cp",
                System.getProperty("java.class.path")));
        String page = Files.readString(Path.of(System.getProperty("thalweg.root"), "docs", "rules.md"));
        String code = Pattern.compile("(?ms)^```java program\\R(.*?)^```").matcher(page).results()
                .map((MatchResult block) -> block.group(1)).findFirst().orElseThrow();
        arguments.add(Files.writeString(folder.resolve("Approvals.java"), code).toString());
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

    private void createRequest() throws Exception {
        service.rule((EditRule<?>) ReflectionTestUtils.getField(compiled.loadClass("Approvals"), "RULE"));
        service.client("Ada").open("request-1", REQUEST, r -> r.header().initialize(new Header("DRAFT", "5"))).join();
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
