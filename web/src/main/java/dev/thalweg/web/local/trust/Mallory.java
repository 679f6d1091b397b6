package dev.thalweg.web.local.trust;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.EntryHeader;
import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedHeader;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.Signer;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A malicious peer with a valid key. Her own replica contains one of her histories; she may send others different
 * entries.
 */
final class Mallory {
    /* The forged entries use event numbers that she does not need herself. */
    private static final int ELSEWHERE = 100_000;

    private final SerialTasks tasks;
    private final Signer signer;
    private final Hashing hashing;
    private final Function<Signer, SignedReplica> replicas;
    private final SignedReplica own;
    private final List<SignedEntry> made = new ArrayList<>();
    private int forged;
    private int words;

    /** @param replicas creates an empty replica for a key */
    Mallory(SerialTasks tasks, Signer signer, Hashing hashing, Function<Signer, SignedReplica> replicas) {
        this.tasks = tasks;
        this.signer = signer;
        this.hashing = hashing;
        this.replicas = replicas;
        own = replicas.apply(signer);
    }

    /** Returns her public key. */
    String key() {
        return SignedReplica.agent(signer);
    }

    /** Returns the entries of her own replica in order. */
    List<SignedEntry> made() {
        return made;
    }

    /** Receives an entry of another peer. */
    void receive(SignedEntry entry) {
        tasks.then(done -> own.deliver(entry, tasks.using(delivery -> {}, done)));
    }

    /** Writes a word like an honest peer. */
    void write(Consumer<SignedEntry> use) {
        tasks.then(done -> commit(own, "m" + ++words, entries -> {
            made.addAll(entries);
            entries.forEach(use);
        }, done));
    }

    /** Writes different entries with the same event number, one in her replica and one in a copy of it. */
    void writeTwice(Consumer<SignedEntry> one, Consumer<SignedEntry> other) {
        SignedReplica copy = replicas.apply(signer);
        List<SignedEntry> twin = new ArrayList<>();
        for (SignedEntry entry : own.entries()) {
            tasks.then(done -> copy.deliver(entry, tasks.using(delivery -> {}, done)));
        }
        tasks.then(done -> commit(copy, "m" + (words + 1) + "?", twin::addAll, done));
        write(one);
        tasks.thenDo(() -> twin.forEach(other));
    }

    private void commit(SignedReplica replica, String word, Consumer<List<SignedEntry>> use, Runnable done) {
        TrustSimulation.text(replica).insert(TrustSimulation.text(replica).length(), word + " ");
        replica.commit(tasks.using(use, done));
    }

    /** Returns an entry with the same header and signature, but other content. */
    SignedEntry changed(SignedEntry entry) {
        return new SignedEntry(entry.signed(), entry.digest(), insertion("changed "));
    }

    /** Returns an entry with other content and a matching header and digest, but the old signature. */
    SignedEntry rehashed(SignedEntry entry) {
        EntryHeader header = entry.header();
        JsonValue content = insertion("changed ");
        EntryHeader other = new EntryHeader(header.document(), header.author(), header.first(), header.events(),
                header.previous(), header.parents(), hash(content));
        return new SignedEntry(new SignedHeader(other, entry.signed().signature()), other.digest(hashing), content);
    }

    /** Creates an entry in the name of another author, signed with her key. */
    void impersonate(String author, SignedEntry last, Consumer<SignedEntry> use) {
        JsonValue content = insertion("not mine ");
        EntryHeader header = new EntryHeader(TrustSimulation.DOCUMENT, author, last.header().end(), 1, last.digest(),
                List.of(),
                hash(content));
        sign(header, content, use);
    }

    /** Creates an entry whose predecessor belongs to another author. */
    void borrow(SignedEntry last, Consumer<SignedEntry> use) {
        forged++;
        JsonValue content = insertion("x");
        sign(new EntryHeader(TrustSimulation.DOCUMENT, key(), ELSEWHERE + forged, 1, last.digest(), List.of(),
                hash(content)),
                content, use);
    }

    /** Creates a valid entry of another document. */
    void transplant(Consumer<SignedEntry> use) {
        JsonValue content = insertion("x");
        sign(new EntryHeader("another " + TrustSimulation.DOCUMENT, key(), 0, 1, null, List.of(), hash(content)),
                content, use);
    }

    /** Creates an entry that inserts text outside of the document. */
    void nonsense(Consumer<SignedEntry> use) {
        JsonValue content = JsonArray.of(JsonArray.of(JsonValue.of(1_000_000), JsonValue.of("x")));
        @Nullable
        SignedEntry last = made.isEmpty() ? null : made.get(made.size() - 1);
        sign(new EntryHeader(TrustSimulation.DOCUMENT, key(), last == null ? 0 : last.header().end(), 1,
                last == null ? null : last.digest(), List.of(), hash(content)), content, use);
    }

    /** Creates an entry that is too long, or one whose predecessor does not exist. */
    void flood(boolean tooLong, Consumer<SignedEntry> use) {
        forged++;
        JsonValue content = insertion(tooLong ? "flood ".repeat(TrustSimulation.LIMITS.maxContent()) : "flood ");
        String nowhere = Hex.encode(hashing.sha256(Utf8.encode("nowhere " + forged)));
        sign(new EntryHeader(TrustSimulation.DOCUMENT, key(), ELSEWHERE + forged, 1, nowhere, List.of(), hash(content)),
                content,
                use);
    }

    private void sign(EntryHeader header, JsonValue content, Consumer<SignedEntry> use) {
        tasks.then(done -> signer.sign(header.bytes(), tasks.using(signature -> use.accept(new SignedEntry(
                new SignedHeader(header, Hex.encode(signature)), header.digest(hashing), content)), done)));
    }

    private static JsonValue insertion(String text) {
        return JsonArray.of(JsonArray.of(JsonValue.of(0), JsonValue.of(text)));
    }

    private String hash(JsonValue content) {
        return Hex.encode(hashing.sha256(Utf8.encode(CanonicalJson.of(content))));
    }
}
