package org.example.assistant;

import dev.thalweg.spring.AgentToolProvider;
import org.springframework.ai.chat.client.ChatClient;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Passes the instructions of the page to the configured model, or runs a script. MCP clients do not need this class. */
@RestController
record Assistant(ObjectProvider<ChatModel> models, AgentToolProvider tools) {
    private static final String TASK = """
            You help to negotiate the contract with the id "%s". Read it, suggest only what the user asks for, and say \
            briefly what you have done. The customer sees your suggestions and comments, but not your answer.""";

    record Answer(String message) {}

    @GetMapping("/api/staff/has-model")
    boolean hasModel() {
        return models.getIfAvailable() != null;
    }

    @PostMapping("/api/staff/instructions")
    Answer instruct(@RequestParam String id, @RequestParam String instruction, Authentication user) {
        try {
            if (!hasModel()) {
                return new Answer(new ScriptedAssistant(tools.actingFor(user)).review(id));
            }
            var prompt = ChatClient.create(models.getObject()).prompt().system(TASK.formatted(id)).user(instruction);
            return new Answer(prompt.tools(tools.actingFor(user)).call().content());
        } catch (RuntimeException e) {
            throw new ResponseStatusException(HttpStatus.BAD_GATEWAY, "The assistant has stopped: " + e.getMessage(), e);
        }
    }
}
