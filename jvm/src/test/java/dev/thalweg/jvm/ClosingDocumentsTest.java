package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closing a document fails if it loses edits of which the program has not learned. */
class ClosingDocumentsTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType
            .of(parts -> parts.object("cargo", SharedMap.TYPE));
    private static final DocumentType<Container> NOTES = DocumentType
            .of(ContainerSchema.builder().object("notes", SharedMap.TYPE).build());

    private final InMemoryService service = ThalwegClient.inMemory()
            .rule(EditRule.of(TYPE, id -> id.equals("hold"), edit -> {
                if (edit.after().has("powder")) {
                    edit.reject("No powder on board");
                }
            }));
    private final ThalwegClient client = service.client("Ines");

    @AfterEach
    void close() {
        service.close();
    }

    private static <D extends SharedDocument<SharedMap>> D load(D hold, String cargo) {
        hold.edit(map -> map.set(cargo, JsonValue.of(1)));
        return hold;
    }

    private static SharedDocument<SharedMap> offline(SharedDocument<SharedMap> hold) {
        hold.disconnect();
        return load(hold, "rope");
    }

    private SharedDocument<SharedMap> open() {
        return client.open("hold", TYPE).join();
    }

    @Test
    void anUnsentEditFailsTheFirstCall() {
        SharedDocument<SharedMap> hold = offline(open());

        assertThatThrownBy(hold::close).isInstanceOf(ServiceException.class).hasMessageContaining("document hold");
        assertThat(hold.connectionState()).isEqualTo(ConnectionState.CLOSED);
        hold.close();
    }

    @Test
    void onTheClientsThreadTheFutureFails() {
        SharedDocument<SharedMap> hold = offline(open());
        CompletableFuture<?> closed = hold.closed();
        hold.edit(map -> hold.close());

        assertThatThrownBy(closed::join).hasCauseInstanceOf(ServiceException.class);
    }

    @Test
    void aRejectionFailsItUnlessItWasReported() {
        assertThatThrownBy(load(open(), "powder")::close).hasMessageContaining("No powder on board");

        SharedDocument<SharedMap> listening = open();
        listening.onRejectedEdit(edit -> {});
        load(listening, "powder").close();

        SharedDocument<SharedMap> receiving = open();
        receiving.onReturnedWork(work -> {});
        load(receiving, "powder").close();

        SharedDocument<SharedMap> waiting = load(open(), "powder");
        assertThatThrownBy(waiting.synced()::join).hasMessageContaining("No powder on board");
        waiting.close();
    }

    @Test
    void storedDiscardedAndDraftedEditsAreNoLoss(@TempDir Path store) {
        SharedDocument<SharedMap> discarded = offline(open());
        discarded.discardAndClose();
        discarded.closed().join();
        load(client.draft("hold", TYPE).join(), "rope").close();
        assertThat(client.read("hold", TYPE, map -> map.has("rope")).join()).isFalse();

        offline(client.open("hold", TYPE, store).join()).close();
        client.open("hold", TYPE, store).join().close();
        assertThat(client.read("hold", TYPE, map -> map.has("rope")).join()).isTrue();
    }

    @Test
    void closingTheClientDoesNotFail() {
        SharedDocument<SharedMap> hold = offline(open());
        client.close();

        assertThat(hold.closed()).isCompletedExceptionally();
    }

    @Test
    void workInADeletedPlaceFailsSyncedAndWaitsForItsListener() {
        SharedDocument<Container> own = client.open("log", NOTES).join();
        String path = own.read(container -> {
            SharedString note = container.create(SharedString.TYPE);
            container.object("notes", SharedMap.TYPE).set("monday", container.handle(note).toJson());
            return container.path(note);
        });
        own.synced().join();
        own.disconnect();
        own.edit(container -> container.channel(path, SharedString.TYPE).insertText(0, "Fog"));
        try (SharedDocument<Container> other = service.client("Jon").open("log", NOTES).join()) {
            other.edit(container -> container.object("notes", SharedMap.TYPE).delete("monday"));
        }
        own.connect();

        assertThatThrownBy(own.synced()::join).hasMessageContaining("deleted the place");
        List<ReturnedWork<Container>> returned = new ArrayList<>();
        own.onReturnedWork(returned::add);
        assertThat(returned).singleElement().satisfies(
                work -> assertThat(work.document().channel(path, SharedString.TYPE).getText()).isEqualTo("Fog"));
        own.synced().join();
        own.close();
    }
}
