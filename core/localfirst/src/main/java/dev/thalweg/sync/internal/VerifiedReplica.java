package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Certificate;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EntryHeader;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.sync.SignedPeer;
import dev.thalweg.sync.SyncDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replica of a signed document. It signs the edits of its contents, and verifies what it receives. For its store, the
 * events are the accepted entries and proofs, as a JSON array. Their signatures are not verified again when they are
 * read from there, and the store says which of their certificates are valid.
 *
 * <p>Not thread-safe.
 */
public final class VerifiedReplica implements Replica<List<SignedItem>> {
    private static final String CERTIFIED = "certified";
    private static final double POLL_MILLIS = 2;
    private static final Failure KEY_USED_TWICE = Failure.permanent(409,
            "this key has signed two histories of the document, and cannot sign any more");

    /** Called when there are new events to store and send. */
    public Runnable added = () -> {};
    /** Receives each failed check of an entry. */
    public Consumer<Alert> alerted = alert -> {};
    /** Receives the first proof against each author. */
    public Consumer<EquivocationProof> proved = proof -> {};

    private final String name;
    private final SigningSuite suite;
    private final SignedContents<?> contents;
    private final Timers timers;
    private final SignedReplica replica;
    private final SignedPeer peer;
    private final List<SignedItem> log = new ArrayList<>();
    private final Set<EquivocationProof> loggedProofs = new HashSet<>();
    private final Set<String> equivocators = new HashSet<>();
    /* Entries of the store whose parents are missing, by digest. */
    private final Map<String, SignedEntry> orphans = new LinkedHashMap<>();
    /* Those who wait until the local edits are signed; empty while nothing is being signed. */
    private final List<Outcome<Boolean>> signing = new ArrayList<>();
    private boolean unsigned;
    private boolean readingStore;
    private boolean storedAsCertified;
    private int acknowledged;

    /**
     * Creates a replica.
     *
     * @param name     of the document, which is part of each signature
     * @param contents empty, for the author of the suite
     */
    public VerifiedReplica(String name, SigningSuite suite, SignedContents<?> contents, Timers timers) {
        requireName(name);
        this.name = name;
        this.suite = suite;
        this.contents = contents;
        this.timers = timers;
        replica = new SignedReplica(name, suite.signer(), (key, message, signature, outcome) -> {
            if (readingStore) {
                outcome.succeeded(storedAsCertified || !Certificate.isMessage(message));
            } else {
                suite.verifier().verify(key, message, signature, outcome);
            }
        }, suite.hashing(), contents.document(), ByzantineLimits.DEFAULT);
        peer = new SignedPeer(replica, new SignedPeer.Listener() {
            @Override
            public void delivered(SignedEntry entry, Delivery delivery) {
                boolean complete = acknowledged == log.size() && orphans.isEmpty();
                int known = log.size() + delivery.delivered().size();
                accepted(delivery);
                acknowledged = complete ? known : acknowledged;
                added.run();
            }

            @Override
            public void proved(EquivocationProof proof) {
                accepted(proof);
                added.run();
            }
        });
    }

    /** Throws an {@link IllegalArgumentException} if a name is too long for a signed document. */
    public static void requireName(String name) {
        if (name.isEmpty() || name.length() > EntryHeader.MAX_NAME) {
            throw new IllegalArgumentException("the name of a signed document must have 1 to " + EntryHeader.MAX_NAME
                    + " characters, was " + name.length());
        }
    }

    /** Must be called before each edit. Throws an {@link IllegalStateException} if edits cannot be signed. */
    public void requireEdits() {
        if (equivocators.contains(agent())) {
            throw new IllegalStateException(KEY_USED_TWICE.message());
        }
        Certificate certificate = suite.certificate();
        if (certificate != null && replica.certify(certificate)) {
            edited();
        }
    }

    /** Returns the public key of this replica's author. */
    public String author() {
        return suite.author();
    }

    /** Returns the public key of the author for whom an agent writes. */
    public String author(String agent) {
        return replica.author(agent);
    }

    /** Signs local edits in the next turn of the event loop. Call this method after each edit. */
    public void edited() {
        unsigned = true;
        if (signing.isEmpty()) {
            whenSigned(Outcome.ignored());
        }
    }

    @Override
    public boolean hasUnsignedEdits() {
        return unsigned;
    }

    @Override
    public void whenSigned(Outcome<Boolean> outcome) {
        if (!unsigned) {
            outcome.succeeded(true);
            return;
        }
        signing.add(outcome);
        if (signing.size() == 1) {
            timers.schedule(0, this::sign);
        }
    }

    /* A commit also signs the edits that are made while it runs. */
    private void sign() {
        Outcome<List<SignedEntry>> done = new Outcome<>() {
            @Override
            public void succeeded(List<SignedEntry> entries) {
                unsigned = false;
                log.addAll(entries);
                signed(caller -> caller.succeeded(true));
            }

            @Override
            public void failed(Failure failure) {
                // Earlier entries of this commit may have been signed.
                Set<SignedItem> known = new HashSet<>(log);
                for (SignedEntry entry : replica.entries()) {
                    if (!known.contains(entry)) {
                        log.add(entry);
                        peer.offer(entry);
                    }
                }
                signed(caller -> caller.failed(failure));
            }
        };
        if (equivocators.contains(agent())) {
            done.failed(KEY_USED_TWICE);
        } else {
            peer.commit(done);
        }
    }

    private void signed(Consumer<Outcome<Boolean>> answer) {
        List<Outcome<Boolean>> due = List.copyOf(signing);
        signing.clear();
        replica.proofs().forEach(this::accepted);
        added.run();
        due.forEach(caller -> guarded(() -> answer.accept(caller)));
    }

    @Override
    public void whenVerified(Runnable task) {
        whenVerified(peer.size(), task);
    }

    /* The peer does not report the end of every check. */
    private void whenVerified(int received, Runnable task) {
        if (peer.size() - peer.unchecked() >= received) {
            task.run();
        } else {
            timers.schedule(POLL_MILLIS, () -> whenVerified(received, task));
        }
    }

    /** Returns the digests of the latest entries. */
    public List<String> heads() {
        return replica.heads();
    }

    /** Returns one proof for each author who equivocates. */
    public List<EquivocationProof> proofs() {
        return replica.proofs();
    }

    /** Returns the signed entries that a replica with the given heads lacks, and all proofs. */
    public List<SignedItem> itemsSince(Collection<String> heads) {
        List<SignedItem> items = new ArrayList<>(replica.since(heads, Integer.MAX_VALUE));
        items.addAll(replica.proofs());
        return items;
    }

    /** Verifies and applies items that did not come over the link, one after the other. Invalid proofs are ignored. */
    public void deliver(List<SignedItem> items, Outcome<Boolean> outcome) {
        DeviceStore.inTurn(items, (item, next) -> deliver(item, Outcome.then(next, valid -> {
            added.run();
            next.succeeded(true);
        })), outcome);
    }

    /** Returns the accepted entries and proofs after the first {@code size} ones. */
    public List<SignedItem> itemsFrom(int size) {
        return new ArrayList<>(log.subList(size, log.size()));
    }

    /**
     * Verifies and applies the items of another peer, up to the first one that is not accepted.
     *
     * @param outcome fails permanently if an item is invalid, and temporarily if one could not be checked
     */
    public void receive(List<SignedItem> items, Outcome<Boolean> outcome) {
        DeviceStore.inTurn(items, (item, next) -> {
            switch (item) {
                case SignedEntry entry -> replica.deliver(entry, Outcome.then(next, delivery -> {
                    accepted(delivery);
                    Alert alert = delivery.status() == Delivery.Status.REJECTED ? delivery.alerts().get(0) : null;
                    received(alert == null ? null : new Failure(400, "an entry was rejected: " + alert.detail(),
                            alert.kind() == Alert.Kind.NOT_VERIFIED || alert.kind() == Alert.Kind.BUFFER_FULL, 0),
                            next);
                }));
                case EquivocationProof proof -> deliver(proof, new Outcome<>() {
                    @Override
                    public void succeeded(Boolean valid) {
                        received(valid ? null : Failure.permanent(400, "a proof of equivocation is invalid"), next);
                    }

                    @Override
                    public void failed(Failure failure) {
                        next.failed(Failure.temporary(0, failure.message()));
                    }
                });
            }
        }, new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                outcome.succeeded(done);
                added.run();
            }

            @Override
            public void failed(Failure failure) {
                outcome.failed(failure);
                added.run();
            }
        });
    }

    private static void received(@Nullable Failure failure, Outcome<Boolean> next) {
        if (failure == null) {
            next.succeeded(true);
        } else {
            next.failed(failure);
        }
    }

    /* The outcome receives false if the item is invalid. */
    private void deliver(SignedItem item, Outcome<Boolean> outcome) {
        switch (item) {
            case SignedEntry entry -> replica.deliver(entry, Outcome.then(outcome, delivery -> {
                boolean waits = delivery.status() == Delivery.Status.BUFFERED || (!delivery.alerts().isEmpty()
                        && delivery.alerts().get(0).kind() == Alert.Kind.BUFFER_FULL);
                if (waits && readingStore) {
                    orphans.put(entry.digest(), entry);
                }
                delivery.delivered().forEach(peer::offer);
                accepted(delivery);
                outcome.succeeded(waits || delivery.status() != Delivery.Status.REJECTED);
            }));
            case EquivocationProof proof -> replica.accept(proof, Outcome.then(outcome, valid -> {
                if (valid) {
                    accepted(proof);
                }
                outcome.succeeded(valid);
            }));
        }
    }

    private void accepted(Delivery delivery) {
        for (SignedEntry entry : delivery.delivered()) {
            log.add(entry);
            if (orphans.remove(entry.digest()) != null) {
                peer.offer(entry);
            }
        }
        EquivocationProof proof = delivery.proof();
        if (proof != null) {
            accepted(proof);
        }
        guarded(() -> contents.report(replica.document()));
        delivery.alerts().forEach(alert -> guarded(() -> alerted.accept(alert)));
    }

    private void accepted(EquivocationProof proof) {
        if (loggedProofs.add(proof)) {
            log.add(proof);
            peer.offer(proof);
            boolean first = equivocators.add(proof.author());
            guarded(() -> contents.report(replica.document()));
            if (first) {
                guarded(() -> proved.accept(proof));
            }
        }
    }

    /* What a listener delivers does not come from the store. */
    private void guarded(Runnable call) {
        boolean before = readingStore;
        readingStore = false;
        StoreRounds.guarded(timers, call);
        readingStore = before;
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.SIGNED;
    }

    @Override
    public String storedKind() {
        return contents.kind();
    }

    @Override
    public String agent() {
        return peer.agent();
    }

    @Override
    public SyncDocument<List<SignedItem>> events() {
        return peer;
    }

    @Override
    public int size() {
        return log.size();
    }

    @Override
    public int waiting() {
        return orphans.size();
    }

    @Override
    public int acknowledged(Link link) {
        // Peers confirm items. A hub knows only positions in its own log.
        return link instanceof PeerLink ? link.acknowledgedEvents() : acknowledged;
    }

    @Override
    public void exchanged(Link link) {
        acknowledged = link.allowsEdits() ? log.size() : acknowledged;
    }

    @Override
    public byte[] encode() {
        List<SignedItem> all = new ArrayList<>(log);
        all.addAll(orphans.values());
        return encode(all);
    }

    @Override
    public byte[] encodeFrom(int size) {
        return encode(log.subList(size, log.size()));
    }

    private byte[] encode(List<SignedItem> items) {
        List<JsonValue> values = new ArrayList<>();
        for (SignedItem item : items) {
            JsonObject json = EntryJson.write(item);
            boolean certified = item instanceof SignedEntry entry && replica.isCertified(entry);
            values.add(certified ? json.with(CERTIFIED, JsonValue.of(true)) : json);
        }
        return Utf8.encode(new JsonArray(values).toJson());
    }

    /** Writes entries and proofs. */
    public static JsonArray toJson(List<? extends SignedItem> items) {
        List<JsonValue> values = new ArrayList<>();
        for (SignedItem item : items) {
            values.add(EntryJson.write(item));
        }
        return new JsonArray(values);
    }

    /** Reads the result of {@link #toJson}, without verifying it. */
    public static List<SignedItem> read(JsonValue json) throws ProtocolException {
        List<SignedItem> items = new ArrayList<>();
        for (JsonValue item : JsonCasts.array(json, "signed items").values()) {
            items.add(EntryJson.read(item));
        }
        return items;
    }

    @Override
    public List<SignedItem> merge(byte[] events) throws ProtocolException {
        JsonArray stored = JsonCasts.array(JsonValue.parse(Utf8.decode(events), SyncJson.LIMITS), "signed items");
        List<SignedItem> items = read(stored);
        List<SignedItem> rejected = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            SignedItem item = items.get(i);
            storedAsCertified = ((JsonObject) stored.get(i)).has(CERTIFIED);
            readingStore = true;
            try {
                deliver(item, Outcome.then(Outcome.ignored(), valid -> {
                    if (!valid) {
                        rejected.add(item);
                    }
                }));
            } finally {
                readingStore = false;
            }
        }
        if (!rejected.isEmpty()) {
            throw new ProtocolException(rejected.size() + " of its signed items are invalid");
        }
        return items;
    }

    @Override
    public String contents() {
        return contents.describe();
    }

    @Override
    public String waitingContents() {
        List<JsonValue> operations = new ArrayList<>();
        orphans.values().forEach(entry -> operations.add(entry.content()));
        return operations.isEmpty() ? "" : new JsonArray(operations).toJson();
    }

    @Override
    public VerifiedReplica empty() {
        return new VerifiedReplica(name, suite, contents.empty(), timers);
    }
}
