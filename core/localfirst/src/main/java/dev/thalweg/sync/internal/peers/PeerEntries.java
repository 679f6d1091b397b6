package dev.thalweg.sync.internal.peers;

import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.SignedRuns;
import dev.thalweg.sync.internal.VerifiedReplica;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A signed document among peers. Only what this replica has verified is passed on, including proofs of equivocation. */
final class PeerEntries implements PeerDocument {
    private static final int PAGE_ITEMS = 500;

    private final VerifiedReplica replica;
    /* These describe the first `counted` items. The replica's own heads include entries that are not signed yet. */
    private final Set<String> digests = new HashSet<>();
    private final Set<String> heads = new TreeSet<>();
    private final Set<String> equivocators = new TreeSet<>();
    private int counted;

    PeerEntries(VerifiedReplica replica) {
        this.replica = replica;
    }

    private void count() {
        for (SignedItem item : replica.itemsFrom(counted)) {
            switch (item) {
                case SignedEntry entry -> {
                    String previous = entry.header().previous();
                    if (previous != null) {
                        heads.remove(previous);
                    }
                    heads.add(entry.digest());
                    digests.add(entry.digest());
                }
                case EquivocationProof proof -> equivocators.add(proof.author());
            }
        }
        counted = replica.size();
    }

    @Override
    public JsonObject heads() {
        count();
        return JsonObject.of("entries", JsonArray.ofStrings(heads), "equivocators", JsonArray.ofStrings(equivocators));
    }

    @Override
    public boolean contains(JsonValue json) throws ProtocolException {
        count();
        JsonObject other = JsonCasts.object(json, "heads");
        return digests.containsAll(strings(other, "entries"))
                && equivocators.containsAll(strings(other, "equivocators"));
    }

    private static List<String> strings(JsonObject object, String name) throws ProtocolException {
        List<String> strings = new ArrayList<>();
        for (JsonValue value : object.array(name).values()) {
            strings.add(JsonCasts.string(value, name));
        }
        return strings;
    }

    /* The other peer ignores heads that it does not know, so new heads might get the same answer again. */
    @Override
    public JsonObject request(@Nullable JsonObject previous, int received) {
        return previous != null && previous.get("skip") instanceof JsonNumber skip
                ? previous.with("skip", JsonValue.of(skip.value() + received)) : heads().with("skip", JsonValue.of(0));
    }

    @Override
    public List<EventRun> answer(JsonObject request) throws ProtocolException {
        List<SignedItem> all = replica.itemsSince(strings(request, "entries"));
        int from = Math.min(all.size(), request.integer("skip", 0, Integer.MAX_VALUE));
        return MessageSize.take(limit -> runs(all.subList(from, Math.min(all.size(), from + limit))), PAGE_ITEMS,
                PAGE_SIZE);
    }

    private static List<EventRun> runs(List<SignedItem> items) {
        return items.isEmpty() ? List.of() : List.of(SignedRuns.write("peer", 0, items));
    }

    private static List<SignedItem> items(List<EventRun> runs) throws ProtocolException {
        List<SignedItem> items = new ArrayList<>();
        for (EventRun run : runs) {
            items.addAll(SignedRuns.read(run));
        }
        return items;
    }

    @Override
    public List<EventRun> eventsFrom(int size) {
        return runs(replica.itemsFrom(size));
    }

    @Override
    public boolean hasOwnFrom(int size) {
        for (SignedItem item : replica.itemsFrom(size)) {
            // This replica may have found a proof itself.
            if (!(item instanceof SignedEntry entry) || entry.header().author().equals(replica.agent())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isReady(List<EventRun> runs) throws ProtocolException {
        count();
        Set<String> added = new HashSet<>();
        for (SignedItem item : items(runs)) {
            if (item instanceof SignedEntry entry) {
                List<String> causes = new ArrayList<>(entry.header().parents());
                String previous = entry.header().previous();
                if (previous != null) {
                    causes.add(previous);
                }
                for (String cause : causes) {
                    if (!digests.contains(cause) && !added.contains(cause)) {
                        return false;
                    }
                }
                added.add(entry.digest());
            }
        }
        return true;
    }

    @Override
    public void merge(List<EventRun> runs, Consumer<@Nullable String> merged) {
        List<SignedItem> items;
        try {
            items = items(runs);
        } catch (ProtocolException e) {
            merged.accept(String.valueOf(e.getMessage()));
            return;
        }
        replica.receive(items, new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                merged.accept(null);
            }

            @Override
            public void failed(Failure failure) {
                // What could not be checked is requested again later.
                merged.accept(failure.retryable() ? null : failure.message());
            }
        });
    }
}
