package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.TEXT;
import static dev.thalweg.server.ReplicaService.edit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.ReplicaService.Writer;
import dev.thalweg.server.auth.TestTokens;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit crosses a removal and its undo. Released clients and Fluid's cannot rebase it, so they are not asked to. */
class RebaseScopeTest {
    private static final String INSERTION = "{\"type\":0,\"pos1\":2,\"seg\":\"x\"}";

    private static ReplicaService service;

    @BeforeAll
    static void start() throws Exception {
        service = new ReplicaService(ResourceLimits.DEFAULT);
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    @Test
    void aClientThatStatesTheScopeIsDeferred() throws Exception {
        String id = service.create();
        try (RawClient ben = connect(id, List.of(Rebasing.SCOPE))) {
            ben.submit(removeAndUndo(id), edit(TEXT, INSERTION));
            JsonObject nack = ben.nack();
            assertThat(RawClient.number(nack, "code")).isEqualTo(429);
            assertThat(nack.string("message")).isEqualTo(Reasons.outdated().sentence());
            assertThat(service.operations(id)).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {INSERTION, "{\"type\":1,\"pos1\":1,\"pos2\":3}",
        "{\"type\":2,\"pos1\":1,\"pos2\":3,\"props\":{\"bold\":true}}"})
    void theEditsOfOtherClientsAreStored(String operation) throws Exception {
        for (List<String> stated : List.of(List.<String>of(), Scopes.ALL)) {
            String id = service.create();
            try (RawClient ben = connect(id, stated)) {
                int reference = removeAndUndo(id);
                ben.submit(reference, edit(TEXT, operation));
                JsonObject stored = ben.op(op -> ben.clientId().equals(RawClient.text(op, "clientId")));
                assertThat(RawClient.number(stored, "referenceSequenceNumber")).isEqualTo(reference);
                assertThat(service.operations(id)).hasSize(4);
            }
        }
    }

    private static RawClient connect(String id, List<String> stated) throws Exception {
        RawClient client = RawClient.open(service.server);
        client.statedScopes = stated;
        client.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);
        client.accepted();
        client.op(op -> RawClient.isType(op, "join") && op.toJson().contains(client.clientId()));
        return client;
    }

    /* Returns the sequence number of the text before its removal. */
    private static int removeAndUndo(String id) throws Exception {
        Writer ada = service.writer(id, "ada");
        int typed = RawClient.sn(ada.accepted(edit(TEXT, "{\"type\":0,\"pos1\":0,\"seg\":\"rope\"}")));
        int removed = RawClient.sn(ada.accepted(edit(TEXT, "{\"type\":1,\"pos1\":0,\"pos2\":4}")));
        ada.accepted(edit(TEXT, "{\"type\":0,\"pos1\":0,\"seg\":\"rope\",\"revives\":[" + removed + ",0]}"));
        return typed;
    }
}
