package dev.thalweg.e2e;

import java.io.IOException;
import java.nio.file.Path;

/** The sync API of the Java service. */
class SyncApiOnJvmIT extends SyncApiContract {
    @Override
    SyncProcess start(Path data) throws IOException {
        return SyncProcess.jvm(data);
    }
}
