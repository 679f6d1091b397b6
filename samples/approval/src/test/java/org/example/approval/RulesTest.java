package org.example.approval;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;
import org.example.approval.Request.Item;
import org.example.approval.Request.Purchase;
import org.example.approval.Request.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One test for each sentence about the rule in README.md. They need neither Spring nor a server. */
class RulesTest {
    private static final Consumer<Request> DRAFT = request -> request.purchase().initialize(Purchase.draft("ada"));

    private final InMemoryService service = ThalwegClient.inMemory().rule(new Rules().workflow());
    private SharedDocument<Request> ada;
    private SharedDocument<Request> grace;

    /** Ada has a complete draft. */
    @BeforeEach
    void create() {
        service.client("backend").open("survey", Request.TYPE, DRAFT).join();
        ada = open("ada", "ROLE_USER");
        grace = open("grace", "ROLE_APPROVER");
        accept(ada, request -> {
            request.purchase().root().set("title", "Survey kit");
            request.reason().insertText(0, "The old level is broken.");
            request.purchase().root().array("items", Item.class).add(new Item(null, "Level", 2, new BigDecimal("450")));
        });
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void onlyTheApplicationCreatesRequests() {
        assertThatThrownBy(() -> service.client("ada").open("other", Request.TYPE, DRAFT).join())
                .hasMessageContaining("Only the application creates requests.");
    }

    @Test
    void theRequesterNeverChanges() {
        reject(ada, request -> request.purchase().root().set("requester", "bob"), "requester cannot be changed");
    }

    @Test
    void onlyADraftCanBeEditedButCommentsAreAlwaysPossible() {
        accept(ada, status(Status.SUBMITTED));
        reject(ada, item("quantity", 3), "Only a draft");
        reject(ada, request -> request.reason().insertText(0, "Urgent! "), "Only a draft");
        reject(grace, status(Status.APPROVED).andThen(item("quantity", 3)), "Only a draft");
        accept(ada, comment("ada"));
        accept(ada, status(Status.DRAFT));
        accept(ada, item("quantity", 3));
    }

    @Test
    void aQuantityIsAtLeastOne() {
        reject(ada, item("quantity", 0), "at least one");
        accept(ada, item("quantity", 1));
    }

    @Test
    void aPriceIsNotNegativeAndHasAtMostTwoDecimals() {
        reject(ada, item("price", new BigDecimal("-0.01")), "A price");
        reject(ada, item("price", new BigDecimal("1.005")), "A price");
        accept(ada, item("price", new BigDecimal("0.00")));
    }

    @Test
    void theTotalIsLimitedAlsoForConcurrentEdits() {
        grace.disconnect();
        grace.edit(item("quantity", 3));
        accept(ada, item("price", new BigDecimal("5000.00")));
        grace.connect();
        assertThatThrownBy(() -> grace.synced().join()).hasMessageContaining("The total is at most");
        service.settled().join();
        reject(ada, item("price", new BigDecimal("5000.01")), "The total is at most");
    }

    @Test
    void aSubmittedRequestHasATitleAReasonAndAnItem() {
        var submit = status(Status.SUBMITTED);
        reject(ada, submit.andThen(request -> request.purchase().root().set("title", " ")), "Enter a title");
        reject(ada, submit.andThen(request -> request.reason().removeText(0, 24)), "Give a reason");
        reject(ada, submit.andThen(request -> request.purchase().root().array("items", Item.class).remove(0)),
                "Add an item");
        accept(ada, submit);
    }

    @Test
    void onlyASubmittedRequestCanBeApproved() {
        reject(grace, status(Status.APPROVED), "not submitted");
    }

    @Test
    void onlyAnApproverWhoIsNotTheRequesterApproves() {
        accept(ada, status(Status.SUBMITTED));
        reject(open("bob", "ROLE_USER"), status(Status.APPROVED), "not an approver");
        reject(open("ada", "ROLE_APPROVER"), status(Status.APPROVED), "your own request");
        accept(grace, status(Status.APPROVED));
    }

    @Test
    void anApprovalCountsOnlyIfTheApproverHasReceivedAllEdits() {
        accept(ada, status(Status.SUBMITTED));
        grace.disconnect();
        grace.edit(status(Status.APPROVED));
        accept(ada, status(Status.DRAFT));
        accept(ada, item("quantity", 20).andThen(status(Status.SUBMITTED)));
        grace.connect();
        assertThatThrownBy(() -> grace.synced().join()).hasMessageContaining("Please check it again.");
        service.settled().join();
        accept(grace, status(Status.APPROVED));
    }

    @Test
    void anApprovalIsFinal() {
        accept(ada, status(Status.SUBMITTED));
        accept(grace, status(Status.APPROVED));
        reject(grace, status(Status.DRAFT), "An approval is final.");
    }

    private SharedDocument<Request> open(String name, String authority) {
        JsonObject user = JsonObject.builder().put("id", name).put("name", name).build();
        return service.client(user, List.of(Scopes.READ, Scopes.WRITE, "authority:" + authority))
                .openExisting("survey", Request.TYPE).join();
    }

    private static Consumer<Request> status(Status status) {
        return request -> request.purchase().root().set("status", status);
    }

    private static Consumer<Request> item(String field, Object value) {
        return request -> request.purchase().root().array("items", Item.class).nodes(Item.class).getFirst()
                .set(field, value);
    }

    private static Consumer<Request> comment(String name) {
        return request -> request.comments().add(request.reason(), "broken", new Author(name, name), "Since when?");
    }

    private void accept(SharedDocument<Request> document, Consumer<Request> edit) {
        document.edit(edit);
        document.synced().join();
        service.settled().join();
    }

    private void reject(SharedDocument<Request> document, Consumer<Request> edit, String reason) {
        assertThatThrownBy(() -> accept(document, edit)).hasMessageContaining(reason);
        service.settled().join();
    }
}
