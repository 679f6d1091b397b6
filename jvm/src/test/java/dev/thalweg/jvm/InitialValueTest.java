package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release adds a tree with an initial value to a document that exists. */
class InitialValueTest {
    record Review(@Identifier @Nullable String id, String state, List<String> actions) {}

    interface Later {
        record Review(@Identifier @Nullable String id, String state, List<String> actions, @Nullable String due) {}
    }

    private static final DocumentType<SharedMap> FIRST = DocumentType
            .of(parts -> parts.object("notes", SharedMap.TYPE));
    private static final DocumentType<TypedTree<Review>> SECOND = type(Review.class,
            new Review(null, "open", List.of("page")));

    private final InMemoryService service = ThalwegClient.inMemory();
    private final List<Object> lost = new CopyOnWriteArrayList<>();

    @BeforeEach
    void create() throws Exception {
        get(service.client("Ada").open("d", FIRST)).close();
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void aViewerSeesItBeforeThePartExistsAndKeepsItsNodes() throws Exception {
        var viewer = open(limited(Scopes.READ), SECOND);
        TypedArrayNode<String> shown = viewer.read(InitialValueTest::actions);
        assertThat(viewer.<List<String>>read(tree -> shown.values())).containsExactly("page");
        assertThatThrownBy(() -> add(viewer, "no")).isInstanceOf(IllegalStateException.class);

        var writer = open(service.client("Ben"), SECOND);
        writer.edit(tree -> tree.root().update(same -> same));
        writer.edit(TypedTree::upgradeSchema);
        assertThatThrownBy(() -> writer.edit(tree -> tree.tree().setRoot(null)))
                .isInstanceOf(IllegalArgumentException.class);
        get(service.settled());
        assertThat(writer.<Object>read(tree -> tree.tree().snapshot())).isEqualTo(JsonNull.NULL);
        add(writer, "fix");
        get(service.settled());

        assertThat(viewer.<List<String>>read(tree -> shown.values())).containsExactly("page", "fix");
        assertThat(value(viewer)).isEqualTo(value(writer)).isEqualTo(stored());
    }

    @Test
    void concurrentAndOfflineFirstWritersKeepTheirEditsAndCanUndoThem() throws Exception {
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            String id = "d" + seed;
            get(service.client("Ada").open(id, FIRST)).close();
            List<ThalwegClient> clients = List.of(service.client("Ben"), service.client("Cy"), service.client("Di"));
            List<SharedDocument<TypedTree<Review>>> writers = new ArrayList<>();
            for (ThalwegClient client : clients) {
                writers.add(watched(get(client.openExisting(id, SECOND))));
            }
            get(service.settled());
            for (int i = 0; i < 3; i++) {
                if (random.nextBoolean()) {
                    writers.get(i).disconnect();
                }
                service.pause(clients.get(i));
                add(writers.get(i), "a" + i);
            }
            List<Integer> order = new ArrayList<>(List.of(0, 1, 2));
            Collections.shuffle(order, random);
            for (int i : order) {
                service.resume(clients.get(i));
                writers.get(i).connect();
                if (random.nextBoolean()) {
                    get(service.settled());
                }
                add(writers.get(i), "b" + i);
            }
            synced(writers);
            for (int i = 0; i < 2; i++) {
                assertThat(writers.get(order.get(2)).undo()).isTrue();
            }
            synced(writers);

            Review result = get(service.client("Eve").read(id, SECOND, tree -> tree.root().value()));
            assertThat(result.actions()).as("seed %d", seed).containsExactlyInAnyOrder("page", "a" + order.get(0),
                    "b" + order.get(0), "a" + order.get(1), "b" + order.get(1));
            writers.forEach(writer -> assertThat(value(writer)).isEqualTo(result));
            clients.forEach(ThalwegClient::close);
        }
    }

    @Test
    void aFirstEditInAStoreSurvivesARestartAndAnotherFirstWriter(@TempDir Path store) throws Exception {
        try (ThalwegClient client = service.client("Ben")) {
            var offline = get(client.open("d", SECOND, store));
            get(service.settled());
            offline.disconnect();
            add(offline, "stored");
            get(offline.stored());
        }
        var other = open(service.client("Cy"), SECOND);
        add(other, "online");
        get(other.synced());

        var again = watched(get(service.client("Ben").open("d", SECOND, store)));
        synced(List.of(again, other));
        assertThat(stored().actions()).containsExactlyInAnyOrder("page", "stored", "online");
        assertThat(value(again)).isEqualTo(stored());
    }

    @Test
    void aLaterReleaseThatIsSecondUpgradesTheSchema() throws Exception {
        var later = open(service.client("Ben"),
                type(Later.Review.class, new Later.Review(null, "open", List.of("page"), null)));
        var earlier = open(service.client("Cy"), SECOND);
        later.disconnect();
        later.edit(tree -> tree.root().set("due", "May"));
        add(earlier, "fix");
        get(earlier.synced());
        later.connect();
        synced(List.of(later, earlier));

        assertThat(earlier.<String>read(tree -> tree.tree().snapshot().toJson())).contains("May", "fix");
    }

    @Test
    void anEditOfAnotherInitialValueIsReported() throws Exception {
        var other = open(service.client("Ben"), type(Review.class, new Review(null, "draft", List.of())));
        var first = open(service.client("Cy"), SECOND);
        other.disconnect();
        add(other, "late");
        add(first, "fix");
        get(first.synced());
        CompletableFuture<Object> unsent = new CompletableFuture<>();
        other.onUnsentEdit(unsent::complete);
        other.connect();

        assertThat(get(unsent)).isNotNull();
        assertThat(stored().actions()).containsExactly("page", "fix");
    }

    @Test
    void aRuleSeesOnlyTheEditAndARejectionLeavesTheInitialValue() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        service.rule(EditRule.of(SECOND, id -> true, edit -> {
            seen.add(edit.changes() + " " + edit.after().root().value().state());
            if (!edit.changed(Review.class, "state", String.class).isEmpty()) {
                edit.reject("The state stays");
            }
        }));
        open(service.client("Ada"), SECOND).close();
        var writer = open(limited(Scopes.READ, "part:write:review"), SECOND);

        writer.edit(tree -> tree.root().set("state", "closed"));
        get(service.settled());
        assertThat(lost).hasSize(1);
        assertThat(value(writer).state()).isEqualTo("open");
        lost.clear();
        add(writer, "fix");
        synced(List.of(writer));

        assertThat(seen).containsExactly("[SET review[state]] closed", "[INSERT review[actions, 1]] open");
        assertThat(stored().actions()).containsExactly("page", "fix");
    }

    @Test
    void aDraftIsAFirstWriterToo() throws Exception {
        var writer = open(service.client("Ben"), SECOND);
        var draft = get(service.client("Cy").draft("d", SECOND));
        draft.edit(tree -> actions(tree).add("drafted"));
        add(writer, "fix");
        get(writer.synced());
        get(draft.merge());

        assertThat(stored().actions()).containsExactlyInAnyOrder("page", "fix", "drafted");
    }

    @Test
    void aFailedFirstEditStoresNothingAndAnUndoneOneLeavesTheValue() throws Exception {
        var writer = open(service.client("Ben"), SECOND);
        assertThatThrownBy(() -> writer.edit(tree -> {
            actions(tree).add("failed");
            throw new IllegalStateException("stop");
        })).hasMessage("stop");
        assertThat(value(writer).actions()).containsExactly("page");
        assertThat(writer.<Object>read(tree -> tree.tree().snapshot())).isEqualTo(JsonNull.NULL);
        add(writer, "undone");
        assertThat(writer.undo()).isTrue();
        synced(List.of(writer));

        assertThat(stored().actions()).containsExactly("page");
        assertThat(value(writer)).isEqualTo(stored());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreOfAVersionBeforeTheFirstEditGivesTheInitialValue(boolean beforeThePart) throws Exception {
        var writer = open(service.client("Ben"), SECOND);
        synced(List.of(writer));
        int before = beforeThePart ? 0 : writer.sequenceNumber();
        Review initial = value(writer);
        writer.edit(tree -> tree.root().set("state", "approved"));
        add(writer, "fix");
        synced(List.of(writer));
        var offline = open(service.client("Cy"), SECOND);
        offline.disconnect();
        add(offline, "call");

        assertThat(get(service.client("Ben").restore("d", before)).omitted()).isEmpty();
        assertThat(stored()).isEqualTo(initial);
        offline.connect();
        synced(List.of(offline, writer));
        assertThat(stored().actions()).containsExactly("page", "call");
        assertThat(writer.undo()).isTrue();
        synced(List.of(writer));
        assertThat(stored().state()).isEqualTo("approved");
    }

    @Test
    void aRestoreReportsATreeThatWasInitializedExplicitly() throws Exception {
        var writer = open(service.client("Ben"), SECOND);
        Review first = new Review("r", "done", List.of());
        writer.edit(tree -> tree.initialize(first));
        add(writer, "fix");
        synced(List.of(writer));

        assertThat(get(service.client("Ada").restore("d", 0)).omitted()).singleElement().asString()
                .startsWith("review: the initialization of the tree");
        assertThat(stored()).isEqualTo(first);
    }

    @Test
    void aNewDocumentCanEditItOrHaveAnotherValue() throws Exception {
        ThalwegClient client = service.client("Ben");
        get(client.open("edited", SECOND, tree -> actions(tree).add("fix")));
        get(client.open("other", SECOND, tree -> tree.initialize(new Review("r", "done", List.of()))));

        assertThat(get(client.<TypedTree<Review>, List<String>>read("edited", SECOND, tree -> actions(tree).values())))
                .containsExactly("page", "fix");
        assertThat(get(client.<TypedTree<Review>, Review>read("other", SECOND, tree -> tree.root().value())))
                .isEqualTo(new Review("r", "done", List.of()));
    }

    private static <T> DocumentType<TypedTree<T>> type(Class<T> root, T initial) {
        return DocumentType.of(parts -> {
            parts.object("notes", SharedMap.TYPE);
            return parts.tree("review", TreeTypes.of("incident", root), initial);
        });
    }

    private static TypedArrayNode<String> actions(TypedTree<Review> tree) {
        return tree.root().array("actions", String.class);
    }

    private static void add(SharedDocument<TypedTree<Review>> document, String action) {
        document.edit(tree -> actions(tree).add(action));
    }

    private static Review value(SharedDocument<TypedTree<Review>> document) {
        return document.read(tree -> tree.root().value());
    }

    private ThalwegClient limited(String... scopes) {
        return service.client(JsonObject.builder().put("id", "guest").build(), List.of(scopes));
    }

    private <T> SharedDocument<T> open(ThalwegClient client, DocumentType<T> type) throws Exception {
        return watched(get(client.openExisting("d", type)));
    }

    private <T> SharedDocument<T> watched(SharedDocument<T> document) {
        var unused = document.onRejectedEdit(lost::add);
        document.onUnsentEdit(lost::add);
        return document;
    }

    private void synced(List<? extends SharedDocument<?>> documents) throws Exception {
        for (SharedDocument<?> document : documents) {
            get(document.synced());
        }
        get(service.settled());
        assertThat(lost).isEmpty();
    }

    private Review stored() throws Exception {
        return get(service.client("Eve").read("d", SECOND, tree -> tree.root().value()));
    }

    private static <T extends @Nullable Object> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}
