package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration stores the initial value of an added tree while another first writer is offline. */
class AddedTreeTest {
    record Visits(List<String> names) {}

    private static final DocumentType<TypedTree<Visits>> TYPE = DocumentType.of(parts -> {
        parts.object("root", SharedMap.TYPE);
        return parts.tree("visits", TreeTypes.of("survey", Visits.class), new Visits(List.of("first")));
    });

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothKeepTheirEdits(boolean erased, @TempDir Path folder) throws Exception {
        try (EmbeddedService service = Setting.MEMORY_EMBEDDED.builders(folder).get().start();
                ThalwegClient reader = remote(service.address(), "ben", List.of(Scopes.READ))) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("weir")).close();
            var offline = get(service.client("ada").openExisting("weir", TYPE));
            get(offline.synced());
            var viewer = get(reader.openExisting("weir", TYPE));
            offline.disconnect();
            offline.edit(tree -> add(tree, "offline"));

            assertThat(get(backend.migrate(Migration.of("nothing", TYPE, id -> true, (id, tree) -> {}))).changed())
                    .isZero();
            assertThat(names(viewer)).containsExactly("first");
            if (erased) {
                get(backend.eraseHistory("weir"));
                // After an erasure, an offline edit only fits a tree that nobody has changed.
                offline.connect();
                get(offline.synced());
            }
            assertThat(
                    get(backend.migrate(Migration.of("visit", TYPE, id -> true, (id, tree) -> add(tree, "migrated"))))
                            .changed())
                    .isOne();
            offline.connect();
            get(offline.synced());

            List<String> stored = get(backend.read("weir", TYPE, tree -> tree.root().value().names()));
            assertThat(stored).containsExactlyInAnyOrder("first", "migrated", "offline");
            until(() -> names(viewer).equals(stored) && names(offline).equals(stored));
        }
    }

    private static void add(TypedTree<Visits> tree, String name) {
        var names = tree.root().array("names", String.class);
        if (!names.values().contains(name)) {
            names.add(name);
        }
    }

    private static List<String> names(SharedDocument<TypedTree<Visits>> document) {
        return document.read(tree -> tree.root().value().names());
    }
}
