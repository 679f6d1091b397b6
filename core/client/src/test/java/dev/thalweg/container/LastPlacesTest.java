package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.Scopes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The in-memory service knows the last places of data structures also after a client has written a summary. */
class LastPlacesTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("plots", SharedMap.TYPE)
            .object("fees", SharedMap.TYPE).build();

    private final Rig rig = new Rig(SCHEMA, SharedMap.TYPE);

    @Test
    void aLimitedTokenCanPutBackWhatItHasRemoved() {
        Container chair = rig.create().container;
        SharedMap plot = chair.create(SharedMap.TYPE);
        JsonValue handle = chair.handle(plot).toJson();
        chair.object("plots", SharedMap.TYPE).set("north", handle);
        rig.service.advance(1_000);
        Rig.Peer gardener = limited();
        SharedMap plots = gardener.container.object("plots", SharedMap.TYPE);
        plots.delete("north");
        rig.service.advance(1_000);
        RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
        rig.join(Rig.SUMMARIZER).container.summarize(summary);
        rig.service.advance(1_000);
        assertThat(summary.get()).isNotNull();

        // This is applied before it is rejected, so the service loads its replica again.
        gardener.container.object("fees", SharedMap.TYPE).set("north", JsonValue.of(0));
        rig.service.advance(1_000);
        plots.set("north", handle);
        rig.service.advance(1_000);
        assertThat(gardener.rejected).singleElement().satisfies(edit -> assertThat(edit.reason()).contains("fees"));
        assertThat(chair.object("plots", SharedMap.TYPE).get("north")).isEqualTo(handle);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstLimitedTokenCanPutBackWhatWasRemovedBeforeItCame(boolean fromTheStart) {
        Rig.Peer chair = fromTheStart ? rig.detached() : rig.create();
        SharedMap plots = chair.container.object("plots", SharedMap.TYPE);
        SharedMap fees = chair.container.object("fees", SharedMap.TYPE);
        JsonValue plot = chair.container.handle(chair.container.create(SharedMap.TYPE)).toJson();
        JsonValue fee = chair.container.handle(chair.container.create(SharedMap.TYPE)).toJson();
        plots.set("north", plot);
        fees.set("north", fee);
        if (fromTheStart) {
            rig.attach(chair);
        }
        rig.service.advance(1_000);
        plots.delete("north");
        fees.delete("north");
        rig.service.advance(1_000);

        Rig.Peer gardener = limited();
        gardener.container.object("plots", SharedMap.TYPE).set("north", plot);
        rig.service.advance(1_000);
        gardener.container.object("plots", SharedMap.TYPE).set("south", fee);
        rig.service.advance(1_000);
        assertThat(plots.keys()).containsExactly("north");
        assertThat(gardener.rejected).singleElement().satisfies(edit -> assertThat(edit.reason()).contains("fees"));
    }

    private Rig.Peer limited() {
        LoopbackLink link = rig.service.link(JsonObject.of("id", JsonValue.of("gardener")),
                List.of(Scopes.READ, "part:write:plots"));
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, SCHEMA, loaded);
        rig.service.advance(1_000);
        return new Rig.Peer(link, loaded.get());
    }
}
