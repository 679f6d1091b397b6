package dev.thalweg.bench.growth;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextOperation;
import dev.thalweg.eventgraph.TextRun;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.HubSettings;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncLimits;
import java.util.ArrayList;
import java.util.List;

/** A local-first text that was edited under many replica names, with a hub and two clients in one thread. */
final class Openings implements Grown {
    private final TextDocument writer = new TextDocument("writer");
    private final TextDocument reader = new TextDocument("reader");
    private final List<SyncClient<TextChange>> clients = new ArrayList<>();

    /** @param count the number of earlier openings, each with one edit */
    Openings(int count) {
        List<TextRun> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            runs.add(new TextRun(new EventId("opening" + i, 0), i == 0 ? List.of() : List.of(runs.get(i - 1).first()),
                    List.of(new TextOperation.Insert(i, "."))));
        }
        try {
            var _ = writer.merge(runs);
        } catch (ProtocolException e) {
            throw new IllegalStateException(e);
        }
        SyncHub.open(new MemoryJournal(), "bench/text", HubSettings.DEFAULT, Outcome.then(Outcome.ignored(), hub -> {
            clients.add(new SyncClient<>(writer, hub, SyncLimits.DEFAULT, changes -> {}));
            clients.add(new SyncClient<>(reader, hub, SyncLimits.DEFAULT, changes -> {}));
        }));
    }

    @Override
    public void once(int i) {
        writer.insert(writer.length(), "k");
        clients.forEach(client -> client.sync(Outcome.ignored()));
    }

    @Override
    public void check(int last) {
        if (!reader.text().equals(writer.text())) {
            throw new IllegalStateException("the reader lacks keystrokes");
        }
    }
}
