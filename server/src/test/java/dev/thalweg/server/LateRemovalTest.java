package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.MAP;
import static dev.thalweg.server.ReplicaService.edit;
import static dev.thalweg.server.ReplicaService.set;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.auth.TestTokens;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ben removes a card in whose text Ada has just typed. */
class LateRemovalTest {
    private static final String REMOVAL = edit(MAP, "{\"type\":\"delete\",\"key\":\"card\"}");
    private static final JsonObject SENT_AGAIN = JsonObject.of("overtaken", JsonValue.of(true));

    private final AtomicReference<String> handle = new AtomicReference<>();
    private ReplicaService service;
    private String id;
    private ReplicaService.Writer ada;
    private RawClient ben;
    private int beforeTyping;

    @BeforeEach
    void typeInTheCard() throws Exception {
        service = new ReplicaService(ResourceLimits.DEFAULT);
        Container container = join(service.containers.createContainer(ReplicaService.SCHEMA));
        AtomicReference<String> text = new AtomicReference<>("");
        join(service.containers.run(() -> {
            SharedString created = container.create(SharedString.TYPE);
            container.object("map", SharedMap.TYPE).set("card", container.handle(created).toJson());
            handle.set(container.handle(created).toJson().toJson());
            text.set(created.id());
        }));
        id = join(service.containers.attach(container));
        join(service.containers.run(container::dispose));
        ben = RawClient.open(service.server);
        ben.statedScopes = List.of(Rebasing.RETURNS_LATE);
        ben.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);
        ben.accepted();
        ada = service.writer(id, "ada");
        beforeTyping = RawClient.sn(ada.accepted(edit(text.get(), "{\"type\":0,\"pos1\":0,\"seg\":\"rope\"}"))) - 1;
    }

    @AfterEach
    void stop() throws Exception {
        ben.cut();
        service.close();
    }

    private void send(String contents, JsonObject metadata) throws Exception {
        ben.submit(RawClient.message("op", 1, beforeTyping, JsonValue.of(contents)).with("metadata", metadata));
    }

    private void awaitStored() throws Exception {
        ben.op(op -> ben.clientId().equals(RawClient.text(op, "clientId")));
    }

    @Test
    void itsDeferralCostsNoReplica() throws Exception {
        send(REMOVAL, JsonObject.EMPTY);

        assertThat(ben.nack().string("message")).isEqualTo(Reasons.outdated().sentence());
        assertThat(service.keys(id)).containsExactly("card");
        assertThat(service.loads).hasValue(1);
    }

    @Test
    void itIsStillCheckedWhenItIsSentAgain() throws Exception {
        send(REMOVAL, SENT_AGAIN);

        assertThat(ben.nack().string("message")).isEqualTo(Reasons.outdated().sentence());
        assertThat(service.keys(id)).containsExactly("card");
    }

    @Test
    void itIsStoredWhenItIsSentAgainIfAnotherKeyHasTheHandle() throws Exception {
        ada.accepted(set("copy", String.valueOf(handle.get())));
        send(REMOVAL, SENT_AGAIN);

        awaitStored();
        assertThat(service.keys(id)).containsExactly("copy");
    }

    /* For 0.2.0. */
    @Test
    void theSecondScopeIsConfirmed() throws Exception {
        ben.cut();
        ben = RawClient.open(service.server);
        ben.statedScopes = List.of(Rebasing.RETURNS_LATE, Rebasing.SECOND_RULES);
        ben.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);

        assertThat(ben.accepted().object("claims").array("scopes").strings()).contains("thalweg:late-2");
    }

    @Test
    void aMissedCommentDefersIt() throws Exception {
        String path = ((JsonObject) JsonValue.parse(String.valueOf(handle.get()))).string("url");
        JsonObject comment = ((JsonObject) JsonValue.parse(set("thread", "1"))).with("marks", Marks.about("", path));
        beforeTyping = RawClient.sn(ada.accepted(comment.toJson())) - 1;

        send(REMOVAL, JsonObject.EMPTY);

        assertThat(ben.nack().string("message")).isEqualTo(Reasons.outdated().sentence());
        assertThat(service.keys(id)).contains("card");
    }

    @Test
    void aMoveOfTheCardIsStoredAtOnce() throws Exception {
        send("{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":" + REMOVAL + "},{\"contents\":"
                + set("done", String.valueOf(handle.get())) + "}]}", JsonObject.EMPTY);

        awaitStored();
        assertThat(service.keys(id)).containsExactly("done");
    }
}
