package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonValue;
import java.util.List;

/**
 * A binary message between two replicas.
 *
 * @param type what the message means, from 0 to 255
 * @param head everything except events; JSON null if there is nothing
 * @param runs the events, dependencies first; their Lamport times are not transferred
 */
public record SyncFrame(int type, JsonValue head, List<EventRun> runs) {}
