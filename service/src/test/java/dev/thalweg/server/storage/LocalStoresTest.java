package dev.thalweg.server.storage;

import dev.thalweg.server.storage.internal.MemoryStore;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The stores of the module {@code server} fulfil the contract that they share with PostgreSQL's. */
@Tag("smoke")
class LocalStoresTest {
    @TestFactory
    Stream<DynamicTest> inMemory() {
        return contract(new MemoryStore());
    }

    @TestFactory
    Stream<DynamicTest> inSqlite(@TempDir Path folder) throws StoreException {
        SqliteStore store = SqliteStore.open(folder);
        return Stream.concat(contract(store), Stream.of(DynamicTest.dynamicTest("closes", store::close)));
    }

    private static Stream<DynamicTest> contract(DocumentStore store) {
        return DocumentStoreContract.cases(store.getClass()).stream()
                .map(test -> DynamicTest.dynamicTest(test.name(), () -> test.run(store)));
    }
}
