package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.MAP;
import static dev.thalweg.server.ReplicaService.edit;
import static dev.thalweg.server.ReplicaService.set;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.ReplicaService.Writer;
import dev.thalweg.server.internal.session.BatchCheck;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The life of the service's replicas, and the checks and tasks that use them. */
class ReplicaTest {
    private ReplicaService service;

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private String start(ResourceLimits limits, BatchCheck... checks) throws Exception {
        service = new ReplicaService(limits);
        for (BatchCheck check : checks) {
            service.server.started().replicas().addCheck(check);
        }
        return service.create();
    }

    private static boolean mentions(Submission submission, String text) {
        return String.valueOf(submission.messages().getFirst().contents()).contains(text);
    }

    private static ReplicaBatch editOf(Submission submission) {
        return Objects.requireNonNull(submission.edit());
    }

    private static DocumentKey key(String id) {
        return new DocumentKey(TestServer.TENANT, id);
    }

    @Test
    void aCheckSeesTheUserAndTheStateBeforeAndAfterTheBatch() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        String id = start(ResourceLimits.DEFAULT, submission -> {
            SharedMap map = editOf(submission).replica().container().object("map", SharedMap.TYPE);
            seen.add(submission.claims().user().string("id") + " " + editOf(submission).operations().getFirst().path()
                    + " " + map.keys());
            editOf(submission).apply();
            seen.add(map.keys().toString());
            return Decision.ACCEPT;
        });
        service.writer(id, "ada").accepted(set("a", "1"));
        assertThat(seen).containsExactly("ada /A/_C []", "[a]");
    }

    @Test
    void aRejectionCostsAReloadOnlyIfTheBatchWasAppliedAndDoesNotWaitForIt() throws Exception {
        String id = start(ResourceLimits.DEFAULT, submission -> {
            if (mentions(submission, "applied")) {
                editOf(submission).apply();
            }
            return mentions(submission, "bad") ? new Decision.Reject("No") : Decision.ACCEPT;
        });
        Writer ada = service.writer(id, "ada");
        ada.accepted(set("a", "1"));
        assertThat(service.writer(id, "ben").refused(set("bad", "1"))).isEqualTo("403 Edit rejected: No");
        ada.accepted(set("b", "1"));
        assertThat(service.writer(id, "ben").refused(set("bad and applied", "1"))).isEqualTo("403 Edit rejected: No");
        assertThat(service.loads).hasValue(1);
        ada.accepted(set("c", "1"));
        assertThat(service.loads).hasValue(2);
        assertThat(service.keys(id)).containsExactly("a", "b", "c");
        assertThat(service.rejections).containsExactly("No", "No");
    }

    /* Returns the only writer of a document above 2 MiB, in which edits with the word "bad" are rejected. */
    private Writer writerOfLargeDocument(String id) throws Exception {
        service.server.started().replicas().addCheck(submission -> {
            editOf(submission).apply();
            return mentions(submission, "bad") ? new Decision.Reject("No") : Decision.ACCEPT;
        });
        Writer ada = service.writer(id, "ada");
        for (int i = 0; i < 8; i++) {
            ada.accepted(set("large" + i, '"' + "x".repeat(400_000) + '"'));
        }
        return ada;
    }

    @Test
    void inALargeDocumentOnlyTheFirstRejectionMakesOthersWaitForALoad() throws Exception {
        String id = start(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000));
        Writer ada = writerOfLargeDocument(id);
        service.writer(id, "ben").refused(set("bad", "1"));
        ada.accepted(set("a", "1"));

        for (String user : List.of("cy", "ben", "cy")) {
            await().until(() -> service.server.started().replicas().count() == 2);
            Writer other = service.writer(id, user);
            ada.accepted(set("before " + user, "1"));
            service.loading.acquire();
            try {
                other.refused(set("bad", "1"));
                ada.accepted(set("after " + user, "1"));
            } finally {
                service.loading.release();
            }
        }
        assertThat(service.keys(id)).contains("a", "before ben", "after ben", "before cy", "after cy")
                .doesNotContain("bad");
        assertThat(service.deferrals).isEmpty();
    }

    @Test
    void anEditAfterARejectionIsAnsweredIfTheMemoryHasRoomForOnlyOneReplica() throws Exception {
        String id = start(ResourceLimits.DEFAULT.with(Limit.REPLICA_MEMORY, 8 << 20));
        Writer ada = writerOfLargeDocument(id);
        Writer ben = service.writer(id, "ben");
        ada.refused(set("bad", "1"));

        ben.accepted(edit(MAP, "{\"type\":\"clear\"}"));

        assertThat(service.keys(id)).isEmpty();
        assertThat(service.loads).hasValue(2);
    }

    @Test
    void anEditDoesNotWaitForAnotherSpareIfTheFirstIsOutdated() throws Exception {
        String id = start(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000));
        writerOfLargeDocument(id);
        service.writer(id, "ben").refused(set("bad", "1"));
        assertThat(service.keys(id)).hasSize(8);
        Writer ben = service.writer(id, "ben");

        service.loading.acquire();
        try {
            ben.send(set("bad", "1"), "{}");
            await().until(service.loading::hasQueuedThreads);
            join(service.server.started().run(key(id), document -> {
                document.discardReplica();
                return true;
            }));
        } finally {
            service.loading.release();
        }

        assertThat(ben.nack()).startsWith("403");
        // The first replica, one after the rejection, the spare, and the one that has checked this edit.
        assertThat(service.loads).hasValue(4);
    }

    @Test
    void aUserWhoIsEditingDoesNotWaitForTheRejectionsOfManyNewOnes() throws Exception {
        List<String> checked = new CopyOnWriteArrayList<>();
        String id = start(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 60_000), submission -> {
            checked.add(submission.claims().user().string("id"));
            return Decision.ACCEPT;
        });
        Writer ada = writerOfLargeDocument(id);
        List<Writer> others = List.of(service.writer(id, "cy"), service.writer(id, "di"));
        service.writer(id, "ben").refused(set("bad", "1"));
        checked.clear();

        service.loading.acquire();
        try {
            for (Writer other : others) {
                other.send(set("bad", "1"), "{}");
                other.socket.ping();
            }
            ada.send(set("a", "1"), "{}");
            ada.socket.ping();
        } finally {
            service.loading.release();
        }
        for (Writer other : others) {
            assertThat(other.nack()).startsWith("403");
        }
        assertThat(checked).containsExactly("ada", "cy", "di");
    }

    @Test
    void aUserWhoCausesTooManyReloadsWaitsAndOthersDoNot() throws Exception {
        // One reload counts as at least 10 ms.
        String id = start(ResourceLimits.DEFAULT.with(Limit.REFUSAL_TIME, 5));
        assertThat(service.writer(id, "ben").refused(edit(MAP, "{}"))).startsWith("403");
        assertThat(service.writer(id, "ben").refused(edit(MAP, "{}"))).contains("429", "5 ms per minute");
        assertThat(service.loads).hasValue(1);
        service.writer(id, "ada").accepted(set("a", "1"));
    }

    @Test
    void aCheckThatThrowsAcceptsNothingAndLosesNothing() throws Exception {
        AtomicBoolean broken = new AtomicBoolean(true);
        String id = start(ResourceLimits.DEFAULT, submission -> {
            editOf(submission).apply();
            if (broken.getAndSet(false)) {
                throw new NoClassDefFoundError("of the application");
            }
            return Decision.ACCEPT;
        });
        Container container = join(service.containers.getContainer(id, ReplicaService.SCHEMA));
        join(service.containers.run(() -> container.object("text", SharedString.TYPE).insertText(0, "once")));
        join(service.containers.saved(container));
        assertThat(service.operations(id)).hasSize(1);
        assertThat(text(id)).isEqualTo("once");
        assertThat(service.failures).singleElement().isInstanceOf(NoClassDefFoundError.class);
        assertThat(service.deferrals).containsExactly("The edit could not be checked");
    }

    @Test
    void aSlowCheckIsGivenUpAndWhatItDoesLaterHasNoEffect() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        String id = start(ResourceLimits.DEFAULT.with(Limit.CHECK_TIME, 1000), submission -> {
            if (mentions(submission, "slow")) {
                release.join();
                editOf(submission).apply();
                interrupted.complete(Thread.currentThread().isInterrupted());
            }
            return Decision.ACCEPT;
        });
        Writer ada = service.writer(id, "ada");
        assertThat(service.writer(id, "ben").refused(set("slow", "1")))
                .isEqualTo("429 The edit could not be checked within 1000 ms");
        ada.accepted(set("a", "1"));
        release.complete(null);
        assertThat(join(interrupted)).isTrue();
        ada.accepted(set("b", "1"));
        assertThat(service.keys(id)).containsExactly("a", "b");
        assertThat(service.operations(id)).hasSize(2);
        assertThat(service.failures).singleElement().isInstanceOf(TimeoutException.class);
    }

    @Test
    void documentsWhoseChecksHangDelayNoOtherOne() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        String id = start(ResourceLimits.DEFAULT.with(Limit.CHECK_TIME, 600_000), submission -> {
            if (mentions(submission, "slow")) {
                release.join();
            }
            return Decision.ACCEPT;
        });
        try {
            // More than there are event loops or worker threads.
            for (int i = 0; i < 12; i++) {
                Writer stuck = service.writer(service.create(), "ben");
                stuck.send(set("slow", "1"), "{}");
                stuck.socket.ping();
            }
            service.writer(id, "ada").accepted(set("a", "1"));
        } finally {
            release.complete(null);
        }
    }

    @Test
    void replicasAreEvictedAndLoadedAgain() throws Exception {
        String id = start(ResourceLimits.DEFAULT.with(Limit.REPLICA_MEMORY, 1));
        Writer ada = service.writer(id, "ada");
        Writer ben = service.writer(service.create(), "ben");
        assertThat(service.server.started().replicas().count()).isZero();
        ada.accepted(edit(ReplicaService.TEXT, "{\"type\":0,\"pos1\":0,\"seg\":\"ab\"}"));
        ben.accepted(set("a", "1"));
        ada.accepted(edit(ReplicaService.TEXT, "{\"type\":0,\"pos1\":2,\"seg\":\"c\"}"));
        assertThat(service.loads.get()).isGreaterThanOrEqualTo(3);
        assertThat(service.server.started().replicas().count()).isOne();
        assertThat(text(id)).isEqualTo("abc");
        join(service.server.started().disconnect(key(id), "for a test"));
        assertThat(service.server.started().replicas().bytes()).isZero();
    }

    @Test
    void aFailedWriteLeavesNothingInTheReplica() throws Exception {
        String id = start(ResourceLimits.DEFAULT, submission -> {
            if (mentions(submission, "lost")) {
                service.store.failNextAppend();
            }
            return Decision.ACCEPT;
        });
        Writer ada = service.writer(id, "ada");
        ada.accepted(set("a", "1"));
        ada.send(set("lost", "1"), "{}");
        ada.socket.closed();
        assertThat(service.keys(id)).containsExactly("a");
    }

    @Test
    void aTaskSeesOnlyWhatIsDurable() throws Exception {
        String id = start(ResourceLimits.DEFAULT);
        Writer ada = service.writer(id, "ada");
        service.store.hold();
        ada.send(set("a", "1"), "{}");
        service.store.awaitHeld();
        CompletableFuture<Integer> ahead = service.server.started().run(key(id), document -> document.sequenceNumber()
                - Objects.requireNonNull(service.store.header(key(id))).headSequenceNumber());
        ada.send(set("b", "1"), "{}");
        ada.socket.ping();
        assertThat(ahead).isNotDone();
        service.store.release();
        assertThat(join(ahead)).isZero();
        assertThatThrownBy(
                () -> service.server.started().run(key("missing"), DocumentTask.OpenDocument::hasWriters).join())
                .hasCauseInstanceOf(NoSuchElementException.class);
    }

    @Test
    void aDocumentInAnotherFormatIsNotCheckedButChecksAreTold() throws Exception {
        List<String> reasons = new CopyOnWriteArrayList<>();
        start(ResourceLimits.DEFAULT, submission -> {
            reasons.add(submission.edit() + " " + submission.unreadable());
            return Decision.ACCEPT;
        });
        service.writer(service.server.create(), "ada").accepted("anything");
        assertThat(reasons).singleElement().asString().startsWith("null Defer").contains(".metadata");
    }

    /* The large document is stopped in the middle of its work again and again, so no time has to be measured. */
    @Test
    void aSmallDocumentIsEditedWhileOneWithAThousandCardsGetsTenThousandOperations() throws Exception {
        String small = start(ResourceLimits.DEFAULT);
        Writer beside = service.writer(small, "ada");
        Container board = join(service.containers.createContainer(ReplicaService.SCHEMA));
        List<SharedString> cards = new ArrayList<>();
        join(service.containers.run(() -> {
            for (int i = 0; i < 1000; i++) {
                cards.add(board.create(SharedString.TYPE));
                board.object("map", SharedMap.TYPE).set("card" + i, board.handle(cards.get(i)).toJson());
            }
        }));
        String id = join(service.containers.attach(board));
        join(service.containers.connected(board));
        for (int round = 0; round < 10; round++) {
            join(service.containers.run(() -> cards.forEach(card -> {
                card.insertText(0, "x");
                board.flush();
            })));
            String key = "round" + round;
            JsonValue acknowledged = join(
                    service.server.started().run(key(id), busy -> beside.accepted(set(key, "1"))));
            assertThat(acknowledged.toJson()).contains(key);
            join(service.containers.saved(board));
        }
        String path = join(service.containers.call(() -> board.path(cards.getLast())));
        String last = join(service.server.started().run(key(id), document -> Objects.requireNonNull(document.replica())
                .container().channel(path, SharedString.TYPE).getText()));
        assertThat(last).isEqualTo("x".repeat(10));
        assertThat(service.rejections).isEmpty();
        assertThat(service.deferrals).isEmpty();
    }

    private String text(String id) {
        return join(service.server.started().run(key(id), document -> Objects.requireNonNull(document.replica())
                .container().object("text", SharedString.TYPE).getText()));
    }
}
