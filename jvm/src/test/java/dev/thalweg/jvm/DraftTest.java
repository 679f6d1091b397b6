package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Drafts of typed documents, with rules and limited tokens. */
class DraftTest {
    record Job(@Identifier String id, String title, int hours) {}

    record Jobs(List<Job> open) {}

    record Yard(TypedTree<Jobs> jobs, SharedString notes) {
        static final DocumentType<Yard> TYPE = DocumentType
                .of(parts -> new Yard(parts.tree("jobs", TreeTypes.of("yard", Jobs.class)),
                        parts.object("notes", SharedString.TYPE)));

        TypedArrayNode<Job> open() {
            return jobs.root().array("open", Job.class);
        }

        void estimate(int index, int hours) {
            open().get(index).update(old -> new Job(old.id(), old.title(), hours));
        }

        String shown() {
            return open().values().stream().map(job -> job.title() + " " + job.hours()).toList() + notes.getText();
        }
    }

    private static final String START = "[Caulk 1, Paint 1]";

    private volatile boolean ruleFails;
    private final InMemoryService service = ThalwegClient.inMemory()
            .rule(EditRule.of(Yard.TYPE, id -> id.equals("yard"), edit -> {
                if (ruleFails) {
                    throw new IllegalStateException("the price list is unavailable");
                }
                if (edit.after().open().values().stream().anyMatch(job -> job.hours() > 40)) {
                    edit.reject("hours", "A job takes at most 40 hours");
                }
            }));
    private final ThalwegClient backend = service.client("backend");
    private final SharedDocument<Yard> yard = service.client("Ines").open("yard", Yard.TYPE, first -> first.jobs()
            .initialize(new Jobs(List.of(new Job("a", "Caulk", 1), new Job("b", "Paint", 1))))).join();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void warnsOfManyOpenDrafts() {
        try (Logged log = new Logged(Draft.class)) {
            for (int i = 0; i < 100; i++) {
                backend.draft("yard", Yard.TYPE).join().close();
            }
            assertThat(log.records).isEmpty();
            for (int i = 0; i < 110; i++) {
                var unused = backend.draft("yard", Yard.TYPE).join();
            }
            assertThat(log.records).singleElement().satisfies(
                    warning -> assertThat(warning.getMessage()).contains("100 drafts", "document yard"));
        }
    }

    @Test
    void onlyTheLogHasTheExceptionOfARule() {
        Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join();
        draft.edit(now -> now.estimate(0, 2));
        CompletableFuture<String> reason = new CompletableFuture<>();
        var unused = draft.onDeferredEdit(edit -> {
            if (edit != null) {
                reason.complete(edit.reason());
                edit.discard();
            }
        });
        try (Logged log = new Logged(InMemoryService.class)) {
            ruleFails = true;
            assertFails(draft.merge(), 403, "could not be checked");
            assertThat(reason).isCompletedWithValue("The edit could not be checked");
            assertThat(log.records.get(0).getThrown()).hasMessage("the price list is unavailable");
        }
    }

    private String shown() {
        service.settled().join();
        return yard.read(Yard::shown);
    }

    private static void assertFails(CompletableFuture<?> future, int code, String message) {
        assertThatThrownBy(future::join).cause().hasMessageContaining(message).isInstanceOfSatisfying(
                ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(code));
    }

    @Test
    void anUpdateFromAnEarlierValueKeepsWhatOthersDidSince() {
        Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join();
        Jobs revised = new Jobs(draft.<List<Job>>read(now -> now.open().values()).stream()
                .map(job -> new Job(job.id(), job.title(), 8)).toList());
        yard.edit(now -> {
            now.open().get(0).update(old -> new Job(old.id(), "Caulk the deck", old.hours()));
            now.open().add(new Job("c", "Rig", 2));
            now.notes().insertText(0, "Dry dock");
        });
        yard.synced().join();
        draft.edit(now -> now.jobs().root().update(old -> revised));
        int merged = draft.merge().join();

        assertThat(shown()).isEqualTo("[Caulk the deck 8, Paint 8, Rig 2]Dry dock").isEqualTo(draft.read(Yard::shown));
        assertThat(backend.changes("yard", merged - 1, merged).join()).singleElement()
                .satisfies(edit -> assertThat(edit.user().id()).isEqualTo("backend"));
        draft.closed().join();
        assertThatThrownBy(() -> draft.edit(now -> now.estimate(0, 9))).hasMessageContaining("the draft was merged");
    }

    @Test
    void aDraftCanBeginAtAnEarlierPoint() {
        int point;
        try (Draft<Yard> read = backend.draft("yard", Yard.TYPE).join()) {
            point = read.sequenceNumber();
        }
        yard.edit(now -> now.estimate(1, 5));
        yard.synced().join();
        try (Draft<Yard> draft = backend.draft("yard", point, Yard.TYPE).join()) {
            assertThat(draft.<String>read(Yard::shown)).isEqualTo(START);
            assertFails(draft.mergeIfUnchanged(), 409, "was edited after sequence number " + point);
            draft.edit(now -> now.estimate(0, 3));
            draft.merge().join();
        }
        assertThat(shown()).isEqualTo("[Caulk 3, Paint 5]");
        assertFails(backend.draft("yard", 1000, Yard.TYPE), 400, "");
        assertFails(backend.draft("dock", Yard.TYPE), 404, "dock");
    }

    @Test
    void aRejectedDraftLeavesNoTraceAndCanBeCorrected() {
        List<RejectedEdit> rejected = new CopyOnWriteArrayList<>();
        Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join();
        var unused = draft.onRejectedEdit(rejected::add);
        draft.edit(now -> now.notes().insertText(0, "Estimated"));
        draft.edit(now -> now.estimate(0, 41));
        assertFails(draft.merge(), 403, "A job takes at most 40 hours");
        assertThat(rejected).singleElement().extracting(RejectedEdit::field).isEqualTo("hours");
        assertThat(shown()).isEqualTo(START);
        assertThat(backend.changes("yard", 0, yard.sequenceNumber()).join()).isEmpty();
        assertThat(draft.<String>read(Yard::shown)).isEqualTo("[Caulk 41, Paint 1]Estimated");

        assertThat(draft.undo()).isTrue();
        draft.edit(now -> now.estimate(1, 40));
        draft.mergeIfUnchanged().join();
        assertThat(shown()).isEqualTo("[Caulk 1, Paint 40]Estimated");
    }

    @Test
    void aLimitedTokenRejectsTheWholeDraft() {
        ThalwegClient limited = service.client(JsonObject.of("id", JsonValue.of("writer")),
                List.of(Scopes.READ, "part:write:notes"));
        Draft<Yard> draft = limited.draft("yard", Yard.TYPE).join();
        assertThat(List.of(draft.canEdit("notes"), draft.canEdit("jobs"))).containsExactly(true, false);
        draft.edit(now -> now.notes().insertText(0, "Estimated"));
        draft.edit(now -> now.estimate(0, 2));
        assertFails(draft.merge(), 403, "jobs");
        assertThat(shown()).isEqualTo(START);

        ThalwegClient viewer = service.client(JsonObject.of("id", JsonValue.of("viewer")), List.of(Scopes.READ));
        assertThat(viewer.draft("yard", Yard.TYPE).join().isReadOnly()).isTrue();
    }

    @Test
    void closingDiscardsADraftButWaitsForItsMerge() {
        try (Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join()) {
            draft.edit(now -> now.estimate(0, 2));
        }
        assertThat(shown()).isEqualTo(START);
        CompletableFuture<Integer> merged;
        try (Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join()) {
            draft.edit(now -> now.estimate(1, 2));
            merged = draft.merge();
        }
        assertThat(merged).isCompleted();
        assertThat(shown()).isEqualTo("[Caulk 1, Paint 2]");
    }

    @Test
    void aDraftWithoutEditsSendsNothing() {
        service.settled().join();
        int before = yard.sequenceNumber();
        assertThat(backend.draft("yard", Yard.TYPE).join().merge().join()).isEqualTo(before);
        service.settled().join();
        assertThat(yard.sequenceNumber()).isEqualTo(before);
    }

    @Test
    void aDeferredDraftWaitsUntilItIsDiscarded() {
        Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join();
        draft.edit(now -> now.estimate(0, 2));
        ruleFails = true;
        var unused = draft.onDeferredEdit(edit -> {
            if (edit != null) {
                assertThat(draft.isReadOnly()).isTrue();
                edit.discard();
            }
        });
        assertFails(draft.merge(), 403, "could not be checked");
        assertThat(shown()).isEqualTo(START);
    }

    @Test
    void editsOfARemovedNodeAreReturned() {
        List<String> returned = new CopyOnWriteArrayList<>();
        Draft<Yard> draft = backend.draft("yard", Yard.TYPE).join();
        draft.onReturnedWork(work -> returned.add(work.document().shown()));
        draft.edit(now -> now.estimate(0, 7));
        yard.edit(now -> now.open().remove(0));
        yard.synced().join();
        draft.merge().join();
        assertThat(shown()).isEqualTo("[Paint 1]");
        await().untilAsserted(() -> assertThat(returned).containsExactly("[Caulk 7, Paint 1]"));
    }

    @Test
    void missingPartsAreAddedBeforeTheDraftIsOpened() {
        backend.open("shed").join().close();
        assertFails(backend.draft("shed", DocumentType.of(parts -> parts.object("log", SharedString.TYPE))), 422,
                "log");
        DocumentType<SharedString> later = DocumentType.of(parts -> {
            parts.object("root", SharedMap.TYPE);
            return parts.object("log", SharedString.TYPE);
        });
        Draft<SharedString> draft = backend.draft("shed", later).join();
        draft.edit(log -> log.insertText(0, "Swept"));
        draft.mergeIfUnchanged().join();
        assertThat(backend.<SharedString, String>read("shed", later, SharedString::getText).join()).isEqualTo("Swept");
    }

    @Test
    void queuesNeedAConnection() {
        DocumentType<ConsensusQueue> type = DocumentType.of(parts -> parts.object("orders", ConsensusQueue.TYPE));
        backend.open("orders", type).join().close();
        Draft<ConsensusQueue> draft = backend.draft("orders", type).join();
        assertThatThrownBy(() -> draft.edit(orders -> orders.add(JsonValue.of("oakum"), added -> {})))
                .hasMessageContaining("a draft cannot edit channel \"orders\"");
    }
}
