package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.Dossier.edit;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ErasureResult;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.CompressingStore;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left of deleted content and of a user after an erasure, in the storage and in responses. */
class ErasureTest {
    private static final List<String> READER = List.of(Scopes.READ);
    private static final List<String> MANAGER = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);

    @TempDir
    Path folder;

    private Place place(String kind) throws Exception {
        return kind.equals("sqlite") ? new Place.Folder(folder) : new Place.Database(TestDatabase.create());
    }

    private static void summarize(VersionedPlan plan) {
        assertThat(get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::summarize)))
                .isInstanceOf(SummaryResult.Written.class);
        until(() -> !ServerAccess.replicas(plan.service.server()).editedAfter(PLAN,
                Version.latest(plan.store, PLAN).sequenceNumber()));
    }

    private static int head(VersionedPlan plan) throws Exception {
        return plan.store.header(PLAN).headSequenceNumber();
    }

    /* The messages so far then are in a compressed segment. */
    private static void fillSegment(VersionedPlan plan, SharedDocument<Dossier> document) throws Exception {
        for (int i = 0; i < 101; i++) {
            JsonValue count = JsonValue.of(i);
            edit(document, dossier -> dossier.values().set("count", count));
        }
        var unused = ((CompressingStore) plan.store).compressor().compress(PLAN);
    }

    private static String shownAt(VersionedPlan plan, int point) {
        try (SharedDocument<Dossier> earlier = get(plan.ada.openAt("plan", point, Dossier.TYPE))) {
            return earlier.read(Dossier::shown);
        }
    }

    private static String shownToANewUser(VersionedPlan plan) {
        return get(plan.backend.read("plan", Dossier.TYPE, Dossier::shown));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void noSecretIsLeftInTheStorageOrInAResponse(String kind) throws Exception {
        List<String> secrets = Stream.concat(Dossier.DELETED.stream(), Stream.of("secret-surroundings")).toList();
        Place place = place(kind);
        String shown;
        try (VersionedPlan plan = new VersionedPlan(at(place));
                ThalwegClient manager = VersionedPlan.remote(plan.service.address(), MANAGER)) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            edit(ada, dossier -> dossier.addOldComment("thread/first", "ada", "secret-surroundings"));
            int clean = Dossier.addAndDeleteSecrets(ada, () -> {
                summarize(plan);
                get(plan.ada.saveVersion("plan", "Leaky"));
            });
            summarize(plan);
            int replied = edit(ada, dossier -> {
                dossier.addOldComment("thread/reply", "ada", "secret-surroundings");
                dossier.text().insertText(11, "ask");
            });
            NamedVersion later = get(plan.ada.saveVersion("plan", "Later"));
            fillSegment(plan, ada);
            summarize(plan);
            List<String> states = List.of(shownAt(plan, clean), shownAt(plan, replied), shownAt(plan, head(plan)));
            int last = head(plan);
            Set<String> ids = new HashSet<>(new DocumentReader(plan.store, PLAN).ids());
            assertThat(Traces.in(Traces.stored(place), secrets)).isEqualTo(secrets);
            assertThat(Traces.in(Traces.responses(plan.service.address(), READER, last, ids), secrets))
                    .isEqualTo(secrets);

            ErasureResult result = get(manager.eraseHistory("plan", clean));

            assertThat(result.oldest()).isEqualTo(clean);
            assertThat(result.deletedVersions()).extracting(NamedVersion::name).containsExactly("Leaky");
            assertThat(Traces.in(Traces.stored(place), secrets)).isEmpty();
            ids.addAll(new DocumentReader(plan.store, PLAN).ids());
            assertThat(Traces.in(Traces.responses(plan.service.address(), READER, last, ids), secrets)).isEmpty();
            assertThat(List.of(shownAt(plan, clean), shownAt(plan, replied), shownAt(plan, last))).isEqualTo(states);
            assertFails(plan.ada.openAt("plan", clean - 1, Dossier.TYPE), 410, "oldest available point is " + clean);
            assertThat(get(plan.ada.namedVersions("plan"))).extracting(NamedVersion::name, NamedVersion::time)
                    .containsExactly(Tuple.tuple("Later", later.time()));
            assertThat(get(plan.ada.changes("plan", clean, replied))).extracting(each -> each.user().id())
                    .containsExactly("ada");
            assertThat(get(manager.eraseHistory("plan", clean)).deletedVersions()).isEmpty();

            // The open document continues, and so do summaries.
            edit(ada, dossier -> dossier.text().insertText(14, " Ben"));
            summarize(plan);
            shown = ada.read(Dossier::shown);
            assertThat(Traces.in(Traces.stored(place), secrets)).isEmpty();
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            VersionedPlan.age(plan.store);
            assertThat(shownToANewUser(plan)).isEqualTo(shown).startsWith("Gate code: ask Ben");
        }
    }

    /** @param random whether the edit is split into chunks, because it cannot be compressed */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commentsInLargeEditsLoseTheirSurroundingsAndTheirAuthor(boolean random) throws Exception {
        byte[] padding = new byte[480_000];
        if (random) {
            new Random(1).nextBytes(padding);
        }
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int clean = edit(ada, dossier -> dossier.text().insertText(11, "ask"));
            int large = edit(ada, dossier -> {
                dossier.addOldComment("thread/first", "cem-4417", "secret-surroundings");
                dossier.threads().set("thread/reply", ((JsonObject) dossier.threads().get("thread/first"))
                        .with("around", JsonArray.of(JsonValue.of(5), JsonValue.of(31_007))));
                dossier.values().set("scan", JsonValue.of(Base64.getEncoder().encodeToString(padding)));
            });
            assertThat(plan.store.messages(PLAN, large - 1, large + 1, 1).getFirst().json())
                    .contains(random ? "chunkedOp" : "packedContents");
            String shown = shownAt(plan, large);

            get(plan.backend.eraseHistory("plan", clean));
            assertThat(commentsAt(plan, large)).contains("cem-4417").doesNotContain("secret", "around", "before");
            assertThat(get(plan.backend.replaceUser("cem-4417", new Author("former-1", "Former user"))))
                    .containsExactly("plan");
            assertThat(commentsAt(plan, large)).contains("former-1").doesNotContain("cem-4417");
            assertThat(shownAt(plan, large).equals(shown)).isTrue();
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    @Test
    void suggestionsGetTheNewIdentityOfTheirAuthor() throws Exception {
        JsonObject tag = JsonObject.builder().put("id", "s1").put("author", "cem-4417").put("name", "Cem Aydin")
                .build();
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int suggested = edit(ada, dossier -> {
                dossier.text().insertText(4, "way", JsonObject.of("$insertion", tag));
                dossier.text().annotateRange(0, 4, JsonObject.of("$deletion:cem-4417", tag));
            });
            summarize(plan);
            int declined = edit(ada, dossier -> dossier.text().annotateRange(0, 4,
                    JsonObject.of("$deletion:cem-4417", JsonNull.NULL)));

            assertThat(get(plan.backend.replaceUser("cem-4417", new Author("former-1", "Former user"))))
                    .containsExactly("plan");

            assertThat(segmentsAt(plan, suggested)).contains("$deletion:former-1", "Former user")
                    .doesNotContain("cem-4417", "Aydin");
            assertThat(segmentsAt(plan, declined)).contains("$insertion").doesNotContain("$deletion", "cem-4417");
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    private static String segmentsAt(VersionedPlan plan, int point) {
        try (SharedDocument<Dossier> earlier = get(plan.ada.openAt("plan", point, Dossier.TYPE))) {
            return earlier.read(dossier -> dossier.text().getSegments(0, dossier.text().getLength()).toString());
        }
    }

    private static String commentsAt(VersionedPlan plan, int point) {
        try (SharedDocument<Dossier> earlier = get(plan.ada.openAt("plan", point, Dossier.TYPE))) {
            return earlier.read(dossier -> dossier.threads().snapshot().toJson());
        }
    }

    @Test
    void aNamedVersionContainsOnlyItsState() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            Dossier.addAndDeleteSecrets(ada, () -> summarize(plan));
            NamedVersion version = get(plan.ada.saveVersion("plan", "Clean"));

            ObjectSet objects = new ObjectSet(plan.store, PLAN);
            objects.add(NamedVersions.read(plan.store, PLAN).all().getFirst().tree());
            assertThat(contents(plan, objects.ids())).contains("Gate code").doesNotContain("secret", "Ada");
            assertThat(get(plan.ada.openVersion("plan", version.id(), Dossier.TYPE)).read(Dossier::shown))
                    .isEqualTo(ada.read(Dossier::shown));
        }
    }

    @Test
    void aLaterVersionOfAnEarlierReleaseLosesItsOperations() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int clean = Dossier.addAndDeleteSecrets(ada, () -> {});
            saveWithOperations(plan, clean);
            assertThat(storedObjects(plan)).contains(Dossier.DELETED);

            assertThat(get(plan.backend.eraseHistory("plan", clean)).deletedVersions()).isEmpty();
            assertThat(storedObjects(plan)).doesNotContain("secret");
            String id = get(plan.ada.namedVersions("plan")).getFirst().id();
            assertThat(get(plan.ada.openVersion("plan", id, Dossier.TYPE)).read(Dossier::shown))
                    .isEqualTo(ada.read(Dossier::shown));
        }
    }

    /* Stores a version that consists of the first summary and the messages up to a point. */
    private static void saveWithOperations(VersionedPlan plan, int point) throws Exception {
        StagedObjects staged = new StagedObjects(plan.store, PLAN);
        SummaryStore objects = new SummaryStore(staged);
        Map<String, SummaryNode> parts = new HashMap<>(
                objects.read(Version.latest(plan.store, PLAN).commit().tree()).entries());
        parts.put(".logTail", new SummaryBuilder().text("logTail", plan.store.messages(PLAN, 0, point + 1, point)
                .stream().map(LoggedMessage::json).collect(Collectors.joining(",", "[", "]"))).build());
        GitCommit commit = NamedVersions.commit(objects.write(new SummaryNode.Tree(parts), null), 0,
                "Named version @" + point);
        GitTree tree = GitTree.of(List.of(new GitTree.Entry("summary", true, commit.tree()),
                new GitTree.Entry("commit", false, commit.id())));
        List<GitObject> list = NamedVersions.NONE.next(List.of(new dev.thalweg.server.storage.internal.NamedVersion(
                commit.id(), "Old", point, 0, Authors.user(JsonObject.EMPTY), tree.id())));
        Stream.concat(Stream.of(commit, tree), list.stream()).forEach(staged::put);
        plan.store.write(List.of(new StoreWrite.Put(PLAN, staged.objects()),
                new StoreWrite.SetRef(PLAN, NamedVersions.REF, list.getFirst().id())));
    }

    private static String storedObjects(VersionedPlan plan) throws Exception {
        return contents(plan, new DocumentReader(plan.store, PLAN).ids());
    }

    private static String contents(VersionedPlan plan, Collection<String> ids) throws Exception {
        StringBuilder contents = new StringBuilder();
        for (String id : ids) {
            contents.append(new String(plan.store.object(PLAN, id).body(), StandardCharsets.UTF_8));
        }
        return contents.toString();
    }

    @Test
    void offlineEditsMergeOrReturnToTheirAuthor() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            SharedDocument<Dossier> ben = Dossier.open(plan.service.client("ben"));
            List<String> returned = new CopyOnWriteArrayList<>();
            ben.onUnsentWork(work -> returned.add(work.document().text().getText()));
            get(ben.synced());
            ben.disconnect();
            ben.edit(dossier -> dossier.values().set("offline", JsonValue.of(true)));
            ben.edit(dossier -> dossier.text().insertText(0, "Ben: "));
            Dossier.addAndDeleteSecrets(ada, () -> edit(ada, dossier -> dossier.text().insertText(22, "none")));
            get(plan.backend.eraseHistory("plan"));

            ben.connect();
            until(() -> !returned.isEmpty() && ada.read(dossier -> dossier.values().has("offline")));
            assertThat(returned).containsExactly("Ben: Gate code: ");
            assertThat(ben.<String>read(dossier -> dossier.text().getText())).isEqualTo("Gate code: none");
        }
    }

    @Test
    void aStructureThatALaterEditBringsBackStays() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int deleted = Dossier.addAndDeleteSecrets(ada, () -> summarize(plan));
            Handle card = get(plan.ada.openAt("plan", deleted - 1, Dossier.TYPE))
                    .read(dossier -> Handle.read(dossier.values().get("card")));
            edit(ada, dossier -> dossier.values().set("back", card.toJson()));
            get(plan.backend.eraseHistory("plan", deleted));
            assertThat(get(plan.backend.<Dossier, String>read("plan", Dossier.TYPE,
                    dossier -> dossier.objects().find(card, SharedString.TYPE).orElseThrow().getText())))
                    .isEqualTo("secret-card");
        }
    }

    @Test
    void refusesAPointAfterWhichADeletedStructureWasEdited() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int deleted = Dossier.addAndDeleteSecrets(ada, () -> {});
            Handle card = get(plan.ada.openAt("plan", deleted - 1, Dossier.TYPE))
                    .read(dossier -> Handle.read(dossier.values().get("card")));
            int edited = edit(ada,
                    dossier -> dossier.objects().find(card, SharedString.TYPE).orElseThrow().insertText(0, "late"));
            edit(ada, dossier -> dossier.text().insertText(0, "New "));
            String before = shownAt(plan, deleted - 1);

            assertFails(plan.backend.eraseHistory("plan", deleted), 409, "erases this content is " + edited);
            assertThat(shownAt(plan, deleted - 1)).isEqualTo(before);
            assertThat(get(plan.backend.eraseHistory("plan", edited)).oldest()).isEqualTo(edited);
            assertThat(get(plan.backend.<Dossier, Boolean>read("plan", Dossier.TYPE,
                    dossier -> dossier.objects().find(card, SharedString.TYPE).isPresent()))).isFalse();
        }
    }

    @Test
    void refusesAPointAfterWhichAnUndoHasPutADeletedValueIntoADeletedMap() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> backend = Dossier.open(plan.backend);
            edit(backend, dossier -> {
                SharedMap card = dossier.objects().create(SharedMap.TYPE);
                card.set("code", JsonValue.of("secret-value"));
                dossier.values().set("card", dossier.objects().handle(card).toJson());
            });
            SharedDocument<Dossier> ada = get(plan.ada.open("plan", Dossier.TYPE.undoAll(), dossier -> {}));
            int deleted = edit(ada, dossier -> dossier.objects()
                    .find(Handle.read(dossier.values().get("card")), SharedMap.TYPE).orElseThrow().delete("code"));
            until(() -> backend.sequenceNumber() >= deleted);
            edit(backend, dossier -> dossier.values().delete("card"));
            assertThat(ada.undo()).isTrue();
            get(ada.synced());

            assertFails(plan.backend.eraseHistory("plan", deleted), 409, "erases this content is ");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void allLaterPointsStayWhileEditsOverlap(int seed) throws Exception {
        Random random = new Random(seed);
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            List<SharedDocument<Dossier>> editors = List.of(Dossier.open(plan.backend),
                    Dossier.open(plan.service.client("ben")));
            int oldest = 0;
            for (int round = 0; round < 3; round++) {
                for (int i = 0; i < 24; i++) {
                    editors.get(random.nextInt(2)).edit(dossier -> editAtRandom(dossier, random));
                    if (random.nextInt(6) == 0) {
                        get(editors.get(random.nextInt(2)).synced());
                    }
                    if (i == 16) {
                        get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::summarize));
                    }
                }
                // An editor who is still reconnecting after the last erasure would be offline since before this one.
                editors.forEach(editor -> get(editor.synced()));
                int last = head(plan);
                int wanted = oldest + random.nextInt(last - oldest + 1);
                List<String> states = IntStream.rangeClosed(wanted, last).mapToObj(at -> shownAt(plan, at)).toList();
                CompletableFuture<ErasureResult> erasure = plan.backend.eraseHistory("plan", wanted);
                editors.forEach(editor -> editor.edit(dossier -> dossier.text().insertText(0, "meanwhile")));
                // Whether a later edit repeats a removed node depends on the order in which the edits have arrived.
                oldest = get(erasure.exceptionallyCompose(refusal -> {
                    assertFails(erasure, 409, "The first point that erases this content is ");
                    return plan.backend.eraseHistory("plan",
                            Integer.parseInt(refusal.getMessage().replaceAll(".* ", "")));
                })).oldest();
                for (int point = oldest; point <= last; point++) {
                    assertThat(shownAt(plan, point)).as("seed %d, point %d", seed, point)
                            .isEqualTo(states.get(point - wanted));
                }
                editors.forEach(editor -> get(editor.synced()));
            }
            until(() -> editors.stream().allMatch(each -> each.read(Dossier::shown).equals(shownToANewUser(plan))));
        }
    }

    private static void editAtRandom(Dossier dossier, Random random) {
        int position = random.nextInt(dossier.text().getLength());
        switch (random.nextInt(4)) {
            case 0 -> dossier.text().insertText(position, "word" + random.nextInt(100));
            case 1 -> dossier.text().replaceText(position, position + 1, "xy");
            case 2 -> {
                dossier.list().root().add(TreeContent.of("node" + random.nextInt(100)));
                dossier.list().root().remove(0, 1);
            }
            default -> dossier.table().insertRows(0, 1);
        }
    }

    @Test
    void invalidRequestsChangeNothingAndALockStays() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.save("draft");
            assertFails(plan.ada.eraseHistory("plan"), 403, Scopes.MANAGE);
            assertFails(plan.ada.replaceUser("ada", new Author("gone", "Gone")), 403, Scopes.MANAGE);
            assertFails(plan.backend.eraseHistory("plan", 9999), 400, "9999");
            assertFails(plan.backend.eraseHistory("other"), 404, "other");
            assertFails(plan.backend.replaceUser("", new Author("gone", "Gone")), 400, "id");
            assertFails(plan.backend.replaceUser("ada", new Author("gone", "x".repeat(257))), 400, "257", "256");
            assertThat(get(plan.backend.eraseHistory("plan", 0)).deletedVersions()).isEmpty();

            byte[] pending = "not attached yet".getBytes(StandardCharsets.UTF_8);
            plan.store.write(List.of(new StoreWrite.Put(PLAN, List.of(new GitBlob(pending)))));
            get(plan.backend.lock("plan"));
            assertThat(get(plan.backend.eraseHistory("plan")).deletedVersions()).hasSize(1);
            VersionedPlan.assertHas(plan.ada.openExisting("plan", VersionedPlan.MAP), "draft");
            assertThat(plan.hasAttachment("not attached yet")).isTrue();
            SharedDocument<SharedMap> locked = get(plan.ada.openExisting("plan", VersionedPlan.MAP));
            until(locked::isReadOnly);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void aReplacedUserIsLeftNowhere(String kind) throws Exception {
        List<String> identity = List.of("cem-4417", "Cem Aydin", "cem@example.org");
        Place place = place(kind);
        try (VersionedPlan plan = new VersionedPlan(at(place));
                ThalwegClient manager = VersionedPlan.remote(plan.service.address(), MANAGER)) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            get(plan.ada.open("untouched")).close();
            int edited;
            try (ThalwegClient cem = ThalwegClient.at(ServiceEndpoint.at(plan.service.address(), "acme"),
                    new TokenIssuer("acme", VersionedPlan.KEY).provider(JsonObject.builder().put("id", identity.get(0))
                            .put("name", identity.get(1)).put("email", identity.get(2)).build(), Scopes.ALL));
                    SharedDocument<Dossier> document = Dossier.open(cem)) {
                get(cem.open("created")).close();
                edited = edit(document, dossier -> {
                    dossier.addOldComment("thread/first", identity.get(0), ": ");
                    dossier.threads().set("thread", JsonObject.builder().put("author", identity.get(0))
                            .put("name", identity.get(1)).put("time", 2).build());
                });
                get(cem.saveVersion("plan", "Commented"));
                fillSegment(plan, ada);
                summarize(plan);
            }
            int last = edit(ada, dossier -> dossier.text().insertText(0, "The "));
            assertThat(Traces.in(Traces.stored(place), identity)).isEqualTo(identity);
            Set<String> ids = new HashSet<>(new DocumentReader(plan.store, PLAN).ids());

            Author former = new Author("former-1", "Former user");
            assertThat(get(manager.replaceUser(identity.get(0), former))).containsExactly("created", "plan");
            assertThat(get(plan.ada.history("created")).periods().getLast().users()).containsExactly(former);

            assertThat(Traces.in(Traces.stored(place), identity)).isEmpty();
            ids.addAll(new DocumentReader(plan.store, PLAN).ids());
            assertThat(Traces.in(Traces.responses(plan.service.address(), READER, last, ids), identity)).isEmpty();
            assertThat(get(plan.ada.changes("plan", 0, edited)).getLast().user()).isEqualTo(former);
            assertThat(get(plan.ada.namedVersions("plan"))).extracting(NamedVersion::user).containsExactly(former);
            assertThat(get(manager.replaceUser(identity.get(0), former))).isEmpty();

            edit(ada, dossier -> dossier.text().insertText(0, "> "));
            summarize(plan);
            assertThat(shownToANewUser(plan)).isEqualTo(ada.read(Dossier::shown));
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    @Test
    void aLimitedTokenGetsNothingFromBeforeItsSummary() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            int clean = Dossier.addAndDeleteSecrets(ada, () -> {
                summarize(plan);
                get(plan.ada.saveVersion("plan", "Leaky"));
            });
            ada.close();
            until(() -> Version.latest(plan.store, PLAN).sequenceNumber() >= clean);
            Version first = Version.latest(plan.store, PLAN);
            long invited = (long) first.commit().seconds();
            until(() -> System.currentTimeMillis() / 1000 > invited);
            List<String> scopes = List.of(Scopes.READ, Scopes.WRITE, Scopes.historySince(invited));

            try (ThalwegClient guest = VersionedPlan.remote(plan.service.address(), scopes);
                    ThalwegClient inProcess = ThalwegClient.at(plan.service.server()
                            .access(new DocumentAccess("acme", JsonObject.of("id", JsonValue.of("guest")), scopes)))) {
                SharedDocument<Dossier> offline = Dossier.open(guest);
                get(offline.synced());
                offline.disconnect();
                offline.edit(dossier -> dossier.text().insertText(0, "Guest: "));
                SharedDocument<Dossier> again = Dossier.open(plan.ada);
                Handle file = get(again.uploadBlob(new byte[] {7}));
                int later = edit(again, dossier -> {
                    dossier.text().insertText(11, "ask");
                    dossier.values().set("file", file.toJson());
                });
                NamedVersion version = get(plan.ada.saveVersion("plan", "Later"));
                offline.connect();
                get(offline.synced());
                assertThat(offline.<String>read(dossier -> dossier.text().getText()))
                        .isEqualTo("Guest: Gate code: ask");
                assertThat(get(offline.readBlob(file))).containsExactly(7);
                summarize(plan);

                String leaky = get(plan.ada.namedVersions("plan")).getLast().id();
                for (ThalwegClient limited : List.of(guest, inProcess)) {
                    assertThat(get(limited.namedVersions("plan"))).containsExactly(version);
                    assertThat(get(limited.history("plan")).oldest()).isEqualTo(first.sequenceNumber());
                    assertThat(get(limited.versions("plan")).getLast().id()).isEqualTo(first.id());
                    get(limited.openAt("plan", later, Dossier.TYPE)).close();
                    get(limited.openVersion("plan", version.id(), Dossier.TYPE)).close();
                    assertFails(limited.openVersion("plan", leaky, Dossier.TYPE), 404, leaky);
                    assertFails(limited.openAt("plan", clean - 1, Dossier.TYPE), 410, "oldest");
                    assertFails(limited.restore("plan", clean - 1), 410, "oldest");
                    assertFails(limited.saveVersion("plan", "Mine", clean - 1), 410, "oldest");
                }
            }
            List<String> ids = new DocumentReader(plan.store, PLAN).ids();
            String address = plan.service.address();
            assertThat(Traces.in(Traces.responses(address, READER, head(plan), ids), Dossier.EDITED))
                    .isEqualTo(Dossier.EDITED);
            assertThat(Traces.responses(address, scopes, head(plan), ids)).contains("Gate code", "Later")
                    .doesNotContain(Dossier.EDITED).doesNotContain("Leaky");
            try (ThalwegClient mistyped = VersionedPlan.remote(address, List.of(Scopes.READ, "history:since:May"))) {
                assertFails(mistyped.history("plan"), 403, "history:since:May");
            }
        }
    }
}
