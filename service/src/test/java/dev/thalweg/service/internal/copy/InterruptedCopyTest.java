package dev.thalweg.service.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The source of a copy fails at each of its reads in turn. */
@Tag("slow")
class InterruptedCopyTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");
    private static final Progress STRICT = new Progress() {
        @Override
        public void total(int documents) {}

        @Override
        public void copied(String name, int copied) {}

        @Override
        public void skipped(String name, String reason) {
            throw new AssertionError(name + ": " + reason);
        }
    };

    @TempDir
    Path folder;

    private static StoreWrite append(int first, int last) {
        return new StoreWrite.Append(PLAN, IntStream.rangeClosed(first, last)
                .mapToObj(number -> new LoggedMessage(number, false, "{\"clientId\":null,\"clientSequenceNumber\":-1,"
                        + "\"contents\":null,\"minimumSequenceNumber\":0,\"referenceSequenceNumber\":-1,"
                        + "\"sequenceNumber\":" + number + ",\"timestamp\":1,\"type\":\"noop\"}"))
                .toList(), null, null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesTheEarlierState(boolean database) throws Exception {
        MemoryStore source = new MemoryStore();
        StagedObjects objects = new StagedObjects(source, PLAN);
        String summary = Scribe.create(new SummaryStore(objects), "plan", SummaryNode.Tree.EMPTY,
                ProtocolState.initial(), 5).latest();
        source.write(List.of(new StoreWrite.Create(PLAN, objects.objects(), summary, 5), append(1, 2)));
        try (Storage storage = database ? Storage.database(TestDatabase.create()) : Storage.folder(folder)) {
            ManagedStore target = storage.documents();
            new DocumentCopy(source, target, STRICT).run();
            List<String> ids = new DocumentReader(target, PLAN).ids();
            // More than a page.
            source.write(List.of(append(3, 2100), new StoreWrite.Put(PLAN, List.of(GitBlob.of("later")))));
            for (int reads = 0; !copy(source, target, reads); reads++) {
                assertThat(target.header(PLAN).headSequenceNumber()).isEqualTo(2);
                assertThat(new DocumentReader(target, PLAN).ids()).isEqualTo(ids);
            }
            assertThat(new DocumentComparison(source, target).differences()).isEmpty();
        }
    }

    /* Returns false if the source has failed. */
    private static boolean copy(ManagedStore source, ManagedStore target, int reads) {
        AtomicInteger left = new AtomicInteger(reads);
        ManagedStore failing = (ManagedStore) Proxy.newProxyInstance(ManagedStore.class.getClassLoader(),
                new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                    if (left.decrementAndGet() < 0) {
                        throw new StoreException("lost");
                    }
                    return method.invoke(source, arguments);
                });
        try {
            new DocumentCopy(failing, target, STRICT).run();
            return true;
        } catch (StoreException e) {
            assertThat(e).hasStackTraceContaining("StoreException: lost");
            return false;
        }
    }
}
