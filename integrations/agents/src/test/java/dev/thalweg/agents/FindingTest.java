package dev.thalweg.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.agents.AgentTools.Found;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Scopes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The tool that finds documents, with a search that checks nothing. */
class FindingTest {
    private static final JsonObject ADA = JsonObject.builder().put("id", "ada").build();

    private final Shop shop = new Shop();
    private final List<String> asked = new ArrayList<>();

    @AfterEach
    void close() {
        shop.close();
    }

    private String find(String words, List<Found> results) {
        AgentTool tool = Shop.PROPOSING.finder((caller, given) -> {
            assertThat(caller.user()).isEqualTo(ADA);
            assertThat(given).isEqualTo(words);
            return results;
        }).describe("An order").tools().get(3);
        return tool.call("{\"words\":\"" + words + "\"}", () -> new AgentTool.Caller(ADA, "north"), id -> {
            asked.add(id);
            return Optional.of(new AgentTool.Access(ADA, Scopes.ALL, shop.service::client))
                    .filter(access -> !id.equals("order-secret"));
        });
    }

    private Found created(String id) {
        shop.backend.open(id).join().close();
        return new Found("north", id, "Title");
    }

    @Test
    void onlyWhatTheAgentCanReadIsReturned() {
        Found own = new Found("north", Shop.ID, "Ropes\nand oars");

        assertThat(find("rope", List.of(new Found("south", Shop.ID, "Of another tenant"), created("order-secret"),
                created("invoice-1"), new Found("north", "order-missing", "Deleted"),
                new Found("north", "thalweg#internal:order-1", "Notes"), own, own)))
                .isEqualTo("{\"id\":\"order-1\",\"title\":\"Ropes\\nand oars\"}");
        assertThat(asked).containsExactly("order-secret", "order-missing", Shop.ID);
    }

    @Test
    void resultsAndWordsAreLimited() {
        assertThat(find("", IntStream.range(2, 25).mapToObj(i -> created("order-" + i)).toList())).hasLineCount(21)
                .endsWith("(there are more; add words)");
        assertThat(asked).hasSize(21);
        assertThatThrownBy(() -> find("x".repeat(1001), List.of())).hasMessageContainingAll("1001", "1000");
    }

    @Test
    void annotationsFollowTheSettings() {
        var tools = Shop.PROPOSING.finder((caller, words) -> List.of()).tools();

        assertThat(tools).extracting(AgentTool::readOnly).containsExactly(true, false, false, true);
        assertThat(tools).extracting(AgentTool::destructive).containsExactly(false, false, true, false);
        assertThat(Shop.EDITING.tools().get(1).destructive()).isTrue();
    }
}
