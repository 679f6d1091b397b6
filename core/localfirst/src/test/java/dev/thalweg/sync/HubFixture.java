package dev.thalweg.sync;

import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.replication.Journal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests to a hub whose outcome is known when they return, for tests with a journal in memory. */
public final class HubFixture {
    public static final DocumentKind TABLES = DocumentKind.TABLES;
    static final SyncLimits LIMITS = new SyncLimits(1000, 100, 5);

    private HubFixture() {}

    public static SyncHub open(Journal journal) {
        RecordedOutcome<SyncHub> opened = new RecordedOutcome<>();
        SyncHub.open(journal, "t/d", LIMITS, EphemeralLimits.DEFAULT, opened);
        return opened.get();
    }

    public static EventRun write(TableDocument tables, String row, int value) {
        int before = tables.graph().size();
        if (tables.row("t", row) == null) {
            tables.insert("t", row, JsonObject.of("v", JsonValue.of(value)));
        } else {
            tables.update("t", row, "v", JsonValue.of(value));
        }
        return tables.eventsFrom(before).get(0);
    }

    static PushReply push(SyncHub hub, List<EventRun> events) {
        RecordedOutcome<PushReply> reply = new RecordedOutcome<>();
        hub.push(TABLES, "", events, reply);
        return reply.get();
    }

    static @Nullable Failure refused(SyncHub hub, List<EventRun> events) {
        RecordedOutcome<PushReply> reply = new RecordedOutcome<>();
        hub.push(TABLES, "", events, reply);
        return reply.failure();
    }

    public static SyncClient.SyncReport sync(TableDocument tables, SyncTransport hub) {
        RecordedOutcome<SyncClient.SyncReport> report = new RecordedOutcome<>();
        new SyncClient<>(tables, hub, LIMITS, changes -> {}).sync(report);
        return report.get();
    }

    public static SyncState state(SyncHub hub) {
        RecordedOutcome<SyncState> state = new RecordedOutcome<>();
        hub.state(state);
        return state.get();
    }
}
