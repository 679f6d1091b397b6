package org.example.assistant;

import dev.thalweg.spring.AgentToolProvider;
import org.springframework.ai.chat.client.ChatClient;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Passes the instructions of the page to the configured model. MCP clients do not need this class. */
@RestController
record Assistant(ObjectProvider<ChatModel> models, AgentToolProvider tools) {
    private static final String TASK = """
            You help to negotiate the contract with the id "%s". Read it, suggest only what the user asks for, and say \
            briefly what you have done. The customer sees your suggestions and comments, but not your answer.""";

    record Answer(String message) {}

    @PostMapping("/api/staff/instructions")
    Answer instruct(@RequestParam String id, @RequestParam String instruction, Authentication user) {
        ChatModel model = models.getIfAvailable(() -> {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE,
                    "No model is configured. See the README, or connect an MCP client to /mcp.");
        });
        var prompt = ChatClient.create(model).prompt().system(TASK.formatted(id)).user(instruction);
        try {
            return new Answer(prompt.tools(tools.actingFor(user)).call().content());
        } catch (RuntimeException e) {
            throw new ResponseStatusException(HttpStatus.BAD_GATEWAY, "The assistant has stopped: " + e.getMessage(), e);
        }
    }
}
