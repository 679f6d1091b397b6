package dev.thalweg.spring.internal.inbox;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.PageFeature.Route;
import dev.thalweg.spring.internal.PageRoutes;
import dev.thalweg.spring.internal.inbox.InboxReader.Group;
import dev.thalweg.spring.internal.inbox.InboxTable.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpMethod;
import org.springframework.transaction.TransactionException;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** The routes for the element {@code thalweg-inbox}, which {@code specifications/inbox.md} describes. */
record InboxRoutes(InboxTable background, RunningInbox.Readers readers, FailureLog failures) {
    private static final int MAX_DOCUMENTS = 20;
    private static final Duration READING_LIMIT = Duration.ofSeconds(1);
    private static final Pattern EVENT_ID = Pattern.compile("[0-9a-f-]{36}");

    private interface Handler {
        ServerResponse handle(ServerRequest request, InboxTable table, InboxReader reader) throws Refusal;
    }

    List<Route> list() {
        return List.of(route(HttpMethod.GET, "/inbox", InboxRoutes::state),
                route(HttpMethod.POST, "/inbox/read", InboxRoutes::markRead));
    }

    private Route route(HttpMethod method, String path, Handler handler) {
        return new Route(method, path, (request, login, tenantId) -> {
            try {
                InboxTable table = background.forRequest();
                return handler.handle(request, table, readers.of(table, login, tenantId));
            } catch (InboxPermits.Busy | DataAccessException | TransactionException e) {
                failures.log("The inbox responds with 503", e);
                throw new Refusal(503, "The notifications are unavailable at present");
            }
        });
    }

    private static ServerResponse state(ServerRequest request, InboxTable table, InboxReader reader) throws Refusal {
        List<String> documents = request.params().getOrDefault("document", List.of());
        if (documents.size() > MAX_DOCUMENTS) {
            throw new Refusal(400,
                    "The request names " + documents.size() + " documents, the limit is " + MAX_DOCUMENTS);
        }
        // First, because the authorizer is asked about a limited number of documents.
        List<Group> marked = reader.groups(table.unreadIn(reader.user, documents), InboxTable.WINDOW);
        JsonObject.Builder state = JsonObject.builder().put("marks",
                array(marked.stream().flatMap(group -> group.rows().stream())
                        .filter(row -> row.reason() != Reason.NOTICE).map(InboxRoutes::mark)));
        List<Row> rows = table.latest(reader.user, true);
        List<Group> unread = reader.groups(rows, InboxReader.MAX_ENTRIES);
        // The time of a row that the user may not read would tell that it exists.
        state.put("upTo", unread.isEmpty() ? 0 : unread.getFirst().rows().getFirst().received());
        if (request.param("entries").filter("true"::equals).isPresent()) {
            List<Row> all = new ArrayList<>(rows);
            if (unread.size() < InboxReader.MAX_ENTRIES) {
                all.addAll(table.latest(reader.user, false));
            }
            String contextPath = request.servletRequest().getContextPath();
            state.put("entries",
                    array(reader.entries(reader.groups(all, InboxReader.MAX_ENTRIES), READING_LIMIT).stream()
                            .map(entry -> entry(entry, contextPath))));
            // Before the count, which would include the rows whose comments are gone.
            reader.deleteObsolete();
            unread = reader.groups(table.latest(reader.user, true), InboxReader.MAX_ENTRIES);
        }
        reader.deleteObsolete();
        return PageRoutes.json(200, state.put("unread", unread.size()).build());
    }

    private static ServerResponse markRead(ServerRequest request, InboxTable table, InboxReader reader) throws Refusal {
        InboxTable.User user = reader.user;
        String upTo = request.param("upTo").orElse(null);
        List<String> ids = List.of(request.param("ids").orElse("").split(",", -1));
        if (upTo != null && upTo.matches("[0-9]{1,18}")) {
            // The user has not seen the rows of a document whose check fails.
            List<Row> rows = table.latest(user, true);
            var _ = reader.groups(rows, InboxTable.WINDOW);
            table.markReadUpTo(user, Long.parseLong(upTo), reader.hidden(rows, DocumentChecks.Hidden.FAILED));
        } else if (upTo == null && ids.size() <= InboxTable.WINDOW
                && ids.stream().allMatch(EVENT_ID.asMatchPredicate())) {
            table.markRead(user, ids);
        } else {
            throw new Refusal(400, upTo != null ? "upTo must be a number of up to 18 digits, was '" + upTo + "'"
                    : "ids must have 1 to " + InboxTable.WINDOW + " UUIDs with commas between them, had " + ids.size()
                            + " values, the first '" + ids.getFirst() + "'");
        }
        return ServerResponse.noContent().build();
    }

    private static JsonObject mark(Row row) {
        return JsonObject.builder().put("id", row.eventId()).put("thread", row.subject().threadId())
                .put("comment", row.subject().commentId()).build();
    }

    private static JsonObject entry(Notification entry, String contextPath) {
        return JsonObject.builder().put("ids", JsonArray.ofStrings(entry.unreadIds())).put("reason", entry.reason())
                .put("internal", entry.internal()).put("title", entry.title())
                .put("url", entry.url().startsWith("/") ? contextPath + entry.url() : entry.url())
                .put("name", entry.name()).put("excerpt", entry.excerpt())
                .put("time", (double) entry.time().toEpochMilli()).build();
    }

    private static JsonArray array(Stream<JsonObject> values) {
        return new JsonArray(values.map(JsonValue.class::cast).toList());
    }
}
