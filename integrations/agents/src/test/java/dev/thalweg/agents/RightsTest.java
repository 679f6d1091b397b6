package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.op;
import static dev.thalweg.agents.Shop.replace;
import static dev.thalweg.agents.Shop.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An agent can never do more than its user. */
class RightsTest {
    private static final String READ = "{\"id\":\"order-1\"}";

    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    private List<String> scopesOfAgent(AgentTools tools, String... user) {
        List<String> given = new ArrayList<>();
        tools.tools().getFirst().call(READ, id -> Optional.of(
                new AgentTool.Access(JsonObject.of("id", JsonValue.of("ada")), List.of(user), (agent, scopes) -> {
                    given.addAll(scopes);
                    return shop.service.client("ada");
                })));
        return given;
    }

    @Test
    void theClientGetsOnlyWhatBothTheUserAndTheToolsPermit() {
        assertThat(scopesOfAgent(Shop.PROPOSING, "doc:read", "doc:write", "summary:write", "doc:manage", "doc:internal",
                "history:since:77", "authority:ROLE_A")).containsExactlyInAnyOrder("doc:read", "part:write:comments",
                        "part:suggest:order", "part:suggest:terms", "history:since:77", "authority:ROLE_A",
                        "authority:AGENT");
        assertThat(
                scopesOfAgent(Shop.EDITING, "doc:read", "part:write:title", "part:suggest:order", "part:write:other"))
                .containsExactlyInAnyOrder("doc:read", "part:write:title", "part:suggest:order", "authority:AGENT");
        assertThat(scopesOfAgent(Shop.EDITING, "doc:read")).containsExactly("doc:read", "authority:AGENT");
        assertThatExceptionOfType(ServiceException.class).isThrownBy(() -> scopesOfAgent(Shop.EDITING, "doc:write"));
    }

    /** Returns a letter for each change that is stored: comment, suggestion, field, suggestion behind a handle. */
    private String stored(String... scopes) {
        try (Shop fresh = new Shop()) {
            fresh.scopes = List.of(scopes);
            List<String> changes = List.of(op("comment", "/title"), replace("/terms", "Monday", "Friday"),
                    set("/order/items/0/amount", "5"), replace("/order/items/0/note", "Blue", "Red"));
            StringBuilder letters = new StringBuilder();
            for (int i = 0; i < changes.size(); i++) {
                String before = fresh.content();
                boolean stored = fresh.change(changes.get(i)).startsWith("stored");
                assertThat(fresh.content().equals(before)).isNotEqualTo(stored);
                letters.append(stored ? "csfh".charAt(i) : '-');
            }
            return letters.toString();
        }
    }

    @Test
    void eachRoleHasItsRights() {
        assertThat(stored(Scopes.READ)).isEqualTo("----");
        assertThat(stored(Scopes.READ, "part:write:comments")).isEqualTo("c---");
        assertThat(stored(Scopes.READ, "part:suggest:terms")).isEqualTo("-s--");
        assertThat(stored(Scopes.READ, "part:suggest:order")).isEqualTo("---h");
        assertThat(stored(Scopes.READ, "part:write:order")).isEqualTo("--fh");
        assertThat(stored(Scopes.READ, Scopes.WRITE)).isEqualTo("csfh");
    }

    @Test
    void undoNeedsThePresentRights() {
        String stored = shop.change(set("/order/items/0/amount", "5"));
        shop.scopes = List.of(Scopes.READ, "part:write:comments");

        assertThat(shop.undo(stored)).startsWith("ERROR");
        assertThat(shop.content()).contains("'amount':5,'article':'Rope'");
    }

    @Test
    void theHistoryNamesTheAssistantWithTheIdOfItsUser() {
        shop.change(replace("/terms", "Monday", "Friday"));

        assertThat(shop.backend.history(Shop.ID).join().periods().getFirst().users())
                .contains(new Author("ada", "Assistant for Ada"));
    }

    @Test
    void reservedIdsUrlsAndOtherKindsNeverReachTheApplication() {
        for (String id : List.of("thalweg#internal:order-1", "thalweg#files:order-1", "thalweg#order-1", "invoice-1",
                "other://order-1", "")) {
            for (AgentTool tool : Shop.EDITING.tools()) {
                assertThatExceptionOfType(ServiceException.class).isThrownBy(() -> tool.call("{\"id\":\"" + id + "\"}",
                        asked -> {
                            throw new AssertionError(asked);
                        })).withMessageContaining("is not the id of a document of this kind");
            }
        }
    }

    @Test
    void nothingIsCreatedAndUndeclaredPartsStayHidden() {
        assertThat(shop.call(1, "{'id':'order-2','version':0,'changes':[" + op("comment", "/title") + "]}"))
                .startsWith("ERROR");
        assertThat(shop.call(0, "{'id':'order-2'}")).startsWith("ERROR");
        shop.tools = AgentTools
                .of("terms", DocumentType.of(parts -> parts.object("terms", SharedString.TYPE)), id -> true)
                .richText("terms");
        assertThat(shop.content()).startsWith("/terms:").doesNotContain("Rope");
        assertThat(shop.read(",'path':'/order'")).contains("There is no part");
    }

    @Test
    void aDocumentOfAnEarlierReleaseIsReadWithoutAddingParts() {
        shop.backend.open("order-old", DocumentType.of(parts -> parts.object("terms", SharedString.TYPE)),
                text -> text.insertText(0, "Old terms")).join().close();
        shop.tools = AgentTools.of("order", Shop.TYPE, id -> true).comments("comments").richText("terms");

        assertThat(shop.call(0, "{'id':'order-old'}")).contains("Old terms", "/order has no value");
        assertThat(shop.call(1, "{'id':'order-old','version':0,'changes':[" + replace("/terms", "Old", "New") + "]}"))
                .startsWith("stored");
    }
}
