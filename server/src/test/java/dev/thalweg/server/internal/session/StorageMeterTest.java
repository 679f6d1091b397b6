package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How often a store is measured, if that takes a second. */
class StorageMeterTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long QUOTA = 1_000_000_000;
    private static final ResourceLimits LIMITS = ResourceLimits.DEFAULT.with(Limit.TENANT_BYTES, QUOTA);

    private long now;
    private long stored;
    private int measurements;
    private boolean failing;
    private Runnable whileMeasuring = () -> {};
    private final ManagedStore store = (ManagedStore) Proxy.newProxyInstance(ManagedStore.class.getClassLoader(),
            new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                measurements++;
                now += SECOND;
                if (failing) {
                    throw new StoreException("the database is down");
                }
                ManagedStore.Usage usage = new ManagedStore.Usage(1, stored);
                whileMeasuring.run();
                return usage;
            });
    private final StorageMeter meter = new StorageMeter(store, "acme", new TenantLimits(LIMITS), Runnable::run,
            () -> now);

    private boolean fits(long bytes) {
        try (Reservation space = meter.reserve(bytes, 0)) {
            return space.refusal() == null;
        }
    }

    @Test
    void smallWritesShareAMeasurement() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(meter.refusalOfEdits(300)).isNull();
            assertThat(fits(1000)).isTrue();
            meter.add(1300, 0, now);
        }
        assertThat(measurements).isEqualTo(1);
    }

    @Test
    void refusalsKeepTheStoreBusyForATenthOfTheTime() {
        stored = QUOTA;
        for (; now < 1000 * SECOND; now += SECOND / 10) {
            assertThat(fits(1)).isFalse();
        }
        assertThat(measurements).isBetween(100, 103);
        stored = 0;
        now += 10 * SECOND;
        assertThat(fits(QUOTA)).isTrue();
    }

    @Test
    void anOpenReservationDelaysNoOtherAndKeepsItsSpace() {
        try (Reservation slow = meter.reserve(QUOTA / 2, 0)) {
            assertThat(slow.refusal()).isNull();
            assertThat(CompletableFuture.supplyAsync(() -> fits(QUOTA / 2))).succeedsWithin(1, TimeUnit.MINUTES)
                    .isEqualTo(true);
            assertThat(fits(QUOTA / 2 + 1)).isFalse();
        }
        assertThat(fits(QUOTA)).isTrue();
    }

    @Test
    void anUploadThatAMeasurementMissesStillCounts() {
        Reservation upload = meter.reserve(QUOTA / 2, 0);
        whileMeasuring = () -> {
            whileMeasuring = () -> {};
            stored += QUOTA / 2;
            meter.add(QUOTA / 2, 0, now);
            upload.close();
        };
        assertThat(fits(QUOTA / 2 + 1)).isFalse();
    }

    @Test
    void anUploadThatCountsTwiceCausesNoRefusal() {
        Reservation upload = meter.reserve(QUOTA / 2, 0);
        stored += QUOTA / 2;
        whileMeasuring = () -> {
            whileMeasuring = () -> {};
            meter.add(QUOTA / 2, 0, now);
            upload.close();
        };
        assertThat(fits(QUOTA / 2)).isTrue();
    }

    @Test
    void aFailedMeasurementLeavesTheLastOneInForce() {
        stored = QUOTA - 10;
        assertThat(fits(10)).isTrue();
        failing = true;
        assertThat(fits(11)).isFalse();
        assertThat(fits(10)).isTrue();
    }

    @Test
    void tenantsThatAreIdleOrHaveNoQuotaAreNotMeasured() {
        TenantUsage usage = new TenantUsage(ServerStore.of(store), ResourceLimits.DEFAULT, Runnable::run);
        for (int i = 0; i < 1000; i++) {
            usage.setQuota("idle-" + i, Map.of(Limit.TENANT_BYTES, QUOTA));
        }
        usage.reserve("unlimited", QUOTA, 1).close();
        assertThat(measurements).isZero();
    }
}
