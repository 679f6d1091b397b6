package dev.thalweg.service.access;

import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same in a service with PostgreSQL. */
@Tag("processes")
class PostgresqlDocumentMembersTest extends DocumentMembersTest {
    @Override
    Node node(Path folder) throws Exception {
        return Node.inDatabase(TestDatabase.create());
    }
}
