package dev.thalweg.container.internal.device;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.Device;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.MarkedEdit;
import dev.thalweg.container.Rig;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.internal.DataTypes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Attachments that the service has, in a store on the device. */
class CachedBlobsTest {
    private static final String PREFIX = DeviceStore.BLOB + "doc/tenant/board/";

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program first = device.open(true);

    private Handle upload(Container container, byte... bytes) {
        RecordedOutcome<Handle> handle = new RecordedOutcome<>();
        container.uploadBlob(bytes, handle);
        rig.service.advance(1_000);
        return handle.get();
    }

    private RecordedOutcome<byte[]> read(Program program, Handle handle) {
        RecordedOutcome<byte[]> bytes = new RecordedOutcome<>();
        program.container().readBlob(handle, bytes);
        rig.service.advance(1_000);
        return bytes;
    }

    private List<String> cached() {
        return device.streams().stream().filter(stream -> stream.startsWith(PREFIX)).toList();
    }

    @Test
    void blobsThatWereReadOrUploadedAreReadOffline() {
        Handle foreign = upload(rig.join().container, (byte) 1);
        Handle unread = upload(rig.join().container, (byte) 2);
        Handle own = upload(first.container(), (byte) 3);
        // The application may change the array that it gets.
        read(first, foreign).get()[0] = 9;
        first.link.cut();
        Handle offline = upload(first.container(), (byte) 4);
        first.link.restore();
        rig.service.advance(60_000);
        first.kill();

        Program second = device.open(false);
        assertThat(read(second, foreign).get()).containsExactly(1);
        assertThat(read(second, own).get()).containsExactly(3);
        assertThat(read(second, offline).get()).containsExactly(4);
        assertThat(read(second, unread).failure()).isNotNull();
    }

    @Test
    void aDamagedBlobIsDownloadedAgain() {
        Handle handle = upload(first.container(), (byte) 1);
        device.damaged.add(cached().getFirst() + "#1");
        assertThat(read(first, handle).get()).containsExactly(1);
        device.damaged.clear();
        first.link.cut();
        assertThat(read(first, handle).get()).containsExactly(1);
    }

    @Test
    void blobsBeyondTheLimitAreNotKept() {
        String large = PREFIX + (CachedBlobs.MAX_BYTES - 2) + "/large";
        device.disk.append(large, Journal.ANY, List.of(new byte[1]), Outcome.ignored());
        Handle handle = upload(first.container(), new byte[3]);
        assertThat(read(first, handle).get()).hasSize(3);
        assertThat(cached()).containsExactly(large);
        upload(first.container(), new byte[2]);
        assertThat(cached()).hasSize(2);
    }

    @Test
    void blobsThatTheDocumentLacksAreDeletedWhenItConnects() {
        upload(first.container(), (byte) 1);
        List<String> before = cached();
        device.disk.append(PREFIX + "1/collected", Journal.ANY, List.of(new byte[1]), Outcome.ignored());
        first.kill();
        device.open(true);
        rig.service.advance(60_000);
        assertThat(cached()).hasSize(1).isEqualTo(before);
    }

    @Test
    void aFullStoreMakesRoomForEdits() {
        Handle handle = upload(first.container(), (byte) 1);
        device.full = true;
        get(first.container(), SharedCounter.TYPE).increment(1);
        rig.service.advance(1_000);
        assertThat(cached()).isEmpty();
        assertThat(read(first, handle).get()).containsExactly(1);
    }

    @Test
    void anUploadIsUnsentWork() {
        rig.service.advance(1_000);
        first.container().uploadBlob(new byte[1], Outcome.ignored());
        assertThat(first.store.open).singleElement().matches(DeviceStore.Open::isDirty);
        rig.service.advance(1_000);
        assertThat(first.store.open).noneMatch(DeviceStore.Open::isDirty);
    }

    @Test
    void aClearedStoreHasNoBlobs() {
        upload(first.container(), (byte) 1);
        Handle late = upload(rig.join().container, (byte) 2);
        first.container().readBlob(late, Outcome.ignored());
        first.store.clear(Outcome.ignored());
        rig.service.advance(1_000);
        assertThat(device.streams()).isEmpty();
    }

    @Test
    void aDeletedDocumentLeavesNoBlobs() {
        upload(first.container(), (byte) 1);
        assertThat(cached()).hasSize(1);
        ContainerRuntime.of(first.container()).connection.close(Failure.permanent(404, "deleted"));
        rig.service.advance(1_000);
        assertThat(device.streams()).isEmpty();
    }
}
