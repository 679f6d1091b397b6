package dev.thalweg.e2e.module;

import dev.thalweg.e2e.support.SyncProcess;
import java.io.IOException;
import java.nio.file.Path;

/** The sync API of the Java service. */
class SyncApiOnJvmIT extends SyncApiContract {
    @Override
    SyncProcess start(Path data) throws IOException {
        return SyncProcess.jvm(data);
    }
}
