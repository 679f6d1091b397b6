package dev.thalweg.agents;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** One of the {@link AgentTools}, in the form that MCP servers and the libraries of language models need. Thread-safe. */
public final class AgentTool {
    /**
     * What a user may do in one document.
     *
     * <p>With an embedded service, {@code clients} is
     * {@code (agent, scopes) -> service.client(new DocumentAccess(tenant, agent, scopes))}. With a remote one, it
     * returns a client whose tokens come from {@code issuer.provider(agent, scopes)}.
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

    /**
     * The user for whom an agent searches.
     *
     * @param user     as in the user's token
     * @param tenantId the tenant in which the agent works
     */
    public record Caller(JsonObject user, String tenantId) {}

    /** What a tool does. It throws a {@link ServiceException} with a message for the model. */
    interface Action {
        String run(JsonObject arguments, Supplier<Caller> caller, Function<String, Optional<Access>> access)
                throws ProtocolException;
    }

    private final Definitions.Definition definition;
    private final Action action;

    AgentTool(Definitions.Definition definition, Action action) {
        this.definition = definition;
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

    /** Returns whether it never changes a document. This is the {@code readOnlyHint} of MCP. */
    public boolean readOnly() {
        return definition.effect() == Definitions.Effect.READS;
    }

    /** Returns whether it can overwrite or remove content, and not only propose that: the {@code destructiveHint}. */
    public boolean destructive() {
        return definition.effect() == Definitions.Effect.EDITS;
    }

    /** Returns whether repeating a call has no further effect: the {@code idempotentHint}. */
    public boolean idempotent() {
        return true;
    }

    /**
     * Runs the tool for a user, and blocks until it has ended.
     *
     * @param arguments the JSON from the model
     * @param access    returns the user's access to the document with an id, or nothing. It is called on this thread, and
     *                  never for the id of an internal document or for a URL
     * @return the result for the model: at most 10,000 characters, unless it has asked for a larger page
     * @throws ServiceException with a message for the model. Nothing has been stored, unless the code is 0
     * @throws IllegalStateException if this is the tool of {@link AgentTools#finder}, which needs a {@link Caller}
     */
    public String call(String arguments, Function<String, Optional<Access>> access) {
        return call(arguments, () -> {
            throw new IllegalStateException(name() + " needs the user; use call(arguments, caller, access)");
        }, access);
    }

    /**
     * Like {@link #call(String, Function)}, for all tools.
     *
     * @param caller is called on this thread, and only by the tool of {@link AgentTools#finder}
     */
    public String call(String arguments, Supplier<Caller> caller, Function<String, Optional<Access>> access) {
        try {
            return action.run(JsonValue.parse(arguments) instanceof JsonObject object ? object : JsonObject.EMPTY,
                    caller, access);
        } catch (ProtocolException e) {
            throw Errors.failure(400, String.valueOf(e.getMessage()));
        }
    }
}
