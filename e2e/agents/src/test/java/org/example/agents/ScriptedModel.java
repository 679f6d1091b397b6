package org.example.agents;

import java.util.List;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.ToolResponseMessage;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.ChatOptions;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.model.tool.ToolCallingChatOptions;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Reads the order whose id is the question, suggests Friday, and answers with the result of the last tool. */
final class ScriptedModel implements ChatModel {
    @Override
    public ChatOptions getOptions() {
        return ToolCallingChatOptions.builder().build();
    }

    @Override
    public ChatResponse call(Prompt prompt) {
        return new ChatResponse(List.of(new Generation(answer(prompt))));
    }

    /* The chunks of a real model arrive on a thread of its HTTP client. */
    @Override
    public Flux<ChatResponse> stream(Prompt prompt) {
        return Flux.just(call(prompt)).publishOn(Schedulers.parallel());
    }

    private static AssistantMessage answer(Prompt prompt) {
        // The prompt is the id, and optionally another word to replace.
        String[] words = (prompt.getUserMessage().getText() + " Monday").split(" ");
        String id = words[0];
        if (!(prompt.getInstructions().getLast() instanceof ToolResponseMessage message)) {
            return tool("read_order", "{\"id\":\"" + id + "\"}");
        }
        String result = message.getResponses().getFirst().responseData();
        return !result.startsWith("version ") ? new AssistantMessage(result) : tool("change_order", """
                {"id":"%s","version":%s,"changes":[{"op":"replace","path":"/terms","find":"%s","with":"Friday"}]}"""
                .formatted(id, result.split("\\s")[1], words[1]));
    }

    private static AssistantMessage tool(String name, String arguments) {
        return AssistantMessage.builder().content("")
                .toolCalls(List.of(new AssistantMessage.ToolCall("call-" + name, "function", name, arguments))).build();
    }
}
