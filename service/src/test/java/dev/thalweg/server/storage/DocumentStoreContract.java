package dev.thalweg.server.storage;

import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.server.storage.StoreWrite.SetRef;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of every {@link DocumentStore}, as test cases. Each case uses a tenant of its own, so all can run on one
 * store.
 */
public final class DocumentStoreContract {
    private static final GitObject FIRST = GitBlob.of("first");
    private static final GitObject SECOND = GitBlob.of("second");
    private static final String UNKNOWN_ID = "0".repeat(40);

    @FunctionalInterface
    private interface Check<S> {
        void run(S store, DocumentKey a, DocumentKey b) throws StoreException;
    }

    @FunctionalInterface
    private interface Action {
        void run() throws StoreException;
    }

    /** One test case. */
    public static final class Case {
        private final String name;
        private final Check<DocumentStore> check;

        Case(String name, Check<DocumentStore> check) {
            this.name = name;
            this.check = check;
        }

        /** Returns the behaviour that the case checks. */
        public String name() {
            return name;
        }

        /**
         * Runs the case.
         *
         * @throws AssertionError if the store behaves differently
         */
        public void run(DocumentStore store) throws StoreException {
            String tenant = name.replace(' ', '-');
            check.run(store, new DocumentKey(tenant, "a"), new DocumentKey(tenant, "b"));
        }
    }

    private DocumentStoreContract() {}

    /** Returns the cases for a store, more for one that is a {@link ManagedStore}. */
    public static List<Case> cases(Class<? extends DocumentStore> type) {
        List<Case> cases = new ArrayList<>(List.of(
                new Case("returns created documents", DocumentStoreContract::creates),
                new Case("stores messages unchanged", DocumentStoreContract::storesMessages),
                new Case("returns exclusive ranges of messages", DocumentStoreContract::returnsRanges),
                new Case("returns the messages that change the quorum", DocumentStoreContract::returnsQuorum),
                new Case("separates documents", DocumentStoreContract::separates),
                new Case("rejects a second document with the same id", DocumentStoreContract::rejectsDuplicates),
                new Case("neither repeats nor skips sequence numbers", DocumentStoreContract::numbersMessages),
                new Case("rejects messages without a document", DocumentStoreContract::rejectsUnknown),
                new Case("keeps the checkpoint and the latest summary", DocumentStoreContract::keepsSummary),
                new Case("accepts several appends to a document in one group", DocumentStoreContract::groups),
                new Case("stores an object once", DocumentStoreContract::storesObjectsOnce)));
        if (ManagedStore.class.isAssignableFrom(type)) {
            cases.add(new Case("lists its contents", managed(DocumentStoreContract::lists)));
            cases.add(new Case("measures what a tenant has stored", managed(DocumentStoreContract::measures)));
            cases.add(new Case("deletes documents completely", managed(DocumentStoreContract::deletes)));
            cases.add(new Case("deletes the oldest messages", managed(DocumentStoreContract::deletesMessages)));
            cases.add(new Case("replaces a log by later messages", managed(DocumentStoreContract::replacesLogs)));
            cases.add(new Case("deletes objects unless there is a new commit",
                    managed(DocumentStoreContract::deletesObjects)));
        }
        if (Renaming.Store.class.isAssignableFrom(type)) {
            cases.add(new Case("renames documents", managed(DocumentStoreContract::renames)));
        }
        return cases;
    }

    private static Check<DocumentStore> managed(Check<ManagedStore> check) {
        return (store, a, b) -> check.run((ManagedStore) store, a, b);
    }

    private static void creates(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        same(null, store.header(a));
        store.write(List.of(create(a)));
        same(new DocumentStore.Header(1000.5, 0, null), store.header(a));
        same(null, store.header(b));
        same(null, store.header(new DocumentKey("other", "a")));
        same(FIRST.id(), store.ref(a, "a"));
        same(FIRST, store.object(a, FIRST.id()));
        same(new ObjectInfo("blob", 5), store.objectInfo(a, FIRST.id()));
        same(null, store.objectInfo(b, FIRST.id()));
        same(null, store.objectInfo(a, UNKNOWN_ID));
    }

    private static void storesMessages(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        Append append = append(a, 1, 3);
        store.write(List.of(create(a), append));
        same(append.messages(), store.messages(a, 0, 9, 9));
        same(3, head(store, a));
    }

    private static void returnsRanges(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), append(a, 1, 10)));
        same(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10), numbers(store.messages(a, 0, 11, 100)));
        same(List.of(1, 2, 3), numbers(store.messages(a, -1, Integer.MAX_VALUE, 3)));
        same(List.of(5, 6), numbers(store.messages(a, 4, 7, 100)));
        same(List.of(), store.messages(a, 4, 5, 100));
        same(List.of(), store.messages(a, 7, 3, 100));
        same(List.of(), store.messages(a, 10, 99, 100));
        same(List.of(), store.messages(b, 0, 99, 100));
        int length = store.messages(a, 2, 4, 1).get(0).json().length();
        same(List.of(3, 4), numbers(store.page(a, 2, 99, 99, 2 * length)));
        same(List.of(3), numbers(store.page(a, 2, 99, 99, 2 * length - 1)));
        same(List.of(3), numbers(store.page(a, 2, 99, 99, 1)));
        same(List.of(3), numbers(store.page(a, 2, 99, 1, 99 * length)));
        same(List.of(), store.page(b, 0, 99, 99, 99));
    }

    private static void returnsQuorum(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), append(a, 1, 10)));
        same(List.of(3, 6, 9), numbers(store.quorumMessages(a, 0, 100)));
        same(List.of(6), numbers(store.quorumMessages(a, 3, 9)));
    }

    private static void separates(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b), append(a, 1, 2), append(b, 1, 1), new Put(b, List.of(SECOND))));
        same(2, head(store, a));
        same(1, head(store, b));
        same(null, store.object(a, SECOND.id()));
        same(SECOND, store.object(b, SECOND.id()));
    }

    private static void rejectsDuplicates(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a)));
        fails("", () -> store.write(List.of(create(b), append(a, 1, 1), create(a))));
        same(null, store.header(b));
        same(0, head(store, a));
        store.write(List.of(create(b), append(a, 1, 1)));
        same(1, head(store, a));
    }

    private static void numbersMessages(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b), append(a, 1, 5)));
        fails("has the sequence number 5, cannot append 5",
                () -> store.write(List.of(append(b, 1, 1), append(a, 5, 6))));
        fails("has the sequence number 5, cannot append 7", () -> store.write(List.of(append(a, 7, 7))));
        same(0, head(store, b));
        same(5, head(store, a));
        store.write(List.of(append(a, 6, 6)));
        same(6, head(store, a));
    }

    private static void rejectsUnknown(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        fails("", () -> store.write(List.of(append(a, 1, 1))));
        same(null, store.header(a));
    }

    private static void keepsSummary(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), new Append(a, append(a, 1, 1).messages(), "{\"n\":1}", null)));
        store.write(List.of(append(a, 2, 2)));
        same("{\"n\":1}", Objects.requireNonNull(store.header(a)).checkpoint());
        same(FIRST.id(), store.ref(a, "a"));
        store.write(List.of(new Put(a, List.of(SECOND)), new Append(a, append(a, 3, 3).messages(), null, SECOND.id()),
                new SetRef(a, "other", FIRST.id())));
        same(SECOND.id(), store.ref(a, "a"));
        same(FIRST.id(), store.ref(a, "other"));
        same(null, store.ref(a, "none"));
    }

    private static void groups(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b)));
        store.write(List.of(append(a, 1, 2), append(b, 1, 1), new Append(a, append(a, 3, 4).messages(), "{}", null),
                append(a, 5, 5)));
        same(List.of(1, 2, 3, 4, 5), numbers(store.messages(a, 0, 99, 99)));
        same(new DocumentStore.Header(1000.5, 5, "{}"), store.header(a));
        fails("", () -> store.write(List.of(append(a, 6, 6), append(a, 8, 8))));
        same(5, head(store, a));
    }

    private static void storesObjectsOnce(DocumentStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), new Put(a, List.of(FIRST)), new Put(a, List.of(FIRST, SECOND))));
        same(FIRST, store.object(a, FIRST.id()));
        same(SECOND, store.object(a, SECOND.id()));
        same(null, store.object(a, UNKNOWN_ID));
    }

    private static void lists(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(b), create(a), new Put(a, List.of(SECOND)), new SetRef(a, "other", SECOND.id())));
        DocumentKey before = new DocumentKey(a.tenantId(), "");
        same(List.of(a, b), store.documents(before, 2));
        same(List.of(a), store.documents(before, 1));
        same(List.of(b), store.documents(a, 1));
        same(true, store.documents(null, Integer.MAX_VALUE).containsAll(List.of(a, b)));
        List<String> ids = List.of(FIRST.id(), SECOND.id()).stream().sorted().toList();
        same(ids, store.objects(a, "", 9));
        same(ids.subList(1, 2), store.objects(a, ids.get(0), 9));
        same(ids.subList(0, 1), store.objects(a, "", 1));
        same(Map.of("a", FIRST.id(), "other", SECOND.id()), store.refs(a));
        same(Map.of(), store.refs(before));
    }

    private static void measures(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        same(new ManagedStore.Usage(0, 0), store.usage("nobody"));
        ManagedStore.Usage before = store.usage(a.tenantId());
        Append append = append(a, 1, 2);
        store.write(List.of(create(a), create(b), append));
        long length = append.messages().stream().mapToLong(message -> message.json().length()).sum();
        ManagedStore.Usage after = store.usage(a.tenantId());
        same(before.documents() + 2, after.documents());
        // Stores may count bytes, characters or UTF-16 code units.
        long bytes = after.bytes() - before.bytes() - 2L * FIRST.body().length;
        same(true, bytes > length / 2 && bytes < length * 2);
    }

    private static void deletes(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b), append(a, 1, 5), append(b, 1, 2)));
        same(true, store.delete(a));
        same(false, store.delete(a));
        same(null, store.header(a));
        same(List.of(), store.messages(a, 0, 99, 99));
        same(null, store.object(a, FIRST.id()));
        same(Map.of(), store.refs(a));
        same(2, head(store, b));
        fails("", () -> store.write(List.of(append(a, 6, 6))));
        fails("", () -> store.write(List.of(new Put(a, List.of(SECOND)))));
        store.write(List.of(create(a), append(a, 1, 1)));
        same(List.of(1), numbers(store.messages(a, 0, 99, 99)));
    }

    private static void renames(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        Renaming.Store renaming = (Renaming.Store) store;
        DocumentKey c = new DocumentKey(a.tenantId(), "c");
        DocumentKey taken = new DocumentKey(a.tenantId(), "taken");
        store.write(List.of(create(a), create(b), create(taken), append(a, 1, 5)));
        String latest = store.ref(a, "a");
        fails("", () -> renaming.rename(List.of(new Renaming(a, "c"), new Renaming(b, "taken"))));
        same(null, store.header(c));
        List<Feeds.Entry> known = poll(store, a, List.of());
        same(List.of(), poll(store, a, known));

        renaming.rename(List.of(new Renaming(a, "c"), new Renaming(new DocumentKey(a.tenantId(), "none"), "d")));
        same(List.of("a"), poll(store, a, List.of()).stream().map(Feeds.Entry::id).toList());
        same(null, store.header(a));
        same(List.of(1, 2, 3, 4, 5), numbers(store.messages(c, 0, 99, 99)));
        same(FIRST, store.object(c, FIRST.id()));
        same(Map.of("c", latest), store.refs(c));
        fails("", () -> store.write(List.of(append(a, 6, 6))));
        store.write(List.of(create(a), append(a, 1, 1)));
        same(List.of(1), numbers(store.messages(a, 0, 99, 99)));
        same(5, head(store, c));
    }

    private static List<Feeds.Entry> poll(ManagedStore store, DocumentKey any, List<Feeds.Entry> handled)
            throws StoreException {
        return ((Feeds.Store) store).feeds().poll(new Feeds.Poll(any.tenantId(), "feed", "consumer", handled, "", 0,
                false, 0, System.currentTimeMillis())).entries();
    }

    private static void deletesMessages(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b), append(a, 1, 9), append(b, 1, 3)));
        same(3, store.deleteMessages(a, 7, 3));
        same(List.of(4, 5, 6, 7, 8, 9), numbers(store.messages(a, 0, 99, 99)));
        same(List.of(4, 5), numbers(store.messages(a, -1, 99, 2)));
        same(List.of(5, 6), numbers(store.page(a, 4, 7, 99, 1000)));
        same(List.of(6, 9), numbers(store.quorumMessages(a, 0, 99)));
        same(3, store.deleteMessages(a, 7, 99));
        same(0, store.deleteMessages(a, 7, 99));
        store.write(List.of(append(a, 10, 11)));
        // The last message remains, because new clients receive it.
        same(4, store.deleteMessages(a, 99, 99));
        same(List.of(11), numbers(store.messages(a, 0, 99, 99)));
        same(11, head(store, a));
        store.write(List.of(append(a, 12, 12)));
        same(List.of(11, 12), numbers(store.messages(a, 0, 99, 99)));
        same(List.of(1, 2, 3), numbers(store.messages(b, 0, 99, 99)));
        same(0, store.deleteMessages(new DocumentKey(a.tenantId(), "none"), 99, 99));
    }

    private static void replacesLogs(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        store.write(List.of(create(a), create(b), append(b, 1, 3)));
        store.replaceLog(a, append(a, 100, 102).messages());
        same(102, head(store, a));
        store.write(List.of(append(a, 103, 103)));
        same(List.of(100, 101, 102, 103), numbers(store.messages(a, 0, 999, 99)));
        store.replaceLog(b, append(b, 9, 9).messages());
        same(List.of(9), numbers(store.messages(b, 0, 99, 99)));
        same(List.of(9), numbers(store.quorumMessages(b, 0, 99)));
        fails("", () -> store.replaceLog(b, append(b, 9, 10).messages()));
        same(9, head(store, b));
    }

    private static void deletesObjects(ManagedStore store, DocumentKey a, DocumentKey b) throws StoreException {
        GitObject known = new GitCommit(FIRST.id(), List.of(), "a", "b", 1, "known");
        GitObject other = new GitCommit(FIRST.id(), List.of(), "a", "b", 2, "other");
        store.write(List.of(create(a), create(b), new Put(a, List.of(SECOND, known)), new Put(b, List.of(SECOND))));
        same(Set.of(SECOND.id(), known.id()), Set.copyOf(store.uploads(a, 1)));
        same(List.of(), store.uploads(a, Long.MAX_VALUE));
        same(false, store.deleteObjects(a, List.of(FIRST.id(), SECOND.id()), Set.of(known.id()), 1));
        same(FIRST, store.object(a, FIRST.id()));
        same(true, store.deleteObjects(a, List.of(SECOND.id()), Set.of(known.id())));
        same(null, store.object(a, SECOND.id()));
        same(SECOND, store.object(b, SECOND.id()));
        same(List.of(known.id()), store.uploads(a, 1));
        store.write(List.of(new Put(a, List.of(SECOND, other))));
        same(false, store.deleteObjects(a, List.of(SECOND.id()), Set.of(known.id())));
        same(SECOND, store.object(a, SECOND.id()));
        same(true, store.deleteObjects(a, List.of(other.id()), Set.of(known.id(), other.id())));
        same(null, store.object(a, other.id()));
        same(List.of(known.id()), store.commits(a));
        store.forgetUploads(a, Long.MAX_VALUE);
        same(List.of(), store.uploads(a, 1));
        same(SECOND, store.object(a, SECOND.id()));
    }

    private static Create create(DocumentKey key) {
        return new Create(key, List.of(FIRST), FIRST.id(), 1000.5);
    }

    private static Append append(DocumentKey key, int from, int to) {
        List<LoggedMessage> messages = new ArrayList<>();
        for (int i = from; i <= to; i++) {
            messages.add(new LoggedMessage(i, i % 3 == 0,
                    "{\"sequenceNumber\":" + i + ",\"text\":\"ü😀 \\u0000 \\ud83d, {\\\"\\\\\"}"));
        }
        return new Append(key, messages, null, null);
    }

    private static int head(DocumentStore store, DocumentKey key) throws StoreException {
        return Objects.requireNonNull(store.header(key)).headSequenceNumber();
    }

    private static List<Integer> numbers(List<LoggedMessage> messages) {
        return messages.stream().map(LoggedMessage::sequenceNumber).toList();
    }

    private static void same(@Nullable Object expected, @Nullable Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("expected " + expected + ", was " + actual);
        }
    }

    private static void fails(String message, Action action) {
        try {
            action.run();
        } catch (StoreException e) {
            if (!String.valueOf(e.getMessage()).contains(message)) {
                throw new AssertionError("expected a failure with '" + message + "', was " + e.getMessage(), e);
            }
            return;
        }
        throw new AssertionError("expected a failure");
    }
}
