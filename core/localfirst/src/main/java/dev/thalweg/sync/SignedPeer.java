package dev.thalweg.sync;

import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.LogOffsets;
import dev.thalweg.sync.internal.SignedRuns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Connects a {@link SignedReplica} to a hub that need not be trusted: every entry from there is checked like one from
 * an unknown peer. Use it with a {@link SyncClient} or a {@link SyncSession}. Their listener receives items before they
 * are checked, the {@link Listener} of this class the results.
 *
 * <p>Not thread-safe.
 */
public final class SignedPeer implements SyncDocument<List<SignedItem>> {
    private final SignedReplica replica;
    private final Listener listener;
    private final LogOffsets read = new LogOffsets();
    private final ArrayDeque<SignedItem> inbox = new ArrayDeque<>();
    /* Items that the hub may lack by increasing number, and the numbers by name. */
    private final TreeMap<Integer, SignedItem> outbox = new TreeMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Set<String> proofsOnHub = new HashSet<>();
    private int next;
    private int received;
    private boolean checking;
    private boolean working;
    private boolean again;

    /** Receives the results of the checks. */
    public interface Listener {
        /** An entry was accepted, is pending, or was rejected. The alerts name the failed checks. */
        void delivered(SignedEntry entry, Delivery delivery);

        /** An author was found to equivocate. The replica has a new document now. */
        void proved(EquivocationProof proof);
    }

    /** Creates a peer that sends everything that the replica has, and what is signed with {@link #commit} later. */
    public SignedPeer(SignedReplica replica, Listener listener) {
        this.replica = replica;
        this.listener = listener;
        addAll();
    }

    private void addAll() {
        proofsOnHub.clear();
        replica.entries().forEach(this::add);
        replica.proofs().forEach(this::add);
    }

    /**
     * Signs local edits. Call {@link SyncSession#send} afterwards to send them to the hub.
     *
     * @param outcome receives the new entries
     */
    public void commit(Outcome<List<SignedEntry>> outcome) {
        replica.commit(Outcome.then(outcome, entries -> {
            entries.forEach(SignedPeer.this::add);
            outcome.succeeded(entries);
        }));
    }

    /** Sends an entry or proof that the replica has accepted from another source, such as a file, with the next push. */
    public void offer(SignedItem item) {
        add(item);
    }

    /** Returns the number of received items that have not been checked yet. */
    public int unchecked() {
        return inbox.size() + (checking ? 1 : 0);
    }

    /** Adds an item that the hub may lack. */
    private void add(SignedItem item) {
        String name = SignedRuns.name(item);
        if (!proofsOnHub.contains(name) && numbers.putIfAbsent(name, next) == null) {
            outbox.put(next, item);
            next++;
        }
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.SIGNED;
    }

    @Override
    public String agent() {
        return replica.document().agent();
    }

    @Override
    public int size() {
        return received;
    }

    @Override
    public Map<String, Integer> versionVector() {
        return read.latest();
    }

    /* The hub reports positions in its log, and under this replica's agent how many items it has received from it. */
    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        if (again) {
            // Requests again what could not be checked or buffered.
            again = false;
            read.clear();
        }
        if (!read.isEmpty() && read.areMissingIn(vector)) {
            // The hub has lost what was read there, or is another one.
            read.clear();
            addAll();
        }
        List<SignedItem> some = new ArrayList<>();
        int last = 0;
        for (Map.Entry<Integer, SignedItem> each : outbox.tailMap(vector.getOrDefault(agent(), 0)).entrySet()) {
            if (some.size() == limit) {
                break;
            }
            some.add(each.getValue());
            last = each.getKey();
        }
        return some.isEmpty() ? List.of() : List.of(SignedRuns.write(agent(), last + 1 - some.size(), some));
    }

    @Override
    public List<EventRun> eventsFrom(int size) {
        return List.of();
    }

    @Override
    public Ready<List<SignedItem>> read(List<EventRun> runs) throws ProtocolException {
        List<List<SignedItem>> all = new ArrayList<>();
        for (EventRun run : runs) {
            all.add(SignedRuns.read(run));
        }
        return () -> {
            List<SignedItem> items = new ArrayList<>();
            for (int i = 0; i < runs.size(); i++) {
                if (runs.get(i).first().sequence() == 0 && !read.isEmpty()) {
                    // The hub has lost what was read there, or is another one. It has the items that follow.
                    addAll();
                }
                items.addAll(all.get(i));
                read.read(runs.get(i), SignedRuns.names(all.get(i)), List.of(LogOffsets.START));
            }
            items.forEach(this::confirm);
            received += items.size();
            inbox.addAll(items);
            work();
            return new SignedRuns.Merge(items, List.of());
        };
    }

    /* Records that the hub has an item. */
    private void confirm(SignedItem item) {
        String name = SignedRuns.name(item);
        Integer number = numbers.remove(name);
        if (number != null) {
            outbox.remove(number);
        }
        if (item instanceof EquivocationProof) {
            proofsOnHub.add(name);
        }
    }

    /* Checks one item after another. The loop prevents a deep stack if checks finish synchronously. */
    private void work() {
        if (working) {
            return;
        }
        working = true;
        for (SignedItem item = checking ? null : inbox.poll(); item != null; item = checking ? null : inbox.poll()) {
            checking = true;
            switch (item) {
                case SignedEntry entry -> replica.deliver(entry, new Checked<>() {
                    @Override
                    public void succeeded(Delivery delivery) {
                        delivered(entry, delivery);
                        done();
                    }
                });
                case EquivocationProof proof -> {
                    boolean known = replica.proofs().contains(proof);
                    replica.accept(proof, new Checked<>() {
                        @Override
                        public void succeeded(Boolean valid) {
                            if (valid && !known) {
                                listener.proved(proof);
                            }
                            done();
                        }
                    });
                }
            }
        }
        working = false;
    }

    private abstract class Checked<T> implements Outcome<T> {
        void done() {
            checking = false;
            work();
        }

        @Override
        public void failed(Failure failure) {
            again = true;
            done();
        }
    }

    private void delivered(SignedEntry entry, Delivery delivery) {
        for (Alert alert : delivery.alerts()) {
            again |= alert.kind() == Alert.Kind.BUFFER_FULL || alert.kind() == Alert.Kind.NOT_VERIFIED;
        }
        listener.delivered(entry, delivery);
        EquivocationProof proof = delivery.proof();
        if (proof != null) {
            add(proof);
            listener.proved(proof);
        }
    }
}
