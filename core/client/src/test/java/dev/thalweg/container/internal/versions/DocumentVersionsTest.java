package dev.thalweg.container.internal.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.LossyService;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Earlier versions at a service like Routerlicious, which stores the messages after a summary with it. */
class DocumentVersionsTest {
    private final Rig rig = new Rig();

    private static SharedMap map(Container container) {
        return container.object("gauges", SharedMap.TYPE);
    }

    @Test
    void messagesThatAreStoredWithASummaryBelongToTheVersion() {
        Peer ada = rig.create();
        for (int i = 1; i <= 5; i++) {
            map(ada.container).set("key", JsonValue.of(i));
            rig.service.settle();
        }
        List<SequencedMessage> log = rig.service.log(rig.documentId);
        LossyService service = new LossyService(ada);
        // One message is missing, and must be requested.
        service.logTail = List.of(log.get(log.size() - 4), log.get(log.size() - 2));
        DocumentVersions versions = new DocumentVersions(new ContainerServices(service.over(rig.service.link()),
                rig.timers, rig.ids, rig.types), rig.documentId);
        RecordedOutcome<Container> opened = new RecordedOutcome<>();
        versions.open("v", Rig.SCHEMA, opened);
        rig.service.settle();
        assertThat(map(opened.get()).get("key")).isEqualTo(JsonValue.of(4));
        assertThat(opened.get().connectionState()).isEqualTo(ConnectionState.DISCONNECTED);

        RecordedOutcome<String> copied = new RecordedOutcome<>();
        versions.copy("v", "copy", copied);
        rig.service.settle();
        rig.documentId = copied.get();
        Peer copy = rig.join();
        assertThat(map(copy.container).get("key")).isEqualTo(JsonValue.of(4));
        assertThat(copy.container.quorum().members()).hasSize(1);
    }
}
