package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.MAP;
import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release has a new part, which a rule lets only one user add. */
class NewPartTest {
    private record Plan(SharedMap root, SharedMap notes) {}

    private static final DocumentType<Plan> SECOND = DocumentType
            .of(parts -> new Plan(parts.object("root", SharedMap.TYPE), parts.object("notes", SharedMap.TYPE)));
    private static final Migration<Plan> ADD = Migration.of("notes", SECOND, id -> true, (id, plan) -> {});

    @Test
    void everybodyOpensTheDocumentAndFollowsThePartWhenItIsAdded(@TempDir Path folder) throws Exception {
        var rule = EditRule.of(MAP, id -> true, edit -> {
            if (!edit.userId().equals("owner") && edit.changes().stream().anyMatch(one -> one.part().equals("notes"))) {
                edit.reject("Only the owner keeps notes");
            }
        });
        List<Integer> projected = new CopyOnWriteArrayList<>();
        var sizes = Projection.of("sizes", SECOND, id -> true,
                state -> projected.add(state.read(plan -> plan.notes().size()))).withPause(Duration.ZERO);
        try (EmbeddedService service = Setting.MEMORY_EMBEDDED.builders(folder).get().rule(rule).projection(sizes)
                .start(); ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            get(ada.open("plan")).close();
            until(() -> projected.contains(0));
            List<Object> reports = new CopyOnWriteArrayList<>();
            List<SharedDocument<Plan>> pages = List.of(get(ada.openExisting("plan", SECOND)),
                    get(ada.openExisting("plan", SECOND, folder)),
                    get(service.client("backend").openExisting("plan", SECOND)));
            for (SharedDocument<Plan> page : pages) {
                page.onRejectedEdit(reports::add);
                page.onUnsentEdit(reports::add);
                page.onUnsentWork(reports::add);
                assertThat(page.canEdit("notes")).isFalse();
                page.edit(plan -> plan.root().set("key " + pages.indexOf(page), JsonValue.of(1)));
                get(page.synced());
            }
            assertThat(get(service.client("backend").migrate(ADD)).failed().get("plan")).contains("'notes'");

            ThalwegClient owner = service.client("owner");
            assertThat(get(owner.migrate(ADD)).changed()).isOne();
            SharedDocument<Plan> own = get(owner.openExisting("plan", SECOND));
            own.edit(plan -> plan.notes().set("first", JsonValue.of(1)));
            pages.forEach(page -> until(() -> page.canEdit("notes") && page.read(plan -> plan.notes().has("first"))));
            until(() -> projected.contains(1));
            assertThat(reports).isEmpty();
        }
    }
}
