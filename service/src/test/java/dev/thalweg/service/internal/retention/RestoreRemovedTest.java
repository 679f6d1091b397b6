package dev.thalweg.service.internal.retention;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.RevertRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore brings back what the service has deleted since. */
class RestoreRemovedTest {
    private static final DocumentType<Container> TYPE = DocumentType
            .of(ContainerSchema.builder().object("plan", SharedMap.TYPE).build());
    private static final byte[] PHOTO = {1, 2, 3};

    @TempDir
    Path folder;

    private static SharedMap plan(Container container) {
        return container.object("plan", SharedMap.TYPE);
    }

    @Test
    void aNamedVersionComesBackAfterGarbageCollectionAndRetention() throws Exception {
        collectAndRestore(new Place.Folder(folder));
    }

    @Test
    @Tag("slow")
    void alsoInPostgresql() throws Exception {
        collectAndRestore(new Place.Database(TestDatabase.create()));
    }

    @Test
    void aRevertBringsBackWhatWasCollectedAsLongAsTheHistoryHasItsEdit() throws Exception {
        try (EmbeddedService service = VersionedPlan.at(new Place.Folder(folder)).collectAfter(Duration.ofSeconds(1))
                .start(); ThalwegClient ada = service.client("ada")) {
            SharedDocument<Container> trip = join(ada.open("trip", TYPE));
            Handle photo = join(trip.uploadBlob(PHOTO));
            trip.edit(container -> fill(container, photo));
            join(trip.synced());
            JsonObject filled = trip.read(RestoreRemovedTest::content);
            Handle notes = trip.read(container -> Handle.read(plan(container).get("notes")));
            int before = trip.sequenceNumber();
            trip.edit(container -> plan(container).clear());
            join(trip.synced());
            RevertRequest clearing = ada.revertRequest("trip",
                    join(ada.changes("trip", before, trip.sequenceNumber())));
            trip.close();
            await().atMost(Duration.ofMinutes(1)).until(
                    () -> join(ada.read("trip", TYPE, container -> container.resolve(notes) instanceof Resolved.Missing
                            && container.resolve(photo) instanceof Resolved.Missing)));

            assertThat(join(clearing.confirm(join(clearing.preview()))).omitted()).isEmpty();
            assertThat(join(ada.<Container, JsonObject>read("trip", TYPE, RestoreRemovedTest::content)))
                    .isEqualTo(filled);
            join(ada.eraseHistory("trip"));
            assertThatThrownBy(() -> join(clearing.send())).hasMessageContaining("no longer has the edit");
        }
    }

    private static void collectAndRestore(Place place) throws Exception {
        Supplier<EmbeddedService.Builder> builders = () -> VersionedPlan.at(place);
        Handle photo;
        NamedVersion version;
        JsonObject named;
        try (EmbeddedService service = builders.get().collectAfter(Duration.ofSeconds(1)).start();
                ThalwegClient ada = service.client("ada")) {
            SharedDocument<Container> trip = join(ada.open("trip", TYPE));
            photo = join(trip.uploadBlob(PHOTO));
            trip.edit(container -> fill(container, photo));
            join(trip.synced());
            named = trip.read(RestoreRemovedTest::content);
            Handle notes = trip.read(container -> Handle.read(plan(container).get("notes")));
            version = join(ada.saveVersion("trip", "Draft", trip.sequenceNumber()));
            trip.edit(container -> plan(container).clear());
            join(trip.synced());
            trip.edit(container -> plan(container).set("later", JsonValue.of(true)));
            join(trip.synced());
            trip.close();
            await().atMost(Duration.ofMinutes(1)).until(
                    () -> join(ada.read("trip", TYPE, container -> container.resolve(notes) instanceof Resolved.Missing
                            && container.resolve(photo) instanceof Resolved.Missing)));
        }
        try (EmbeddedService service = builders.get().start(); ThalwegClient ada = service.client("ada")) {
            var unused = new DocumentCleaner(ServerAccess.replicas(service.server()).store().managed(),
                    Duration.ofDays(1),
                    new Pause()).clean(new DocumentKey("acme", "trip"), System.currentTimeMillis() + 1e10);
            assertThatThrownBy(() -> join(ada.restore("trip", version.sequenceNumber() + 1)))
                    .hasMessageContaining("has been deleted");
            assertThat(join(ada.restore("trip", version.sequenceNumber())).omitted()).isEmpty();
            SharedDocument<Container> trip = join(ada.open("trip", TYPE));
            assertThat(trip.<JsonObject>read(RestoreRemovedTest::content)).isEqualTo(named);
            assertThat(join(trip.readBlob(photo))).isEqualTo(PHOTO);

            int restored = trip.sequenceNumber();
            int repeated = join(ada.restore("trip", version.sequenceNumber())).sequenceNumber();
            assertThat(join(ada.changes("trip", restored, repeated))).as("a repetition").isEmpty();
        }
    }

    /* The photo is behind a tree, which is behind a data store. */
    private static void fill(Container container, Handle photo) {
        SharedString notes = container.create(SharedString.TYPE);
        notes.insertText(0, "Pack the tent", JsonObject.of("bold", JsonValue.of(true)));
        notes.getIntervalCollection("marks").add(9, 12, JsonObject.of("intervalId", JsonValue.of("tent")));
        Handle album = container.addStore(List.of("album"),
                ContainerSchema.builder().object("photos", SharedTree.TYPE).build());
        container.channel(album.path() + "/photos", SharedTree.TYPE)
                .initialize(new TreeSchema(FieldSchema.required(TreeSchema.HANDLE), Map.of()), TreeContent.of(photo));
        plan(container).set("notes", container.handle(notes).toJson());
        plan(container).set("path", JsonValue.of(container.path(notes)));
        plan(container).set("album", album.toJson());
    }

    private static JsonObject content(Container container) {
        SharedMap plan = plan(container);
        String notes = Handle.read(plan.get("notes")).path();
        assertThat(plan.get("path")).isEqualTo(JsonValue.of(notes));
        return JsonObject.builder().put("keys", plan.size())
                .put("notes", container.channel(notes, SharedString.TYPE).snapshot())
                .put("photos", container.channel(Handle.read(plan.get("album")).path() + "/photos", SharedTree.TYPE)
                        .snapshot())
                .build();
    }
}
