package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.storage.GitBlob;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An erasure can delete an upload before its operation arrives. No attachment may lack its bytes afterwards. */
class DeletedUploadTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("album", SharedMap.TYPE));
    private static final byte[] PHOTO = {4, 7, 1, 1};

    private final ReplicaService service = new ReplicaService(ResourceLimits.DEFAULT);

    DeletedUploadTest() throws Exception {
        service.store.dropOnce(new GitBlob(PHOTO));
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private void assertOthersRead(Handle photo) {
        assertThat(join(join(service.client.open("album", TYPE)).readBlob(photo))).isEqualTo(PHOTO);
    }

    @Test
    void withoutAStoreTheUploadFailsAndCanBeRepeated() {
        SharedDocument<SharedMap> album = join(service.client.open("album", TYPE));

        assertThatThrownBy(() -> join(album.uploadBlob(PHOTO))).hasMessageContaining("repeat it");

        assertOthersRead(join(album.uploadBlob(PHOTO)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreUploadsItAgain(boolean offline, @TempDir Path folder) {
        SharedDocument<SharedMap> album = join(service.client.open("album", TYPE, folder));
        if (offline) {
            album.disconnect();
        }

        Handle photo = join(album.uploadBlob(PHOTO));
        album.edit(map -> map.set("photo", photo.toJson()));
        album.connect();
        join(album.synced());

        assertOthersRead(photo);
        album.close();
    }
}
