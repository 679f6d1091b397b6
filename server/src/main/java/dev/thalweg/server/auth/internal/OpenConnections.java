package dev.thalweg.server.auth.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.storage.DocumentKey;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of this node to documents, in all protocols. Ends those whose credential is revoked or whose key is
 * removed. Thread-safe.
 */
public final class OpenConnections implements AutoCloseable {
    /** How often {@link #checkKeys} is called. */
    public static final int KEY_MILLIS = 250;
    private static final ByteBuffer REMOVED_KEY = ByteBuffer.allocate(0);

    private final Revocations revocations;
    private final Function<String, @Nullable Credential> tokens;
    private final Function<String, List<byte[]>> keys;
    private final LongSupplier clock;
    private final Subscription following;
    /* Guarded by this. */
    private final Map<String, Set<Entry>> byUser = new HashMap<>();
    private final Map<Signer, Set<Entry>> bySigner = new HashMap<>();
    /* Why new connections with a token are closed, or null. */
    private volatile @Nullable String refusal;
    /* The System.nanoTime of a user's last request or disconnection, or null before the first. */
    private volatile @Nullable Long lastUse;
    private volatile Documents documents = (document, localFirst, reason) -> CompletableFuture.completedFuture(null);

    /** The documents to which the connections lead. */
    @FunctionalInterface
    public interface Documents {
        /** Stores the edits that this node has received for a document, and disconnects its clients. */
        CompletableFuture<?> close(DocumentKey document, boolean localFirst, String reason);
    }

    private record Target(DocumentKey document, boolean localFirst) {}

    private record Signer(String tenant, @Nullable ByteBuffer key) {}

    /** The thread of a connection. */
    public interface Scheduler {
        /** Runs a task after a delay, which can be 0. */
        void after(long millis, Runnable task);
    }

    /**
     * @param tokens returns the credential of a token, or null if its signature is not valid
     * @param keys returns those of a tenant
     * @param clock returns milliseconds since 1970
     */
    public OpenConnections(Revocations revocations, Function<String, @Nullable Credential> tokens,
            Function<String, List<byte[]>> keys, LongSupplier clock) {
        this.revocations = revocations;
        this.tokens = tokens;
        this.keys = keys;
        this.clock = clock;
        following = revocations.onAdded(this::revoked);
    }

    /**
     * Returns the credential of a token that was accepted a moment ago. If its key has been removed since, the
     * credential has a key that no tenant has.
     */
    public Credential credential(String token, TokenClaims claims) {
        Credential credential = tokens.apply(token);
        return credential != null ? credential
                : new Credential(claims, REMOVED_KEY, "", Credential.NO_REVISION);
    }

    /**
     * Adds a connection. It must be {@linkplain Entry#remove removed} when it ends.
     *
     * @param id of the client
     * @param end closes the connection; called at most once, by the scheduler
     */
    public Entry add(Credential credential, String id, boolean localFirst, Scheduler scheduler,
            Consumer<Access.Denied> end) {
        Entry entry = new Entry(credential, id, localFirst, scheduler, end);
        entry.replace(credential);
        String reason = refusal;
        if (reason != null && credential.key() != null) {
            entry.close(reason);
        }
        if (REMOVED_KEY.equals(credential.key())) {
            checkKeys();
        }
        return entry;
    }

    /** Closes connections with a token as soon as they are added, and returns those that exist already. */
    public List<Entry> refuseTokens(String reason) {
        refusal = reason;
        return list().stream().filter(entry -> entry.credential.key() != null).toList();
    }

    /** Sets what {@link #closeAll} uses. */
    public void leadTo(Documents open) {
        documents = open;
    }

    /** Returns the connections with a token of a tenant. */
    public List<Entry> withTokens(String tenant) {
        return list().stream()
                .filter(entry -> entry.credential.key() != null && entry.claims().tenantId().equals(tenant)).toList();
    }

    /**
     * Ends the connections of a tenant whose keys have been removed.
     *
     * @param earlier those that it had before, which may have ended already
     * @return completes when all have ended, and the edits that they have received are stored
     */
    public CompletableFuture<Void> closeAll(String tenant, List<Entry> earlier) {
        Access.Denied denied = new TokenError.UnknownTenant(tenant).denied();
        List<Entry> all = Stream.concat(earlier.stream(), withTokens(tenant).stream()).distinct().toList();
        all.forEach(entry -> entry.end(denied));
        return allOf(all.stream().map(entry -> entry.ended))
                .thenComposeAsync(_ -> allOf(all.stream().map(Entry::target).distinct()
                        .map(target -> documents.close(target.document(), target.localFirst(), denied.message()))),
                        task -> Thread.ofVirtual().name("thalweg-disconnect").start(task));
    }

    private static CompletableFuture<Void> allOf(Stream<CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    /** Returns all connections. */
    public synchronized List<Entry> list() {
        return byUser.values().stream().flatMap(Set::stream).toList();
    }

    /** Notes the request of a user, such as one for a token. */
    public void used() {
        lastUse = System.nanoTime();
    }

    /** Notes a request with a valid token, unless that is a backend's. */
    public void used(TokenClaims claims) {
        if (isOfUser(claims)) {
            used();
        }
    }

    private static boolean isOfUser(TokenClaims claims) {
        return !claims.allows(Scopes.MANAGE);
    }

    /** Returns the time since a user was last connected or made a request. Backends and this process do not count. */
    public synchronized Duration idleTime() {
        if (byUser.values().stream().anyMatch(entries -> entries.stream().anyMatch(Entry::hasUser))) {
            return Duration.ZERO;
        }
        Long last = lastUse;
        return last == null ? ChronoUnit.FOREVER.getDuration() : Duration.ofNanos(System.nanoTime() - last);
    }

    private void revoked(Revocation.Target target) {
        List<Entry> entries;
        synchronized (this) {
            entries = target.user().isEmpty()
                    ? list().stream().filter(entry -> ReservedIds.shared(entry.claims().documentId())
                            .equals(ReservedIds.shared(target.document()))).toList()
                    : List.copyOf(byUser.getOrDefault(target.user(), Set.of()));
        }
        entries.forEach(Entry::check);
    }

    /** Ends the connections whose key or tenant was removed. The work grows with the number of keys in use. */
    public void checkKeys() {
        List<Signer> signers;
        synchronized (this) {
            signers = List.copyOf(bySigner.keySet());
        }
        for (Signer signer : signers) {
            ByteBuffer key = signer.key();
            List<byte[]> valid = key == null ? List.of() : keys.apply(signer.tenant());
            if (key != null && valid.stream().map(ByteBuffer::wrap).noneMatch(key::equals)) {
                TokenError error = valid.isEmpty() ? new TokenError.UnknownTenant(signer.tenant())
                        : new TokenError.BadSignature(signer.tenant());
                List<Entry> entries;
                synchronized (this) {
                    entries = List.copyOf(bySigner.getOrDefault(signer, Set.of()));
                }
                entries.forEach(entry -> entry.end(error.denied()));
            }
        }
    }

    @Override
    public void close() {
        following.cancel();
    }

    private static <K> void drop(Map<K, Set<Entry>> index, K key, Entry entry) {
        index.computeIfPresent(key, (same, entries) -> entries.remove(entry) && entries.isEmpty() ? null : entries);
    }

    /** One connection. */
    public final class Entry {
        private final String id;
        private final boolean localFirst;
        private final Scheduler scheduler;
        private final Consumer<Access.Denied> end;
        private final long since = clock.getAsLong();
        private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        private volatile Credential credential;
        private volatile boolean removed;

        private Entry(Credential credential, String id, boolean localFirst, Scheduler scheduler,
                Consumer<Access.Denied> end) {
            this.credential = credential;
            this.id = id;
            this.localFirst = localFirst;
            this.scheduler = scheduler;
            this.end = end;
        }

        /** Returns the id of the client. Clients of local-first documents choose it themselves. */
        public String id() {
            return id;
        }

        /** Returns whether the document is local-first. */
        public boolean localFirst() {
            return localFirst;
        }

        /** Returns the claims of the latest token. */
        public TokenClaims claims() {
            return credential.claims();
        }

        /** Returns when the client connected, in milliseconds since 1970. */
        public long since() {
            return since;
        }

        /** Closes the connection with status 503. The client can connect again. */
        public void close(String reason) {
            end(new Access.Denied(503, reason));
        }

        /** Continues with another credential. */
        public void replace(Credential other) {
            synchronized (OpenConnections.this) {
                if (removed) {
                    return;
                }
                unlink();
                credential = other;
                byUser.computeIfAbsent(other.user(), user -> new HashSet<>()).add(this);
                bySigner.computeIfAbsent(signer(), signer -> new HashSet<>()).add(this);
            }
            // A revocation may have arrived since the credential was checked.
            check();
        }

        /** Forgets the connection. Further calls do nothing. */
        public void remove() {
            synchronized (OpenConnections.this) {
                if (!removed && hasUser()) {
                    used();
                }
                removed = true;
                unlink();
            }
            ended.complete(null);
        }

        private boolean hasUser() {
            return credential.key() != null && isOfUser(claims());
        }

        private void unlink() {
            drop(byUser, credential.user(), this);
            drop(bySigner, signer(), this);
        }

        private Target target() {
            return new Target(new DocumentKey(claims().tenantId(), claims().documentId()), localFirst);
        }

        private Signer signer() {
            return new Signer(claims().tenantId(), credential.key());
        }

        private void check() {
            Revocations.Verdict verdict = removed ? null : revocations.verdict(credential);
            if (verdict != null && verdict.millis() == 0) {
                end(verdict.denied());
            } else if (verdict != null) {
                later(verdict.millis(), this::check);
            }
        }

        private void end(Access.Denied denied) {
            later(0, () -> {
                if (!removed) {
                    remove();
                    end.accept(denied);
                }
            });
        }

        private void later(long millis, Runnable task) {
            try {
                scheduler.after(millis, task);
            } catch (RejectedExecutionException e) {
                // The service has stopped, and with it the connection.
                remove();
            }
        }
    }
}
