package org.example.assistant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.test.ThalwegTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.example.assistant.ScriptedModel.Turn;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** The application with a configured model, whose answers the test writes. */
@ThalwegTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = {"assistant.password=" + Ada.PASSWORD,
    "spring.ai.model.chat=openai", "spring.ai.openai.api-key=unused", "spring.ai.openai.chat.model=scripted"})
class ModelTest {
    private static final ScriptedModel MODEL = new ScriptedModel();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;
    private Ada ada;

    @DynamicPropertySource
    static void model(DynamicPropertyRegistry properties) {
        properties.add("spring.ai.openai.base-url", MODEL::url);
    }

    @BeforeEach
    void open(@Autowired TestClients clients) {
        ada = new Ada(clients, "We meet on Monday.\n");
    }

    @AfterEach
    void close() {
        ada.close();
    }

    @AfterAll
    static void stop() {
        MODEL.close();
        HTTP.close();
    }

    /* Returns the status and the body. */
    private CompletableFuture<String> ask(String task, String instruction) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/" + task))
                .header("Authorization", Ada.AUTHORIZATION).header("Content-Type", "application/json").timeout(Ada.PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(
                        JsonMapper.shared().writeValueAsString(new AssistantApi.Request(instruction)))).build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.statusCode() + " " + response.body());
    }

    @Test
    void theModelRevisesAndLearnsWhyARuleRefuses() throws Exception {
        var answer = ask("revise", "Move it to {Friday}");
        Turn turn = MODEL.next();
        assertThat(turn.request().get("model").asString()).isEqualTo("scripted");
        assertThat(turn.lastMessage()).isEqualTo("Move it to {Friday}");
        turn.callTool("read_notes", Map.of());

        turn = MODEL.next();
        int point = JsonMapper.shared().readValue(turn.lastMessage(), Notes.Version.class).sequenceNumber();
        ada.replace("We meet", "We all meet");
        turn.callTool("revise_notes", Map.of("sequenceNumber", point, "markdown", "Friday! ".repeat(3000)));

        turn = MODEL.next();
        assertThat(turn.lastMessage()).contains("the assistant may fill them up to 20000");
        turn.callTool("revise_notes", Map.of("sequenceNumber", point, "markdown", "We meet on Friday."));
        MODEL.next().say("It is on Friday now.");

        assertThat(answer.join()).startsWith("200").contains("It is on Friday now.");
        assertThat(ada.accept("Monday>Friday")).isEqualTo("We all meet on Friday.\n");
    }

    @Test
    void usersSeeTheAnswerGrowAndTypeMeanwhile() throws Exception {
        ada.replace("Monday", "{Monday}");
        var answer = ask("write", "Add a packing list");
        Turn turn = MODEL.next();
        assertThat(turn.request().toString()).contains("We meet on {Monday}.");
        turn.stream("- bo", "ots\n- **wa", "rm");
        await().atMost(Ada.PATIENCE)
                .until(() -> ada.suggestions().toString().contains("boots") && ada.sees("Assistant is writing"));
        ada.typeBefore("boots", "dry ");
        turn.stream("** socks");
        turn.endStream();

        assertThat(answer.join()).startsWith("200");
        assertThat(ada.accept(">boots\nwarm socks\n")).isEqualTo("We meet on {Monday}.\n\n- dry boots\n- **warm** socks\n");
        await().atMost(Ada.PATIENCE).until(() -> !ada.sees("Assistant is writing"));
    }

    @Test
    void aRuleStopsTheWriting() throws Exception {
        var answer = ask("write", "Go on");
        Turn turn = MODEL.next();
        turn.stream("Short.", " Long".repeat(5000), " End.");

        assertThat(answer.join()).startsWith("502").contains("the assistant may fill them up to 20000");
        assertThat(ada.accept(">Short.\n")).isEqualTo("We meet on Monday.\n\nShort.\n");
        turn.exchange().close();
    }

    @Test
    void theUserLearnsOfFailures() throws Exception {
        assertThat(ask("write", " ").join()).startsWith("400").contains("The instruction is empty.");
        var answer = ask("write", "Go on");
        MODEL.next().respond(404, "{\"error\": {\"message\": \"There is no such model.\"}}");
        assertThat(answer.join()).startsWith("502").contains("There is no such model.");
    }
}
