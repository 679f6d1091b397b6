package dev.thalweg.agents;

import dev.thalweg.agents.AgentTool.Access;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.ReservedIds;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives an agent the documents of one type, with a part of the rights of its user. */
record Documents(Predicate<String> ids, Layout layout) {
    /** Works on one document. It throws an {@link IllegalArgumentException} with a message for the model. */
    interface Task {
        String run(Call call, JsonObject arguments) throws ProtocolException;
    }

    /** Returns the action of a tool whose arguments have the id of a document. */
    AgentTool.Action action(Task task) {
        return (arguments, caller, access) -> open(arguments.string("id"), access, call -> {
            try {
                return task.run(call, arguments);
            } catch (ServiceException e) {
                throw Errors.failure(e.failure().code(), e.failure().message());
            } catch (ProtocolException | IllegalArgumentException | IllegalStateException e) {
                throw Errors.failure(400, String.valueOf(e.getMessage()));
            }
        });
    }

    /** Runs a function with the agent's client, or throws a {@link ServiceException} if it may not read the document. */
    <T> T open(String id, Function<String, Optional<Access>> access, Function<Call, T> work) {
        // A client would send its token to the service that a URL names.
        if (id.isEmpty() || DocumentUrl.isUrl(id) || ReservedIds.isReserved(id) || !ids.test(id)) {
            throw Errors.failure(400, Errors.quote(id) + " is not the id of a document of this kind.");
        }
        Access granted = access.apply(id).filter(each -> each.scopes().contains(Scopes.READ))
                .orElseThrow(() -> Errors.failure(403, "You have no access to this document."));
        Author agent = agentOf(granted.user());
        List<String> scopes = layout.scopesOfAgent(granted.scopes());
        try (ThalwegClient client = granted.clients()
                .apply(granted.user().with("name", JsonValue.of(agent.name())), scopes)) {
            return work.apply(new Call(layout, client, id, agent, scopes));
        }
    }

    /* With an id of its own, an agent would pass rules such as "nobody approves their own order". */
    private static Author agentOf(JsonObject user) {
        String id = user.get("id") instanceof JsonString text ? text.value() : "";
        return new Author(id, "Assistant for " + (user.get("name") instanceof JsonString name ? name.value() : id));
    }
}
