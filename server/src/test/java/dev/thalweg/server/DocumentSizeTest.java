package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.MAP;
import static dev.thalweg.server.ReplicaService.TEXT;
import static dev.thalweg.server.ReplicaService.edit;
import static dev.thalweg.server.ReplicaService.set;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ReplicaService.Writer;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.RuleCheck;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A document whose edits must be checked stays editable at the limit of a replica's memory. */
class DocumentSizeTest {
    private static final int LIMIT = 1_000_000;
    /* It counts as about 0.22 of the limit. */
    private static final String LARGE = '"' + "x".repeat(110_000) + '"';
    private static final String TOO_LARGE = "403 Edit rejected: The document would be too large: it would need about ";

    private ReplicaService service;
    private Replicas replicas;
    private String id;
    private volatile boolean ruled = true;

    @BeforeEach
    void start() throws Exception {
        service = new ReplicaService(ResourceLimits.DEFAULT);
        replicas = service.server.started().replicas();
        replicas.maxBytes(LIMIT);
        id = service.create();
        var type = DocumentType.of(parts -> parts.object("map", SharedMap.TYPE));
        RuleCheck.install(Rules.NONE.and(EditRule.of(type, any -> ruled, edit -> {
            if (edit.userId().equals("guest")) {
                edit.reject("Guests only read");
            }
        })), replicas, service);
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    @Test
    void theEditThatCrossesTheLimitIsRejected() throws Exception {
        Writer ada = fill(4);
        assertThat(ada.refused(set("k4", LARGE))).startsWith(TOO_LARGE).endsWith("the limit is " + LIMIT);
        Writer ben = service.writer(id, "ben");
        ben.accepted(set("small", "1"));
        ben.accepted(delete("k0"));
        ben.accepted(set("k4", LARGE));
        assertThat(service.keys(id)).containsExactly("k1", "k2", "k3", "k4", "small");
        assertThat(service.deferrals).isEmpty();
    }

    @Test
    void overwrittenValuesDoNotCountAlsoAfterAReload() throws Exception {
        Writer ada = fill(4);
        for (int i = 0; i < 12; i++) {
            ada.accepted(set("k0", LARGE));
        }
        assertThat(service.loads).hasValue(1);
        assertThat(service.writer(id, "guest").refused(delete("k0"))).endsWith("Guests only read");
        ada.accepted(set("k0", LARGE));
        assertThat(service.deferrals).isEmpty();
    }

    @Test
    void aDocumentAboveTheLimitCanOnlyShrinkAndRulesStillApply() throws Exception {
        ruled = false;
        service.writer(id, "ada").accepted(edit(TEXT, "{\"type\":0,\"pos1\":0,\"seg\":\"some words\"}"));
        fill(6);
        ruled = true;
        assertThat(service.writer(id, "ben").refused(set("small", "1"))).startsWith(TOO_LARGE);
        assertThat(service.writer(id, "guest").refused(delete("k0"))).endsWith("Guests only read");
        Writer cy = service.writer(id, "cy");
        // The summary of the text becomes larger, because other clients have not seen this edit.
        cy.accepted(edit(TEXT, "{\"type\":1,\"pos1\":2,\"pos2\":3}"));
        cy.accepted(delete("k0"));
        cy.accepted(edit(MAP, "{\"type\":\"clear\"}"));
        cy.accepted(set("again", LARGE));
        assertThat(service.deferrals).isEmpty();
    }

    @Test
    void structuresThatNothingRefersToCountOnlyTowardsAHigherLimit() throws Exception {
        Container container = join(service.containers.getContainer(id, ReplicaService.SCHEMA));
        CompletableFuture<String> rejected = new CompletableFuture<>();
        join(service.containers.run(() -> container.onRejectedEdit(edit -> rejected.complete(edit.reason()))));
        for (int i = 0; i < 7; i++) {
            assertThat(rejected).isNotDone();
            join(service.containers.run(() -> container.runTransaction(() -> {
                SharedCell cell = container.create(SharedCell.TYPE);
                cell.set(JsonValue.of(LARGE));
                container.object("map", SharedMap.TYPE).set("latest", container.handle(cell).toJson());
            })));
            join(service.containers.saved(container).exceptionally(failure -> null));
        }
        assertThat(join(rejected)).endsWith("with recently deleted content, the limit is " + LIMIT * 3 / 2);
    }

    @Test
    void aTreeCountsByItsNodesAlthoughItsOperationsAreCompact() {
        record Series(List<Integer> values) {}
        record Gauge(List<Series> days) {}
        var type = DocumentType.of(parts -> {
            var unused = parts.object("map", SharedMap.TYPE);
            return parts.tree("gauge", TreeTypes.of("weather", Gauge.class));
        });
        var document = join(service.client.open("gauge", type, tree -> tree.initialize(new Gauge(List.of()))));
        CompletableFuture<String> rejected = new CompletableFuture<>();
        document.onRejectedEdit(edit -> rejected.complete(edit.reason()));
        Series day = new Series(IntStream.range(0, 1000).boxed().toList());
        for (int i = 0; i < 8; i++) {
            assertThat(rejected).isNotDone();
            document.edit(tree -> tree.root().array("days", Series.class).add(day));
            join(document.synced().exceptionally(failure -> null));
        }
        assertThat(join(rejected)).endsWith("the limit is " + LIMIT);
        document.edit(tree -> tree.root().array("days", Series.class).remove(0));
        document.edit(tree -> tree.root().array("days", Series.class).add(day));
        join(document.synced());
        assertThat(service.rejections).hasSize(1);
    }

    @Test
    void aLimitedTokenIsNotDeferredInALargeDocumentWithoutRules() throws Exception {
        ruled = false;
        fill(6);
        List<String> scopes = List.of(Scopes.READ, "part:write:map");
        assertThat(service.writer(id, "ben", scopes).refused(set("small", "1"))).startsWith(TOO_LARGE);
        service.writer(id, "ben", scopes).accepted(delete("k0"));
        service.writer(id, "ada").accepted(set("k0", LARGE));
    }

    private Writer fill(int values) throws Exception {
        Writer writer = service.writer(id, "ada");
        for (int i = 0; i < values; i++) {
            writer.accepted(set("k" + i, LARGE));
        }
        return writer;
    }

    private static String delete(String key) {
        return edit(MAP, "{\"type\":\"delete\",\"key\":\"" + key + "\"}");
    }
}
