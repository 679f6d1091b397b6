package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.SummaryNode;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a client that connects long after it has loaded a document without messages. */
class LateConnectionTest {
    private final Rig rig = new Rig();
    private final List<String> requests = new ArrayList<>();

    private Peer loadWithoutConnecting() {
        rig.found(ContainerRuntime.of(rig.detached().container).writer.create());
        rig.front = link -> new ServiceFactory() {
            @Override
            public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
                link.create(documentId, summary, outcome);
            }

            @Override
            public DocumentService open(String documentId) {
                DocumentService service = link.open(documentId);
                return (DocumentService) Proxy.newProxyInstance(getClass().getClassLoader(),
                        new Class<?>[] {HistoryService.class}, (proxy, method, arguments) -> {
                            requests.add(method.getName());
                            return method.invoke(service, arguments);
                        });
            }
        };
        LoopbackLink link = rig.service.link();
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, Rig.SCHEMA,
                Outcome.then(loaded, container -> {
                    container.disconnect();
                    loaded.succeeded(container);
                }));
        rig.service.advance(5_000);
        assertThat(loaded.get().sequenceNumber()).isZero();
        return new Peer(link, loaded.get());
    }

    @Test
    void doesNotReadTheSummaryAgain() {
        Peer late = loadWithoutConnecting();
        late.set("level", 3);
        requests.clear();

        late.container.connect();
        rig.service.settle();

        assertThat(requests).contains("versions").doesNotContain("latestSummary", "load", "summary");
        assertThat(rig.join().get("level")).isEqualTo(JsonValue.of(3));
    }

    @Test
    void noticesAnotherDocumentWithTheSameId() {
        Peer late = loadWithoutConnecting();
        late.set("level", 3);
        rig.recreate();

        late.container.connect();
        rig.service.advance(5_000);

        assertThat(late.container.disposed()).isTrue();
        assertThat(rig.operations()).isEmpty();
    }
}
