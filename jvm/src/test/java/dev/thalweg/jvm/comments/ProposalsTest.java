package dev.thalweg.jvm.comments;

import static dev.thalweg.jvm.comments.Page.ADA;
import static dev.thalweg.jvm.comments.Page.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Subscription;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Threads that propose values, under {@link Comments#rule}. */
class ProposalsTest {
    private static final Target CARD = Target.of("cards", "", "first");
    private static final JsonValue LONG = JsonValue.of("x".repeat(5000));

    private final InMemoryService service = ThalwegClient.inMemory().rule(Comments.rule("comments", id -> true));
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private SharedDocument<Page> ada;
    private String thread;
    private String comment;

    @BeforeEach
    void propose() {
        ada = get(service.client("Ada").open("page", Page.TYPE));
        Subscription unused = ada.onRejectedEdit(edit -> reasons.add(edit.reason()));
        ada.edit(page -> {
            thread = page.comments().propose(CARD, "First", ADA, "Longer?", JsonNull.NULL, LONG);
            comment = page.comments().thread(thread).orElseThrow().comments().getFirst().id();
        });
        get(service.settled());
    }

    @AfterEach
    void close() {
        service.close();
    }

    private Optional<Comments.Proposal> proposal() {
        get(service.settled());
        return ada.read(page -> page.comments().proposal(thread));
    }

    /** Stores a variant of the comment under a key, and returns the reason of the rule. */
    private String rejected(String key, UnaryOperator<JsonObject> variant) {
        ada.edit(page -> {
            SharedMap map = (SharedMap) page.objects().findPart("comments").orElseThrow();
            map.set(key, variant.apply((JsonObject) Objects.requireNonNull(map.get(thread + "/" + comment))));
        });
        get(service.settled());
        return reasons.removeLast();
    }

    @Test
    void aProposalSurvivesEditsAndIsNotCopiedToReplies() {
        ada.edit(page -> page.comments().edit(thread, comment, "Much longer?"));
        ada.edit(page -> page.comments().reply(thread, ADA, "Anyone?"));
        assertThat(proposal()).contains(new Comments.Proposal(JsonNull.NULL, LONG));

        ada.edit(page -> page.comments().delete(thread, comment));
        assertThat(proposal()).isEmpty();
        ada.undo();
        assertThat(proposal()).isPresent();
        assertThat(reasons).isEmpty();
    }

    @Test
    void theRuleKeepsAProposalAsItIsAndChecksNewOnes() {
        JsonValue handle = ada.read(page -> page.objects().handle(page.body()).toJson());
        String own = thread + "/" + comment;

        assertThat(rejected(own, json -> json.with("proposal", JsonObject.of("from", LONG, "to", JsonNull.NULL))))
                .contains("cannot be changed");
        assertThat(rejected(own, json -> json.with("text", JsonValue.of("/_target/cards//second"))))
                .contains("cannot be changed");
        assertThat(rejected("t/c", json -> json.with("proposal", JsonObject.of("to", LONG)))).contains("from and to");
        assertThat(rejected("t/c", json -> json.with("proposal", JsonObject.of("from", LONG, "to", LONG))))
                .contains("the limit is 10000");
        assertThat(rejected("t/c", json -> json.with("proposal", JsonObject.of("from", LONG, "to", handle))))
                .isNotEmpty();
        assertThat(rejected("t/c", json -> json.with("text", JsonValue.of("/_target///")))).contains("on a field");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ada.edit(page -> page.comments().propose(CARD, "", ADA, "Link", LONG, handle)))
                .withMessageContaining("handles");
    }
}
