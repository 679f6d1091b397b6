package dev.thalweg.history.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.Restorer;

/**
 * Computes changes and restores on the thread of an in-memory service, without limits.
 *
 * @param types the data structures that documents can have
 */
public record InMemoryReplaying(ChannelTypes types, Timers timers, Ids ids) implements Replaying {
    /* A rule that throws would delay the edit for ever. */
    private static final double RESTORE_MILLIS = 20_000;

    @Override
    public void answer(Call call, Outcome<JsonObject> outcome) throws ProtocolException, HistoryException {
        HistoryReplicas<RuntimeException> replay = new HistoryReplicas<>(call.source(), call.documentId(), types,
                Long.MAX_VALUE);
        JsonObject arguments = call.arguments();
        switch (call.request()) {
            case CHANGES -> outcome.succeeded(replay.changes(arguments));
            case PREVIEW_RESTORE -> outcome.succeeded(replay.preview(arguments, LinkedParts.NONE).answer(Scopes.ALL));
            case PREVIEW_REVERT -> outcome
                    .succeeded(new RevertLog<>(replay, arguments, LinkedParts.NONE).preview().answer(Scopes.ALL));
            case REVERT -> run(call, new RevertLog<>(replay, arguments, LinkedParts.NONE).request(), outcome);
            default -> run(call, replay.restore(arguments, LinkedParts.NONE), outcome);
        }
    }

    private void run(Call call, Restorer.Request request, Outcome<JsonObject> outcome) {
        Restorer.run(new ContainerServices(call.service(), timers, ids, types, ContainerOptions.DEFAULT,
                HistoryReplicas.RESTORER.granted(call.user(), Scopes.ALL)), request, RESTORE_MILLIS, cause -> {},
                outcome);
    }
}
