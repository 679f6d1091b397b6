package dev.thalweg.byzantine;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.byzantine.Alert.Kind;
import dev.thalweg.byzantine.EntryGraph.Node;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replica of a document among peers that do not trust each other. It accepts only entries signed by their authors.
 * Replicas that have accepted the same entries and proofs have the same document, even if any number of peers is faulty
 * or malicious.
 *
 * <p>Edit the {@link #document} directly, then sign the edits with {@link #commit} and send the entries to other peers.
 * Pass received entries to {@link #deliver}. A connection that waits for each outcome before it delivers the next entry
 * has one signature checked at a time.
 *
 * <p>Not thread-safe.
 */
/*
 * An entry is a range of events of one author. It refers to its parents by digest, so its history cannot be changed
 * later, and two replicas with the same entry have the same history of it.
 *
 * In the event graph, an author's events have the public key and the sequence number as their id. An author who signs
 * two entries for one number has two histories, which the graph would reject. As soon as this is known, the author's
 * entries get ids from key, number and digest instead, and the document is rebuilt once. The relative order of the ids
 * does not change, except between conflicting entries, so the edits of honest authors keep their meaning. The ids
 * depend only on the entries, so all replicas order both histories in the same way.
 *
 * Replicas must agree on who equivocates. Proofs are therefore exchanged like entries. A replica that has both entries
 * finds the proof itself, after checking the signature and before either is applied.
 */
public final class SignedReplica {
    /* Stands for the entry itself in its own content, because its digest is not known yet. */
    private static final String ITSELF = "";

    private final String name;
    private final Signer signer;
    private final Verifier verifier;
    private final Hashing hashing;
    private final ByzantineLimits limits;
    private final EntryGraph graph = new EntryGraph();
    private final WaitingEntries waiting;
    private final TreeMap<EventId, Node> ends = new TreeMap<>();
    /* By author and sequence number: of all signed headers, the one with the smallest digest. */
    private final Map<String, Map<Integer, SignedHeader>> claims = new HashMap<>();
    private final TreeMap<String, EquivocationProof> proofs = new TreeMap<>();
    private final Set<String> refused = new LinkedHashSet<>();
    private final ArrayDeque<Node> unsigned = new ArrayDeque<>();
    /* The authors of valid certificates, by the digests of accepted and waiting entries, and by the keys of accepted ones. */
    private final Map<String, String> certified = new HashMap<>();
    private final Map<String, String> authors = new HashMap<>();
    private SignedDocument document;
    /* The latest entry signed with this replica's key. */
    private @Nullable Node own;

    /**
     * Creates a replica of an empty document.
     *
     * @param name the name of the document, the same for all peers
     * @param signer the key of this replica, which must not be used elsewhere concurrently
     * @param verifier checks signatures
     * @param hashing computes digests
     * @param document an empty document for the agent {@link #agent(Signer)}
     * @param limits the limits for received entries
     * @throws IllegalArgumentException if the document is for another agent
     */
    public SignedReplica(String name, Signer signer, Verifier verifier, Hashing hashing, SignedDocument document,
            ByzantineLimits limits) {
        this.name = name;
        this.signer = signer;
        this.verifier = verifier;
        this.hashing = hashing;
        this.document = document;
        this.limits = limits;
        waiting = new WaitingEntries(limits);
        if (!document.agent().equals(agent(signer))) {
            throw new IllegalArgumentException("the document is for agent " + document.agent() + ", but the key is "
                    + agent(signer));
        }
    }

    /** Returns the agent of a key: the public key in hexadecimal digits. */
    public static String agent(Signer signer) {
        return Hex.encode(signer.publicKey());
    }

    /** Returns the current document. It is replaced when an author is found to equivocate. */
    public SignedDocument document() {
        return document;
    }

    /**
     * Returns the public key of the author for whom an agent writes: that of its {@link Certificate}, or else its own.
     *
     * @param agent of an event in the document
     */
    public String author(String agent) {
        // The key of an agent that equivocates is followed by more.
        String key = agent.substring(0, Math.min(agent.length(), 2 * Verifier.KEY));
        return authors.getOrDefault(key, key);
    }

    /**
     * Writes for the author of a certificate. Call this before each edit.
     *
     * @return whether the document has a new event, which must be committed
     */
    public boolean certify(Certificate certificate) {
        authors.put(document.agent(), certificate.author());
        return document.certify(certificate);
    }

    /** Returns whether an entry has a certificate that was found valid. */
    public boolean isCertified(SignedEntry entry) {
        return certified.containsKey(entry.digest());
    }

    /** Returns the number of entries that are pending because parents are missing. */
    public int waiting() {
        return waiting.size();
    }

    /** Returns the sorted digests of missing entries, which should be requested from other peers. */
    public List<String> missing() {
        return waiting.causes();
    }

    /**
     * Returns the sorted digests of the last entry of each author (the heads), which identify the version of this
     * replica. Authors who equivocate have several.
     */
    public List<String> heads() {
        seal();
        return graph.heads();
    }

    /** Returns one proof for each author who is known to equivocate, sorted by author. */
    public List<EquivocationProof> proofs() {
        return new ArrayList<>(proofs.values());
    }

    /**
     * Returns entries that a peer with the given heads lacks, parents first.
     *
     * @param heads the digests of the peer's heads; unknown ones are ignored
     * @param limit the largest number of entries, at least 1; request the rest with the peer's new heads
     */
    public List<SignedEntry> since(Collection<String> heads, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        List<SignedEntry> entries = new ArrayList<>();
        for (Node node : graph.since(heads)) {
            SignedEntry signed = node.signed;
            if (signed != null && entries.size() < limit) {
                entries.add(signed);
            }
        }
        return entries;
    }

    /** Returns all signed entries, parents first, for storage or for a new peer. */
    public List<SignedEntry> entries() {
        return since(List.of(), Integer.MAX_VALUE);
    }

    /**
     * Signs the edits that have not been signed yet.
     *
     * @param outcome receives the new entries, to be sent to other peers. After a failure, the next call tries again.
     *                If a single edit exceeds {@link ByzantineLimits#maxContent}, the failure is permanent.
     * @throws IllegalStateException if this key has signed two histories because it was used in two places; it cannot
     *                               sign any more
     */
    public void commit(Outcome<List<SignedEntry>> outcome) {
        if (proofs.containsKey(document.agent())) {
            throw new IllegalStateException("this key has signed two histories and cannot sign any more");
        }
        seal();
        sign(new ArrayList<>(), outcome);
    }

    private void sign(List<SignedEntry> done, Outcome<List<SignedEntry>> outcome) {
        Node node = unsigned.peek();
        if (node == null) {
            outcome.succeeded(done);
            return;
        }
        int length = CanonicalJson.of(node.stretch.content()).length();
        if (length > limits.maxContent()) {
            outcome.failed(Failure.permanent(413, "other replicas would reject this edit: event "
                    + node.header.first() + " has " + length + " characters, the limit is " + limits.maxContent()));
            return;
        }
        signer.sign(node.header.bytes(), Outcome.then(outcome, signature -> {
            seal();
            SignedHeader signed = new SignedHeader(node.header, Hex.encode(signature));
            // A concurrent call of commit may have signed it already.
            if (node.signed == null) {
                node.signed = new SignedEntry(signed, node.digest, node.stretch.content());
                claim(signed);
                Certificate certificate = certificate(node.signed);
                if (certificate != null) {
                    certified.put(node.digest, certificate.author());
                }
                unsigned.remove();
                done.add(node.signed);
            }
            sign(done, outcome);
        }));
    }

    /* Creates entries for the edits since the last call, before others are merged. */
    private void seal() {
        if (proofs.containsKey(document.agent())) {
            return;
        }
        Node last = own;
        for (SignedDocument.Stretch stretch : document.since(last == null ? 0 : last.header.end())) {
            TreeSet<String> parents = new TreeSet<>();
            for (EventId parent : stretch.parents()) {
                Node cause = ends.get(parent);
                if (cause == null) {
                    throw new IllegalStateException("event " + parent.sequence() + " of " + parent.agent()
                            + " is not part of any entry");
                }
                parents.add(cause.digest);
            }
            JsonValue content = toSign(stretch);
            EntryHeader header = new EntryHeader(name, document.agent(), stretch.first().sequence(), stretch.events(),
                    last == null ? null : last.digest, new ArrayList<>(parents), SignedEntry.digest(content, hashing));
            last = add(header, header.digest(hashing), new SignedDocument.Stretch(stretch.first(), stretch.parents(),
                    stretch.events(), content));
            unsigned.add(last);
        }
    }

    private JsonValue toSign(SignedDocument.Stretch stretch) {
        try {
            return document.rename(stretch.content(), event -> {
                Map.Entry<EventId, Node> at = ends.ceilingEntry(event);
                if (at != null && at.getValue().first().compareTo(event) <= 0) {
                    return new EventId(at.getValue().digest, event.sequence() - at.getValue().first().sequence());
                }
                return new EventId(ITSELF, event.sequence() - stretch.first().sequence());
            });
        } catch (ProtocolException e) {
            throw new IllegalStateException("this replica's edits cannot be encoded: " + e.getMessage(), e);
        }
    }

    /* Converts references to entries back to event ids and merges the events. */
    private void merge(SignedDocument.Stretch stretch, SignedDocument into) throws ProtocolException {
        JsonValue content = into.rename(stretch.content(), named -> {
            Node node = named.agent().equals(ITSELF) ? null : graph.find(named.agent());
            EventId first = node == null ? stretch.first() : node.first();
            int events = node == null ? stretch.events() : node.header.events();
            if (node == null && !named.agent().equals(ITSELF) || named.sequence() >= events) {
                throw new ProtocolException("unknown event " + named.sequence() + " of entry " + named.agent());
            }
            return new EventId(first.agent(), first.sequence() + named.sequence());
        });
        into.merge(new SignedDocument.Stretch(stretch.first(), stretch.parents(), stretch.events(), content));
    }

    private Node add(EntryHeader header, String digest, SignedDocument.Stretch stretch) {
        Node node = graph.add(header, digest, stretch);
        ends.put(node.last, node);
        Node mine = own;
        if (header.author().equals(document.agent()) && (mine == null || mine.header.end() <= header.first())) {
            own = node;
        }
        return node;
    }

    /**
     * Checks a received entry, cheapest checks first, and adds it to the document.
     *
     * @param outcome receives what happened to the entry; never fails
     */
    public void deliver(SignedEntry entry, Outcome<Delivery> outcome) {
        seal();
        Delivery early = checkCheaply(entry);
        Outcome<Delivery> checked = new Outcome<>() {
            @Override
            public void succeeded(Delivery delivery) {
                outcome.succeeded(delivery);
            }

            @Override
            public void failed(Failure failure) {
                outcome.succeeded(rejected(Kind.NOT_VERIFIED, entry, failure.message()));
            }
        };
        Node known = early != null && early.status() == Delivery.Status.KNOWN ? graph.find(entry.digest()) : null;
        if (known != null && known.signed != null && !isCertified(entry)) {
            // A release that knew no certificates has stored it.
            checkCertificate(known.signed, checked, author -> {
                recordCertificate(entry, author);
                attribute(entry);
                outcome.succeeded(known());
            });
        } else if (early != null) {
            outcome.succeeded(early);
        } else {
            entry.signed().verify(verifier, Outcome.then(checked, valid -> {
                if (valid) {
                    checkCertificate(entry, checked, author -> outcome.succeeded(verified(entry, author)));
                } else {
                    outcome.succeeded(rejected(Kind.INVALID_SIGNATURE, entry, "the signature is not the author's"));
                }
            }));
        }
    }

    private @Nullable Certificate certificate(SignedEntry entry) {
        return entry.header().first() == 0 ? document.certificate(entry.content()) : null;
    }

    /* Continues with the author of a valid certificate, or with an empty text. */
    private void checkCertificate(SignedEntry entry, Outcome<?> outcome, Consumer<String> next) {
        Certificate certificate = certificate(entry);
        if (certificate == null) {
            next.accept("");
        } else {
            certificate.verify(entry.header(), verifier,
                    Outcome.then(outcome, valid -> next.accept(valid ? certificate.author() : "")));
        }
    }

    private void recordCertificate(SignedEntry entry, String author) {
        if (!author.isEmpty()) {
            certified.put(entry.digest(), author);
        }
    }

    /* An agent that equivocates can have several certificates. All replicas choose the same. */
    private void attribute(SignedEntry entry) {
        String author = certified.get(entry.digest());
        String before = authors.get(entry.header().author());
        if (author != null && (before == null || author.compareTo(before) < 0)) {
            authors.put(entry.header().author(), author);
        }
    }

    /* Makes the checks that need no signature. Returns null if all succeed. */
    private @Nullable Delivery checkCheaply(SignedEntry entry) {
        EntryHeader header = entry.header();
        if (!header.document().equals(name)) {
            return rejected(Kind.OTHER_DOCUMENT, entry, "it belongs to the document " + header.document());
        }
        Alert wrong = EntryCheck.digest(entry, hashing);
        if (wrong != null) {
            return rejected(wrong);
        }
        if (isKnown(entry.digest())) {
            return known();
        }
        if (refused.contains(entry.digest())) {
            return rejected(Kind.REFUSED_BEFORE, entry, "it was refused before");
        }
        wrong = EntryCheck.content(entry, hashing, limits);
        return wrong == null ? null : rejected(wrong);
    }

    private boolean isKnown(String digest) {
        return graph.find(digest) != null || waiting.contains(digest);
    }

    private static Delivery known() {
        return new Delivery(Delivery.Status.KNOWN, List.of(), List.of(), null);
    }

    private static Delivery rejected(Kind kind, SignedEntry entry, String detail) {
        return rejected(Alert.of(kind, entry, detail));
    }

    private static Delivery rejected(Alert alert) {
        return new Delivery(Delivery.Status.REJECTED, List.of(), List.of(alert), null);
    }

    private Delivery verified(SignedEntry entry, String author) {
        // The state may have changed while the signature was checked.
        seal();
        if (isKnown(entry.digest())) {
            return known();
        }
        if (refused.contains(entry.digest())) {
            return rejected(Kind.REFUSED_BEFORE, entry, "it was refused before");
        }
        if (entry.header().author().equals(document.agent()) && !unsigned.isEmpty()) {
            // An edit that is being signed may have the same sequence number, which would be an equivocation.
            return rejected(Kind.NOT_VERIFIED, entry,
                    "this replica is signing another entry with this key; deliver it again later");
        }
        List<Alert> alerts = new ArrayList<>();
        String cause = missingParent(entry);
        boolean waits = false;
        String full = null;
        if (cause != null && !refused.contains(cause)) {
            waits = true;
            full = waiting.add(entry, cause, CanonicalJson.of(entry.content()).length());
        }
        if (full != null) {
            return rejected(Kind.BUFFER_FULL, entry, full);
        }
        recordCertificate(entry, author);
        EquivocationProof proof = claim(entry.signed());
        if (proof != null) {
            alerts.add(Alert.of(Kind.EQUIVOCATION, entry, "the author signed another entry for event "
                    + entry.header().first()));
        }
        if (waits) {
            return new Delivery(Delivery.Status.BUFFERED, List.of(), alerts, proof);
        }
        List<SignedEntry> delivered = new ArrayList<>();
        applyReady(entry, delivered, alerts);
        return new Delivery(delivered.isEmpty() ? Delivery.Status.REJECTED : Delivery.Status.ACCEPTED, delivered,
                alerts, proof);
    }

    /* Returns a missing or rejected parent, preferably a rejected one, or null if all are present. */
    private @Nullable String missingParent(SignedEntry entry) {
        List<String> causes = new ArrayList<>(entry.header().parents());
        String previous = entry.header().previous();
        if (previous != null) {
            causes.add(previous);
        }
        String missing = null;
        for (String cause : causes) {
            if (graph.find(cause) == null && (missing == null || refused.contains(cause))) {
                missing = cause;
            }
        }
        return missing;
    }

    /* Adds a ready entry and then those that waited for it. If it is invalid, rejects all of them. */
    private void applyReady(SignedEntry ready, List<SignedEntry> delivered, List<Alert> alerts) {
        ArrayDeque<SignedEntry> next = new ArrayDeque<>();
        next.add(ready);
        for (SignedEntry entry = next.poll(); entry != null; entry = next.poll()) {
            String cause = missingParent(entry);
            if (cause != null && !refused.contains(cause)) {
                waiting.waitFor(entry, cause);
                continue;
            }
            waiting.remove(entry.digest());
            Alert alert = cause != null ? Alert.of(Kind.REFUSED_CAUSE, entry, "its parent " + cause + " was refused")
                    : merge(entry);
            if (alert == null) {
                delivered.add(entry);
            } else {
                alerts.add(alert);
                refuse(entry);
            }
            next.addAll(waiting.takeWaitingFor(entry.digest()));
        }
    }

    private void refuse(SignedEntry entry) {
        refused.add(entry.digest());
        // Rejected entries must not use memory.
        certified.remove(entry.digest());
        Map<Integer, SignedHeader> places = claims.get(entry.header().author());
        if (places != null) {
            places.remove(entry.header().first(), entry.signed());
        }
        if (refused.size() > limits.maxRefused()) {
            refused.remove(refused.iterator().next());
        }
    }

    private @Nullable Alert merge(SignedEntry entry) {
        EntryHeader header = entry.header();
        String previous = header.previous();
        Node before = previous == null ? null : graph.find(previous);
        if (before != null && (!before.header.author().equals(header.author())
                || before.header.end() != header.first())) {
            return Alert.of(Kind.BROKEN_CHAIN, entry,
                    "it continues at event " + header.first() + ", but the previous entry ends "
                            + "at " + before.header.end() + " of " + before.header.author());
        }
        SignedDocument.Stretch stretch = stretch(header, entry.digest(), entry.content());
        try {
            merge(stretch, document);
        } catch (ProtocolException e) {
            return Alert.of(Kind.BAD_CONTENT, entry, String.valueOf(e.getMessage()));
        }
        add(header, entry.digest(), stretch).signed = entry;
        attribute(entry);
        return null;
    }

    /* Returns the events of an entry with their ids in the event graph, see above. */
    private SignedDocument.Stretch stretch(EntryHeader header, String digest, JsonValue content) {
        List<EventId> parents = new ArrayList<>();
        for (String parent : header.parents()) {
            Node node = graph.find(parent);
            if (node != null) {
                parents.add(node.last);
            }
        }
        EventId first = new EventId(header.author(), header.first());
        if (proofs.containsKey(header.author())) {
            // Padded, so that the ids of one author are ordered by sequence number.
            String number = Integer.toHexString(header.first());
            first = new EventId(header.author() + "~" + "00000000".substring(number.length()) + number + "~" + digest,
                    0);
        }
        return new SignedDocument.Stretch(first, parents, header.events(), content);
    }

    /* Records what an author signed for a sequence number. Returns a proof if there is another header for it. */
    private @Nullable EquivocationProof claim(SignedHeader signed) {
        EntryHeader header = signed.header();
        Map<Integer, SignedHeader> places = claims.computeIfAbsent(header.author(), author -> new HashMap<>());
        SignedHeader before = places.putIfAbsent(header.first(), signed);
        if (before == null) {
            return improveProof(signed);
        }
        EquivocationProof proof = EquivocationProof.of(before, signed, hashing);
        if (proof != null) {
            places.put(header.first(), proof.one());
            prove(proof);
        }
        return proof;
    }

    /* The claim of a refused entry is forgotten, but a proof may still have its header. Returns a proof that replaces it. */
    private @Nullable EquivocationProof improveProof(SignedHeader signed) {
        EquivocationProof known = proofs.get(signed.header().author());
        EquivocationProof proof = known == null ? null : EquivocationProof.of(known.one(), signed, hashing);
        if (known == null || proof == null || known.earlier(proof, hashing).equals(known)) {
            return null;
        }
        prove(proof);
        return proof;
    }

    private void prove(EquivocationProof proof) {
        EquivocationProof before = proofs.get(proof.author());
        proofs.put(proof.author(), before == null ? proof : proof.earlier(before, hashing));
        if (before == null) {
            rebuild();
        }
    }

    private void rebuild() {
        SignedDocument empty = document.empty();
        List<Node> nodes = graph.log();
        ends.clear();
        for (Node node : nodes) {
            SignedDocument.Stretch stretch = stretch(node.header, node.digest, node.stretch.content());
            node.last = new EventId(stretch.first().agent(), stretch.first().sequence() + stretch.events() - 1);
            ends.put(node.last, node);
            try {
                merge(stretch, empty);
            } catch (ProtocolException e) {
                throw new IllegalStateException("entry " + node.digest + " cannot be merged again: "
                        + e.getMessage(), e);
            }
        }
        document = empty;
    }

    /**
     * Checks and applies a proof received from a peer.
     *
     * @param outcome receives whether the proof is valid; fails if that could not be checked
     */
    public void accept(EquivocationProof proof, Outcome<Boolean> outcome) {
        seal();
        if (proof.equals(proofs.get(proof.author()))) {
            outcome.succeeded(true);
            return;
        }
        if (!proof.one().header().document().equals(name)) {
            outcome.succeeded(false);
            return;
        }
        proof.verify(verifier, hashing, Outcome.then(outcome, valid -> {
            if (valid) {
                seal();
                prove(proof);
            }
            outcome.succeeded(valid);
        }));
    }
}
