package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.Dossier.edit;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.DuplicateResult;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.copy.DocumentReader;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a duplicate has of its original, in responses and in the storage, and who can make one. */
class DuplicateTest {
    private record Review(SharedString text, Comments comments) {
        static final DocumentType<Review> TYPE = DocumentType
                .of(parts -> new Review(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    }

    private VersionedPlan plan;

    @BeforeEach
    void start() throws Exception {
        plan = new VersionedPlan(at(null).rule(
                Comments.rule("comments", id -> id.startsWith("review"), edit -> edit.userId().equals("backend"))));
    }

    @AfterEach
    void stop() throws Exception {
        plan.close();
    }

    private static <T> Consumer<T> unchanged() {
        return copy -> {};
    }

    private String stored(String id) throws Exception {
        DocumentKey key = new DocumentKey("acme", id);
        StringBuilder contents = new StringBuilder();
        for (String object : new DocumentReader(plan.store, key).ids()) {
            contents.append(new String(plan.store.object(key, object).body(), UTF_8));
        }
        assertThat(plan.store.header(key).headSequenceNumber()).isZero();
        return contents.toString();
    }

    @Test
    void hasNothingThatWasRemovedBeforeOrByTheEdit() throws Exception {
        SharedDocument<Dossier> original = Dossier.open(plan.ada);
        Handle logo = get(original.uploadBlob("kept-logo".getBytes(UTF_8)));
        edit(original, dossier -> {
            dossier.values().set("logo", logo.toJson());
            dossier.addOldComment("t/c", "ada", "secret-surroundings");
        });
        Dossier.addAndDeleteSecrets(original, () -> {
            get(plan.ada.duplicate("plan", "whole", Dossier.TYPE, unchanged()));
            get(plan.ada.duplicate("plan", "edited", Dossier.TYPE, dossier -> {
                dossier.text().removeText(11, 22);
                dossier.list().root().remove(1, 2);
                dossier.table().removeRows(0, 1);
                List.of("value", "file", "card").forEach(dossier.values()::delete);
            }));
        });
        assertThat(get(plan.backend.duplicate("plan", "later", Dossier.TYPE, unchanged())).retained()).isEmpty();
        get(plan.ada.duplicate("edited", "second", Dossier.TYPE, unchanged()));

        assertThat(stored("whole")).contains(Dossier.DELETED);
        for (String id : List.of("edited", "later", "second")) {
            assertThat(stored(id)).as(id).contains("kept-logo").doesNotContain("secret");
            assertThat(get(plan.ada.history(id)).periods()).singleElement().returns(0, EditingPeriod::sequenceNumber);
            try (SharedDocument<Dossier> copy = get(plan.ada.openExisting(id, Dossier.TYPE))) {
                assertThat(copy.read(Dossier::shown)).isEqualTo(original.read(Dossier::shown));
                assertThat(get(copy.readBlob(logo))).asString(UTF_8).isEqualTo("kept-logo");
            }
        }
    }

    @Test
    void theEditCanAddContentAndPartsWhichAreThenEditedAsUsual() {
        DocumentType<SharedMap> notes = DocumentType.of(parts -> {
            parts.object("values", SharedMap.TYPE);
            return parts.object("notes", SharedMap.TYPE);
        });
        edit(Dossier.open(plan.ada), dossier -> dossier.list().root().add(TreeContent.of("second")));
        String id = get(plan.ada.duplicate("plan", null, Dossier.TYPE, dossier -> {
            dossier.list().root().add(TreeContent.of("third"));
            SharedString card = dossier.objects().create(SharedString.TYPE);
            card.insertText(0, "new card");
            dossier.values().set("card", dossier.objects().handle(card).toJson());
        })).id();
        get(plan.ada.duplicate(id, "copy", notes, map -> map.set("title", JsonValue.of("Copy"))));

        SharedDocument<Dossier> ada = get(plan.ada.openExisting("copy", Dossier.TYPE));
        SharedDocument<Dossier> backend = get(plan.backend.openExisting("copy", Dossier.TYPE));
        edit(ada, dossier -> dossier.list().root().add(TreeContent.of("fourth")));
        until(() -> backend.read(Dossier::shown).contains("[\"first\",\"second\",\"third\",\"fourth\"]"));
        assertThat(backend.<String>read(dossier -> dossier.objects()
                .find(Handle.read(dossier.values().get("card")), SharedString.TYPE).orElseThrow().getText()))
                .isEqualTo("new card");
        assertThat(get(plan.ada.<SharedMap, JsonValue>read("copy", notes, map -> map.get("title"))))
                .isEqualTo(JsonValue.of("Copy"));
    }

    @Test
    void reportsQuotationsOfRemovedText() throws Exception {
        Author author = new Author("ada", "Ada");
        SharedDocument<Review> review = get(
                plan.ada.open("review", Review.TYPE, first -> first.text.insertText(0, "Cause otter-52 secret-words")));
        review.edit(now -> List.of("Cause", "otter-52", "secret-words")
                .forEach(words -> now.comments.add(now.text, words, author, "About " + words.length())));
        get(review.synced());
        List<String> threads = review.read(now -> now.comments.threads().stream().map(thread -> thread.id()).toList());

        DuplicateResult result = get(plan.backend.duplicate("review", "review-2", Review.TYPE, copy -> {
            copy.comments.delete(threads.get(2));
            copy.text.removeText(5, 27);
        }));
        assertThat(result.retained())
                .containsExactly("comments: the thread " + threads.get(1) + " may quote removed text");
        assertThat(stored("review-2")).contains("otter-52", "About 5").doesNotContain("secret", "About 12", "around");

        try (ThalwegClient ben = ThalwegClient.at(ServiceEndpoint.at(plan.service.address(), "acme"),
                new TokenIssuer("acme", VersionedPlan.KEY).provider(JsonObject.of("id", JsonValue.of("ben")),
                        Scopes.ALL))) {
            assertFails(ben.duplicate("review", "review-3", Review.TYPE, unchanged()), 422, "can only have comments");
            get(ben.duplicate("review", "review-3", Review.TYPE, copy -> threads.forEach(copy.comments::delete)));
        }
    }

    @Test
    void dropsRemovedEntriesOrReportsThem() throws Exception {
        record Sets(SharedTwoPhaseSet codes, SharedOrMap owners) {}
        DocumentType<Sets> type = DocumentType.of(parts -> new Sets(parts.object("codes", SharedTwoPhaseSet.TYPE),
                parts.object("owners", SharedOrMap.REGISTER)));
        get(plan.ada.open("sets", type, sets -> {
            sets.codes.add("a");
            sets.owners.set("a", JsonValue.of("secret-owner"));
        }));
        assertThat(get(plan.ada.duplicate("sets", null, type, unchanged())).retained()).isEmpty();
        assertThat(get(plan.ada.duplicate("sets", "copy", type, sets -> {
            sets.codes.remove("a");
            sets.owners.remove("a");
        })).retained()).containsExactly("codes: this data type keeps removed entries");
        assertThat(stored("copy")).doesNotContain("secret");
    }

    @Test
    void createsNothingAfterAFailure() {
        Dossier.open(plan.ada);
        RuntimeException failure = new IllegalStateException("no");
        assertThatThrownBy(() -> get(plan.ada.duplicate("plan", "copy", Dossier.TYPE, dossier -> {
            throw failure;
        }))).cause().isSameAs(failure);
        assertFails(plan.ada.duplicate("none", "copy", Dossier.TYPE, unchanged()), 404, "none");
        assertFails(plan.ada.duplicate("plan", "copy", VersionedPlan.MAP, unchanged()), 422, "root");
        assertFails(plan.ada.duplicate("plan", "plan", Dossier.TYPE, unchanged()), 409, "exists");
        assertFails(plan.ada.openExisting("copy", Dossier.TYPE), 404, "copy");
    }

    @Test
    void needsTheRightsToReadTheOriginalAndToCreateTheCopy() throws Exception {
        Dossier.addAndDeleteSecrets(Dossier.open(plan.ada), () -> {});
        for (List<String> scopes : List.of(List.of(Scopes.READ), List.of(Scopes.READ, "part:write:text"))) {
            try (ThalwegClient limited = VersionedPlan.remote(plan.service.address(), scopes)) {
                assertFails(limited.duplicate("plan", "copy", Dossier.TYPE, unchanged()), 403, "doc:");
            }
        }
        try (ThalwegClient recent = VersionedPlan.remote(plan.service.address(),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.historySince(System.currentTimeMillis() / 1000)))) {
            get(recent.duplicate("plan", "copy", Dossier.TYPE, unchanged()));
            assertThat(stored("copy")).contains("Gate code").doesNotContain("secret");
        }
    }
}
