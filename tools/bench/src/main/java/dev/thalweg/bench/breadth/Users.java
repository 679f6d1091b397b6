package dev.thalweg.bench.breadth;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The users of a new document. The first one edits, and each edit ends when the others have received it.
 *
 * @param <T> the contents
 */
final class Users<T> {
    final String id = Services.newId();
    final ThalwegClient client;
    final SharedDocument<T> editor;

    private final List<SharedDocument<T>> readers = new ArrayList<>();

    Users(Run run, ThalwegClient client, DocumentType<T> type, Consumer<T> first) {
        this.client = client;
        editor = run.own(join(client.open(id, type, first)));
    }

    /** Returns two users of the production service. */
    static <T> Users<T> remote(Run run, DocumentType<T> type, Consumer<T> first) throws Exception {
        String tenant = run.services.productionTenant();
        Users<T> users = new Users<>(run, client(run, tenant, "ada"), type, first);
        users.readers.add(run.own(join(client(run, tenant, "bob").open(users.id, type))));
        return users;
    }

    /** Returns the backend of an embedded service with SQLite, as the only user. */
    static <T> Users<T> embedded(Run run, DocumentType<T> type, Consumer<T> first) throws Exception {
        return new Users<>(run, run.services.sqliteTenant().client(), type, first);
    }

    /** Returns a client of the production service. */
    static ThalwegClient client(Run run, String tenant, String user) throws Exception {
        return run.own(ThalwegClient.at(ServiceEndpoint.at(run.services.url(), tenant),
                new InsecureTokenProvider(Services.KEY, user)));
    }

    static void times(int count, IntConsumer action) {
        IntStream.range(0, count).forEach(action);
    }

    void edit(Consumer<T> change) throws InterruptedException {
        editor.edit(change);
        awaitReaders();
    }

    void undo() throws InterruptedException {
        Feature.expect(editor.undo(), true);
        awaitReaders();
    }

    private void awaitReaders() throws InterruptedException {
        join(editor.synced());
        int last = editor.sequenceNumber();
        for (SharedDocument<T> reader : readers) {
            while (reader.sequenceNumber() < last) {
                Thread.sleep(2);
            }
        }
    }
}
