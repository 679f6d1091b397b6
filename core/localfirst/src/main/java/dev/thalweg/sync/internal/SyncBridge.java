package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SyncTransport;
import java.util.List;
import java.util.Map;

/** Synchronizes two hubs: pulls from each the events that the other lacks and pushes them there. Stores nothing. */
public final class SyncBridge {
    private final SyncTransport one;
    private final SyncTransport other;
    private final int portion;

    /**
     * Creates a bridge between two hubs.
     *
     * @param portion the largest number of events in one pull and push, at least 1
     * @throws IllegalArgumentException if {@code portion} is less than 1
     */
    public SyncBridge(SyncTransport one, SyncTransport other, int portion) {
        if (portion < 1) {
            throw new IllegalArgumentException("portion must be at least 1, was " + portion);
        }
        this.one = one;
        this.other = other;
        this.portion = portion;
    }

    /**
     * Transfers all events that only one of the hubs has.
     *
     * @param outcome receives the number of transferred events, in both directions together
     */
    public void carry(Outcome<Integer> outcome) {
        one.state(Outcome.then(outcome, here -> other.state(Outcome.then(outcome, there -> {
            DocumentKind kind = here.kind() == null ? there.kind() : here.kind();
            if (kind == null) {
                outcome.succeeded(0);
                return;
            }
            carry(kind, one, other, there.versions(), 0, Outcome.then(outcome,
                    count -> carry(kind, other, one, here.versions(), count, outcome)));
        }))));
    }

    private void carry(DocumentKind kind, SyncTransport from, SyncTransport to, Map<String, Integer> known, int carried,
            Outcome<Integer> outcome) {
        from.pull(kind, known, portion, Outcome.then(outcome, reply -> {
            List<EventRun> events = reply.events();
            if (events.isEmpty()) {
                outcome.succeeded(carried);
                return;
            }
            to.push(kind, "", events, Outcome.then(outcome, pushed -> {
                int all = carried + VersionVectors.count(events);
                if (reply.more()) {
                    carry(kind, from, to, VersionVectors.with(known, events), all, outcome);
                } else {
                    outcome.succeeded(all);
                }
            }));
        }));
    }
}
