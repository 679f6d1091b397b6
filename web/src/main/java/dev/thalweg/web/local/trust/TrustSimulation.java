package dev.thalweg.web.local.trust;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EntryHeader;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three honest replicas of a text, and Mallory. An honest replica forwards the entries and proofs that it accepts, but
 * not those that it rejects.
 */
final class TrustSimulation {
    static final int HONEST = 3;
    static final String DOCUMENT = "levee log";
    /** The limits are low, so that the user can reach them. */
    static final ByzantineLimits LIMITS = new ByzantineLimits(400, 4, 1200, 8, 50);

    private static final int FLOOD = 12;
    private static final int OLD = 3;
    private static final int VERDICTS = 40;

    private final KeyProvider keys;
    private final Runnable changed;
    private final SerialTasks tasks = new SerialTasks(this::trouble, this::idle);
    private final ArrayDeque<Runnable> acts = new ArrayDeque<>();
    private final List<Peer> peers = new ArrayList<>();
    private final Mallory mallory;
    private final List<SignedEntry> withheld = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private int act;
    private String label = "";
    private String trouble = "";

    /** An honest replica and the entries that it received. */
    private static final class Peer {
        final SignedReplica replica;
        final Set<String> held = new HashSet<>();
        final List<SignedEntry> made = new ArrayList<>();
        final List<SignedEntry> waiting = new ArrayList<>();

        Peer(SignedReplica replica) {
            this.replica = replica;
        }
    }

    private TrustSimulation(KeyProvider keys, List<Signer> signers, Runnable changed) {
        this.keys = keys;
        this.changed = changed;
        for (int i = 0; i < HONEST; i++) {
            peers.add(new Peer(replica(signers.get(i))));
        }
        mallory = new Mallory(tasks, signers.get(HONEST), keys.hashing(), this::replica);
    }

    /**
     * Generates the keys and creates a simulation in which every peer has written an entry.
     *
     * @param changed called when an action has ended
     * @param failed receives the reason if keys cannot be generated
     */
    static void make(KeyProvider keys, Runnable changed, Consumer<TrustSimulation> made, Consumer<String> failed) {
        List<Signer> signers = new ArrayList<>();
        SerialTasks making = new SerialTasks(failed, () -> {});
        for (int i = 0; i <= HONEST; i++) {
            making.then(done -> keys.make(making.using(signers::add, done)));
        }
        making.thenDo(() -> {
            if (signers.size() > HONEST) {
                TrustSimulation simulation = new TrustSimulation(keys, signers, changed);
                made.accept(simulation);
                for (int i = 0; i < HONEST; i++) {
                    simulation.write(i);
                }
                simulation.act(Attack.WRITE);
            }
        });
    }

    private SignedReplica replica(Signer signer) {
        return new SignedReplica(DOCUMENT, signer, keys.verifier(), keys.hashing(),
                new SignedText(SignedReplica.agent(signer)), LIMITS);
    }

    static TextDocument text(SignedReplica replica) {
        if (replica.document() instanceof SignedText signed) {
            return signed.text();
        }
        throw new IllegalStateException("the document is not a text");
    }

    SignedReplica replica(int index) {
        return peers.get(index).replica;
    }

    String text(int index) {
        return text(replica(index)).text();
    }

    /** Returns the entries of a replica with missing dependencies, in the order in which they were received. */
    List<SignedEntry> waiting(int index) {
        return peers.get(index).waiting;
    }

    static String name(int index) {
        return String.valueOf((char) ('A' + index));
    }

    /** Returns the value of {@code data-replica}, which is also the prefix of the replica's words. */
    static String id(int index) {
        return String.valueOf((char) ('a' + index));
    }

    /** Returns the index of the peer with a key, {@value #HONEST} for Mallory. */
    int author(String key) {
        for (int i = 0; i < HONEST; i++) {
            if (replica(i).document().agent().equals(key)) {
                return i;
            }
        }
        return HONEST;
    }

    /** Returns the name of the peer with a key. */
    String name(String key) {
        int author = author(key);
        return author < HONEST ? name(author) : key.equals(mallory.key()) ? "Mallory" : "an unknown peer";
    }

    /** Returns the digest of a header, which identifies the entry. */
    String digest(EntryHeader header) {
        return header.digest(keys.hashing());
    }

    /** Returns the digest of content. */
    String digest(JsonValue content) {
        return Hex.encode(keys.hashing().sha256(Utf8.encode(CanonicalJson.of(content))));
    }

    /** Whether all honest replicas have an entry. */
    boolean isShared(String digest) {
        boolean shared = true;
        for (Peer peer : peers) {
            shared &= peer.held.contains(digest);
        }
        return shared;
    }

    /** Returns a digest of everything that a replica has: its text, its entries and its proofs. */
    String digest(int index) {
        List<JsonValue> known = new ArrayList<>();
        known.add(JsonValue.of(text(index)));
        for (String tip : replica(index).heads()) {
            known.add(JsonValue.of(tip));
        }
        for (EquivocationProof proof : replica(index).proofs()) {
            known.add(EntryJson.write(proof));
        }
        return digest(new JsonArray(known));
    }

    /** Whether all honest replicas are equal. */
    boolean isAlike() {
        String first = digest(0);
        return first.equals(digest(1)) && first.equals(digest(2));
    }

    /** Returns the results of entries that were not simply accepted, those of the latest action first. */
    List<Verdict> verdicts() {
        return verdicts;
    }

    /** Returns the number of entries that Mallory withholds. */
    int withheld() {
        return withheld.size();
    }

    /** Whether no action is running. */
    boolean isIdle() {
        return tasks.isIdle() && acts.isEmpty();
    }

    /** Returns a message about a technical failure, or an empty text. */
    String trouble() {
        return trouble;
    }

    private void trouble(String message) {
        trouble = message;
    }

    private void idle() {
        Runnable next = acts.poll();
        if (next == null) {
            changed.run();
        } else {
            next.run();
        }
    }

    private void begin(String what, Runnable doing) {
        acts.add(() -> tasks.thenDo(() -> {
            act++;
            label = what;
            doing.run();
        }));
        if (tasks.isIdle()) {
            idle();
        }
    }

    /** Lets an honest replica write a word. */
    void write(int index) {
        begin(name(index) + " writes", () -> write(index, entry -> {
            for (int to = 0; to < HONEST; to++) {
                if (to != index) {
                    deliver(to, entry, false);
                }
            }
        }));
    }

    private void write(int index, Consumer<SignedEntry> use) {
        Peer peer = peers.get(index);
        tasks.then(done -> {
            TextDocument text = text(peer.replica);
            text.insert(text.length(), id(index) + (peer.made.size() + 1) + " ");
            peer.replica.commit(tasks.using(entries -> {
                for (SignedEntry entry : entries) {
                    peer.held.add(entry.digest());
                    peer.made.add(entry);
                    mallory.receive(entry);
                    use.accept(entry);
                }
            }, done));
        });
    }

    /** Lets Mallory perform an attack. */
    void act(Attack attack) {
        begin(attack.label(), () -> perform(attack));
    }

    private void perform(Attack attack) {
        switch (attack) {
            case WRITE -> {
                release();
                mallory.write(this::sendToAll);
            }
            case CHANGE -> write(0, entry -> {
                deliver(2, mallory.changed(entry), true);
                deliver(1, entry, false);
            });
            case REHASH -> write(0, entry -> {
                deliver(2, mallory.rehashed(entry), true);
                deliver(1, entry, false);
            });
            case IMPERSONATE -> mallory.impersonate(replica(0).document().agent(), lastOfA(), this::sendToAll);
            case BORROW -> mallory.borrow(lastOfA(), this::sendToAll);
            case TRANSPLANT -> mallory.transplant(this::sendToAll);
            case NONSENSE -> {
                release();
                mallory.nonsense(this::sendToAll);
            }
            case EQUIVOCATE -> {
                release();
                mallory.writeTwice(entry -> deliver(0, entry, true), entry -> deliver(1, entry, true));
            }
            case REPLAY -> {
                List<SignedEntry> all = replica(0).entries();
                for (SignedEntry entry : all.subList(Math.max(0, all.size() - OLD), all.size())) {
                    sendToAll(entry);
                }
            }
            case WITHHOLD -> {
                if (withheld.isEmpty()) {
                    mallory.write(withheld::add);
                }
                mallory.write(this::sendToAll);
            }
            case RELEASE -> release();
            case FLOOD -> {
                for (int i = 0; i < FLOOD; i++) {
                    mallory.flood(i == 0, this::sendToAll);
                }
            }
        }
    }

    private SignedEntry lastOfA() {
        List<SignedEntry> made = peers.get(0).made;
        return made.get(made.size() - 1);
    }

    /*
     * Sends all of Mallory's entries that a replica is missing, including those that were discarded for lack of buffer
     * space.
     */
    private void release() {
        withheld.clear();
        for (SignedEntry entry : mallory.made()) {
            for (int to = 0; to < HONEST; to++) {
                deliver(to, entry, false);
            }
        }
    }

    private void sendToAll(SignedEntry entry) {
        for (int to = 0; to < HONEST; to++) {
            deliver(to, entry, true);
        }
    }

    /* Entries are not sent to replicas that have them, unless duplicates are intended. */
    private void deliver(int to, SignedEntry entry, boolean again) {
        Peer peer = peers.get(to);
        tasks.then(done -> {
            if (!again && peer.held.contains(entry.digest())) {
                done.run();
            } else {
                peer.replica.deliver(entry, tasks.using(delivery -> delivered(to, entry, delivery), done));
            }
        });
    }

    private void delivered(int at, SignedEntry entry, Delivery delivery) {
        Peer peer = peers.get(at);
        for (Alert alert : delivery.alerts()) {
            boolean holds = entry.digest().equals(digest(entry.header()));
            Check check = Check.of(alert.kind(), holds);
            record(at, check == Check.EQUIVOCATION ? Verdict.End.FOUND_OUT : Verdict.End.REFUSED, check, alert.detail(),
                    entry);
        }
        switch (delivery.status()) {
            case BUFFERED -> {
                peer.waiting.add(entry);
                record(at, Verdict.End.WAITS, null, "its dependencies are missing", entry);
            }
            case KNOWN -> record(at, Verdict.End.KNOWN, null, "it is a duplicate", entry);
            case ACCEPTED, REJECTED -> {}
        }
        for (SignedEntry taken : delivery.delivered()) {
            peer.held.add(taken.digest());
            peer.waiting.removeIf(waiting -> waiting.digest().equals(taken.digest()));
        }
        passOn(at, delivery);
    }

    private void passOn(int from, Delivery delivery) {
        EquivocationProof proof = delivery.proof();
        for (int to = 0; to < HONEST; to++) {
            if (to != from) {
                for (SignedEntry entry : delivery.delivered()) {
                    deliver(to, entry, false);
                }
                if (proof != null) {
                    SignedReplica other = replica(to);
                    tasks.then(done -> other.accept(proof, tasks.using(valid -> {}, done)));
                }
            }
        }
    }

    private void record(int at, Verdict.End end, @Nullable Check check, String detail, SignedEntry entry) {
        for (Verdict verdict : verdicts) {
            if (verdict.isLike(act, end, check)) {
                verdict.at(name(at));
                return;
            }
        }
        Verdict verdict = new Verdict(act, label, end, check, detail, entry);
        verdict.at(name(at));
        verdicts.add(0, verdict);
        if (verdicts.size() > VERDICTS) {
            verdicts.remove(verdicts.size() - 1);
        }
    }

    /**
     * Lets a new replica, which knows no other peer, verify a proof.
     *
     * @param json the proof as {@link EntryJson} writes it, possibly edited by the user
     * @param listener receives the result
     */
    void verify(String json, ProofListener listener) {
        EquivocationProof proof;
        try {
            proof = EntryJson.readProof(JsonValue.parse(json));
        } catch (ProtocolException e) {
            listener.checked(false, "This is not a proof: " + e.getMessage());
            return;
        }
        tasks.then(done -> keys.make(tasks.using(signer -> {
            SignedReplica fresh = replica(signer);
            tasks.then(ended -> fresh.accept(proof, tasks.using(valid -> {
                boolean kept = valid && !fresh.proofs().isEmpty();
                listener.checked(kept, kept
                        ? "A new replica, which knows no other peer, accepts it: " + name(proof.author())
                                + " signed two entries from event " + proof.one().header().first() + " on."
                        : "A new replica rejects it: the entries were not signed by one author for the same "
                                + "event.");
            }, ended)));
        }, done)));
    }

    /** Receives the result of a verification. */
    @FunctionalInterface
    interface ProofListener {
        void checked(boolean believed, String listener);
    }

    /** Returns a proof as JSON. */
    static JsonObject json(EquivocationProof proof) {
        return EntryJson.write(proof);
    }
}
