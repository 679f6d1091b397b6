package dev.thalweg.agents;

import dev.thalweg.agents.AgentTool.Access;
import dev.thalweg.agents.AgentTool.Caller;
import dev.thalweg.agents.AgentTools.Found;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The tool that finds documents. Of the application's results, it returns only those that the agent can read. */
record FindTool(Documents documents, BiFunction<Caller, String, List<Found>> finder) implements AgentTool.Action {
    static final int MAX = 20;
    private static final int MAX_WORDS = 1000;
    private static final int MAX_TITLE = 200;
    private static final Set<Integer> UNAVAILABLE = Set.of(400, 401, 403, 404, 410);

    @Override
    public String run(JsonObject arguments, Supplier<Caller> caller, Function<String, Optional<Access>> access)
            throws ProtocolException {
        String words = arguments.string("words").strip();
        if (words.length() > MAX_WORDS) {
            throw Errors.failure(400, "The words have " + words.length() + " characters, the limit is " + MAX_WORDS);
        }
        Caller user = caller.get();
        Set<String> seen = new HashSet<>();
        List<String> lines = finder.apply(user, words).stream()
                .filter(each -> each.tenantId().equals(user.tenantId()) && seen.add(each.id())
                        && isReadable(each.id(), access))
                .limit(MAX + 1).map(each -> JsonObject.builder().put("id", each.id())
                        .put("title", Errors.cut(each.title(), MAX_TITLE)).build().toJson())
                .map(Errors::oneLine).toList();
        return lines.isEmpty() ? "(nothing found; try fewer or other words)"
                : Errors.cut(String.join("\n", lines.subList(0, Math.min(MAX, lines.size())))
                        + (lines.size() > MAX ? "\n(there are more; add words)" : ""), Page.MAX_RESULT);
    }

    /* An index can still have the title of a deleted document, so the service is asked as well. */
    private boolean isReadable(String id, Function<String, Optional<Access>> access) {
        try {
            int _ = documents.open(id, access, Call::lastEdit);
            return true;
        } catch (ServiceException e) {
            if (UNAVAILABLE.contains(e.failure().code())) {
                return false;
            }
            throw e;
        }
    }
}
