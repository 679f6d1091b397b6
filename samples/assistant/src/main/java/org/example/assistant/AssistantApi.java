package org.example.assistant;

import dev.thalweg.richtext.RichTextFormat.Omission;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.ai.chat.client.ChatClient;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.scheduler.Schedulers;

/** Passes the instructions of the page to the configured model. */
@RestController
@RequestMapping("/api")
class AssistantApi {
    record Request(String instruction) {}

    record Answer(String message) {}

    record User(String name) {}

    private final ObjectProvider<ChatModel> models;
    private final Notes notes;
    private final NotesTools tools;
    private final Activity activity;

    AssistantApi(ObjectProvider<ChatModel> models, Notes notes, NotesTools tools, Activity activity) {
        this.models = models;
        this.notes = notes;
        this.tools = tools;
        this.activity = activity;
    }

    @GetMapping("/user")
    User user(Principal user) {
        return new User(user.getName());
    }

    /** Lets the model read and revise the notes with its tools. */
    @PostMapping("/revise")
    Answer revise(@RequestBody Request request) {
        return ask(request, prompt -> Objects.requireNonNullElse(prompt
                .system("You review a team's notes. Read them, suggest only the requested change, and say briefly what it is.")
                .tools(tools).call().content(), ""));
    }

    /** Adds the model's answer to the notes as a suggestion while it arrives. */
    @PostMapping("/write")
    Answer write(@RequestBody Request request) {
        return ask(request, prompt -> {
            String task = "Answer only with the Markdown that is to be added after these notes:\n\n";
            // Closing the stream cancels the request to the model. That waits for its next chunk, so another thread does it.
            try (Stream<String> chunks = prompt.system(task + notes.read().markdown()).stream().content()
                    .cancelOn(Schedulers.boundedElastic()).toStream()) {
                List<Omission> lost = notes.append(chunks.peek(chunk -> activity.show("writing")));
                return lost.isEmpty() ? "Suggested." : "Suggested, without: " + lost.stream().map(Omission::content).toList();
            }
        });
    }

    private Answer ask(Request request, Function<ChatClient.ChatClientRequestSpec, String> task) {
        if (request.instruction() == null || request.instruction().isBlank()) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "The instruction is empty.");
        }
        ChatModel model = models.getIfAvailable();
        if (model == null) {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE,
                    "No model is configured. See the README, or connect an MCP client to /mcp.");
        }
        activity.show("thinking");
        try {
            return new Answer(task.apply(ChatClient.create(model).prompt().user(request.instruction())));
        } catch (RuntimeException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            throw new ResponseStatusException(HttpStatus.BAD_GATEWAY, "The assistant has stopped: " + cause.getMessage(), e);
        } finally {
            activity.clear();
        }
    }
}
