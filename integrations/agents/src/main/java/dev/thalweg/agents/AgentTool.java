package dev.thalweg.agents;

import dev.thalweg.driver.DocumentUrl;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.ReservedIds;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** One of the {@link AgentTools}, in the form that MCP servers and the libraries of language models need. Thread-safe. */
public final class AgentTool {
    private static final int MAX_RESULT = 10_000;
    private static final int MAX_ERROR = 2000;

    /**
     * What a user may do in one document.
     *
     * @param user    as in the user's token: with the string {@code id}, and normally a {@code name}
     * @param scopes  those of the user's token. The agent gets a part of them, and the authority {@code AGENT}
     * @param clients returns a new client with exactly the user and the scopes that it gets. The tool closes it
     */
    public record Access(JsonObject user, List<String> scopes,
            BiFunction<JsonObject, List<String>, ThalwegClient> clients) {
        /**
         * Copies the list.
         *
         * @throws IllegalArgumentException if the user has no id
         */
        public Access {
            scopes = List.copyOf(scopes);
            if (!(user.get("id") instanceof JsonString id) || id.value().isEmpty()) {
                throw new IllegalArgumentException("the user needs a text as its id, was " + user.toJson());
            }
        }
    }

    /** What a tool does. It throws an {@link IllegalArgumentException} with a message for the model. */
    interface Action {
        String run(Call call, JsonObject arguments) throws ProtocolException;
    }

    private final Definitions.Definition definition;
    private final Predicate<String> documents;
    private final Layout layout;
    private final Action action;

    AgentTool(Definitions.Definition definition, Predicate<String> documents, Layout layout, Action action) {
        this.definition = definition;
        this.documents = documents;
        this.layout = layout;
        this.action = action;
    }

    /** Returns its name, such as {@code read_order}. */
    public String name() {
        return definition.name();
    }

    /** Returns its instructions for the model. */
    public String description() {
        return definition.description();
    }

    /** Returns the JSON Schema of its arguments. */
    public String inputSchema() {
        return definition.inputSchema();
    }

    /**
     * Runs the tool for a user, and blocks until it has ended.
     *
     * @param arguments the JSON from the model
     * @param access    returns the user's access to the document with an id, or nothing. It is called on this thread, and
     *                  never for the id of an internal document or for a URL
     * @return at most 10,000 characters for the model
     * @throws ServiceException with a message for the model. Nothing has been stored, unless the code is 0
     */
    public String call(String arguments, Function<String, Optional<Access>> access) {
        JsonObject given;
        String id;
        try {
            given = JsonValue.parse(arguments) instanceof JsonObject object ? object : JsonObject.EMPTY;
            id = given.string("id");
        } catch (ProtocolException e) {
            throw failure(400, String.valueOf(e.getMessage()));
        }
        // A client would send its token to the service that a URL names.
        if (id.isEmpty() || DocumentUrl.isUrl(id) || ReservedIds.isReserved(id) || !documents.test(id)) {
            throw failure(400, Errors.quote(id) + " is not the id of a document of this kind.");
        }
        Access granted = access.apply(id).filter(each -> each.scopes().contains(Scopes.READ))
                .orElseThrow(() -> failure(403, "You have no access to this document."));
        Author agent = agentOf(granted.user());
        List<String> scopes = layout.scopesOfAgent(granted.scopes());
        try (ThalwegClient client = granted.clients()
                .apply(granted.user().with("name", JsonValue.of(agent.name())), scopes)) {
            return run(new Call(layout, client, id, agent, scopes), given);
        }
    }

    private String run(Call call, JsonObject arguments) {
        try {
            return Errors.cut(action.run(call, arguments), MAX_RESULT);
        } catch (ServiceException e) {
            throw failure(e.failure().code(), e.failure().message());
        } catch (ProtocolException | IllegalArgumentException | IllegalStateException e) {
            throw failure(400, String.valueOf(e.getMessage()));
        }
    }

    /* With an id of its own, an agent would pass rules such as "nobody approves their own order". */
    private static Author agentOf(JsonObject user) {
        String id = user.get("id") instanceof JsonString text ? text.value() : "";
        return new Author(id, "Assistant for " + (user.get("name") instanceof JsonString name ? name.value() : id));
    }

    private static ServiceException failure(int code, String message) {
        return new ServiceException(Failure.permanent(code, Errors.cut(message, MAX_ERROR)));
    }
}
