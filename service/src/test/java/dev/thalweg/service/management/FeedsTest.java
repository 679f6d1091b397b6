package dev.thalweg.service.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.FairScan;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.Feeds.Entry;
import dev.thalweg.server.storage.internal.Feeds.Page;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feeds of all stores behave alike, with a clock that the test sets. */
class FeedsTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");
    private static final int PAUSE = 1000;

    private ManagedStore store;
    private long now = 1_800_000_000_000L;
    private int head;
    private final FairScan scan = new FairScan(tenant -> true);

    @Test
    void inMemory() throws Exception {
        check(new MemoryStore());
    }

    @Test
    void inSqlite(@TempDir Path folder) throws Exception {
        check(SqliteStore.open(folder));
    }

    @Test
    void inSqliteWithATriggerOfAnEarlierRelease(@TempDir Path folder) throws Exception {
        SqliteStore.open(folder).close();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"));
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TRIGGER feed_created");
            statement.execute("""
                    CREATE TRIGGER feed_created AFTER INSERT ON document
                    WHEN EXISTS (SELECT 1 FROM feed WHERE tenant = new.tenant) BEGIN
                        INSERT OR IGNORE INTO changed_document VALUES (new.tenant, new.id);
                    END""");
        }
        check(SqliteStore.open(folder));
    }

    @Test
    void inPostgresql() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            check(new PostgresStore(database));
        }
    }

    private void check(ManagedStore opened) throws StoreException {
        try (opened) {
            store = opened;
            store.write(List.of(create(PLAN), create(new DocumentKey("other", "secret"))));
            poll("one");
            now += PAUSE;
            Page all = poll("one");
            assertThat(all.entries()).extracting(Entry::id).containsExactly("plan");
            assertThat(poll("one", done(all)).backlog()).isZero();
            waitsForAPauseButNotForever();
            hasOneActiveConsumer();
            forgetsDeletedDocumentsAndHasPages();
            extendsToAllTenants();
            listsASmallTenantBehindLargeOnes();
            keepsTheStartOfItsFirstConsumer();
        }
    }

    private void waitsForAPauseButNotForever() throws StoreException {
        long start = now;
        Page page;
        while (true) {
            edit();
            page = poll("one");
            assertThat(page.backlog()).isOne();
            if (!page.entries().isEmpty()) {
                break;
            }
            now += PAUSE / 2;
        }
        assertThat(now - start).isEqualTo(Feeds.MAX_WAIT_MILLIS);
        Entry handled = done(page);
        edit();
        assertThat(poll("one", handled).backlog()).as("an edit during the handling").isOne();
        now += 2 * PAUSE;
        page = poll("one");
        assertThat(page.entries()).extracting(Entry::position).containsExactly(head - 1);
        assertThat(poll("one", done(page)).backlog()).isZero();
    }

    private void hasOneActiveConsumer() throws StoreException {
        edit();
        assertThat(poll("two")).isEqualTo(new Page(false, List.of(), 1, 0));
        now += PAUSE;
        Page slow = poll("one");
        now += Feeds.LEASE_MILLIS;
        Page taken = poll("two");
        assertThat(taken.entries()).isEqualTo(slow.entries()).hasSize(1);
        // The first consumer may have overwritten what the second one has written.
        assertThat(poll("one", done(slow)).active()).isFalse();
        poll("two", done(taken));
        now += PAUSE;
        Page repeated = poll("two");
        assertThat(repeated.entries()).singleElement().matches(entry -> entry.created() <= 0);
        assertThat(
                feeds().poll(new Feeds.Poll("acme", "table", "two", List.of(done(repeated)), "", PAUSE, true, 0, now))
                        .active())
                .isFalse();
        assertThat(poll("one")).isEqualTo(new Page(true, List.of(), 0, 0));
    }

    private void forgetsDeletedDocumentsAndHasPages() throws StoreException {
        store.delete(PLAN);
        poll("one");
        now += PAUSE;
        Page deleted = poll("one");
        assertThat(deleted.entries()).extracting(Entry::created).containsExactly(1.0);
        assertThat(poll("one", done(deleted)).backlog()).isZero();

        List<StoreWrite> many = new ArrayList<>(List.of(create(PLAN)));
        for (int i = 0; i < Feeds.PAGE; i++) {
            many.add(create(new DocumentKey("acme", "a" + i)));
        }
        store.write(many);
        poll("one");
        now += PAUSE;
        Page first = poll("one");
        assertThat(first.backlog()).isEqualTo(Feeds.PAGE + 1);
        assertThat(feeds().poll(new Feeds.Poll("acme", "table", "one", List.of(), first.entries().getLast().id(), PAUSE,
                false, 0, now)).entries()).singleElement()
                .matches(entry -> entry.id().equals("plan") && entry.created() == 0);
    }

    private void extendsToAllTenants() throws StoreException {
        assertThat(others("one", List.of())).extracting(Entry::id).containsExactly("other/secret");
        DocumentKey added = new DocumentKey("globex", "a/plan");
        store.write(List.of(create(added), create(new DocumentKey("acme", "new")),
                create(new DocumentKey("with/slash", "plan"))));
        // The poll of another feed takes the note of the change.
        feeds().poll(new Feeds.Poll("globex", "own", "one", List.of(), "", 0, false, 0, now));
        List<Entry> both = others("one", List.of());
        assertThat(both).extracting(Entry::id).containsExactly("globex/a/plan", "other/secret");
        assertThat(others("one", both)).isEmpty();
        assertThat(others("two", both)).as("another consumer").isEmpty();
        both = others("one", List.of());
        assertThat(both).as("after its late report").hasSize(2);
        assertThat(others("one", both)).isEmpty();

        feeds().deleteAll("globex");
        assertThat(feeds().delete("globex", "own")).isFalse();
        store.write(List.of(new StoreWrite.Append(added, List.of(new LoggedMessage(1, false, "{}")), null, null)));
        assertThat(feeds().isPending("globex", now)).isTrue();
        assertThat(others("one", others("one", List.of()))).isEmpty();
        store.delete(added);
        assertThat(feeds().isPending("globex", now)).isTrue();
        assertThat(feeds().isPending("glob", now)).isFalse();
        assertThat(feeds().isPending("globex", now + 3 * Feeds.LEASE_MILLIS)).as("without a consumer").isFalse();
        assertThat(others("one", others("one", List.of()))).isEmpty();
        assertThat(feeds().isPending("globex", now)).isFalse();

        assertThat(feeds().delete("acme", "table")).isTrue();
        assertThat(others("one", List.of())).extracting(Entry::id).containsExactly("other/secret");
    }

    private void listsASmallTenantBehindLargeOnes() throws StoreException {
        store.write(IntStream.range(0, 1200).mapToObj(i -> create(new DocumentKey("big" + i % 2, "a" + i))).toList());
        Set<String> listed = new HashSet<>();
        for (int polls = 0; polls < 4; polls++) {
            List<Entry> entries = others("one", List.of());
            assertThat(entries).extracting(Entry::id).contains("other/secret").hasSizeLessThan(600);
            entries.forEach(entry -> listed.add(entry.id()));
        }
        assertThat(listed).as("although none has been handled").hasSize(1201);
    }

    private List<Entry> others(String consumer, List<Entry> handled) throws StoreException {
        return feeds()
                .pollAll(new Feeds.Poll("acme", "table", consumer, List.of(), "", 0, false, 0, now), handled, scan)
                .others().entries();
    }

    private static StoreWrite create(DocumentKey document) {
        return new StoreWrite.Create(document, List.of(), "0".repeat(40), 1);
    }

    private void edit() throws StoreException {
        store.write(List.of(new StoreWrite.Append(PLAN, List.of(new LoggedMessage(++head, false, "{}")), null, null)));
    }

    private Entry done(Page page) {
        return new Entry("plan", page.entries().getFirst().mark(), 1, head);
    }

    private Feeds feeds() {
        return ((Feeds.Store) store).feeds();
    }

    private void keepsTheStartOfItsFirstConsumer() throws StoreException {
        for (long started : new long[] {now - 7, now}) {
            assertThat(feeds().poll(new Feeds.Poll("acme", "mails", "one", List.of(), "", 0, false, started, now))
                    .started()).isEqualTo(now - 7);
        }
    }

    private Page poll(String consumer, Entry... handled) throws StoreException {
        return feeds().poll(new Feeds.Poll("acme", "table", consumer, List.of(handled), "", PAUSE, false, 0, now));
    }
}
