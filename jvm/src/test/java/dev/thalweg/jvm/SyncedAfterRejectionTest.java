package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.jvm.internal.client.AbstractDocument;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each rejection reaches a listener or a caller, and takes only its own edit. */
class SyncedAfterRejectionTest {
    private static final DocumentType<TypedMap<String>> TYPE = DocumentType
            .of(parts -> parts.map("berths", Codecs.STRING));
    private static final String REASON = "Berth 13 is closed";

    private volatile boolean rejectsAll;
    private final InMemoryService service = ThalwegClient.inMemory().rule(EditRule.of(TYPE, id -> true, edit -> {
        if (rejectsAll || edit.after().keys().contains("13")) {
            edit.reject(REASON);
        }
    }));
    private final SharedDocument<TypedMap<String>> marina = service.client("Ines").open("marina", TYPE).join();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void theFirstCallAfterAnUnreceivedRejectionFails() {
        editAndWaitForTheRejection();
        assertRejected(marina.synced());
        marina.synced().join();
    }

    @Test
    void aWaitingCallReceivesTheRejection() {
        marina.disconnect();
        marina.edit(berths -> berths.set("13", "Tern"));
        CompletableFuture<?> waiting = marina.synced();
        marina.connect();
        assertRejected(waiting);
        marina.synced().join();
    }

    @Test
    void aCancelledCallDoesNotReceiveIt() {
        marina.disconnect();
        marina.edit(berths -> berths.set("13", "Tern"));
        marina.synced().cancel(false);
        marina.connect();
        await().until(() -> !marina.isDirty());
        assertRejected(marina.synced());
    }

    @Test
    void aListenerReceivesTheRejectionEvenIfItIsAddedLater() {
        editAndWaitForTheRejection();
        List<String> reasons = new ArrayList<>();
        var unused = marina.onRejectedEdit(edit -> reasons.add(edit.reason()));
        marina.synced().join();
        editAndWaitForTheRejection();
        marina.synced().join();
        assertThat(reasons).containsExactly(REASON, REASON);
    }

    @Test
    void closeSendsTheEditsAfterARejectedOne() {
        marina.disconnect();
        marina.edit(berths -> berths.set("13", "Tern"));
        marina.edit(berths -> berths.set("14", "Skua"));
        ((AbstractDocument<?>) marina).platform().execute(() -> {
            marina.connect();
            marina.close();
        });
        assertRejected(marina.closed());
        assertThat(storedBerths()).containsExactly("14");
    }

    @Test
    void tasksThatAreWaitingMakeSeparateEdits() {
        marina.disconnect();
        marina.read(berths -> {
            for (String berth : List.of("12", "13", "14")) {
                ((AbstractDocument<?>) marina).platform().executor().execute(() -> berths.set(berth, "Tern"));
            }
            return berths;
        });
        marina.connect();
        await().until(() -> !marina.isDirty());
        assertThat(storedBerths()).containsExactlyInAnyOrder("12", "14");
    }

    @Test
    void anUploadFailsWithTheReason() {
        rejectsAll = true;
        assertRejected(marina.uploadBlob(new byte[] {9}));
        marina.synced().join();
    }

    private void editAndWaitForTheRejection() {
        marina.edit(berths -> berths.set("13", "Tern"));
        await().until(() -> !marina.isDirty());
    }

    private List<String> storedBerths() {
        return service.client("Omar").open("marina", TYPE).join().read(berths -> List.copyOf(berths.keys()));
    }

    private static void assertRejected(CompletableFuture<?> call) {
        assertThatThrownBy(call::join).cause().hasMessageContaining(REASON).isInstanceOfSatisfying(
                ServiceException.class, refusal -> assertThat(refusal.failure().code()).isEqualTo(403));
    }
}
