package dev.thalweg.jvm.internal.platform;

import dev.thalweg.platform.Ids;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Random ids from the platform's secure random number generator. */
public final class JvmIds implements Ids {
    @Override
    public String uuid() {
        return UUID.randomUUID().toString();
    }

    @Override
    public double fraction() {
        return ThreadLocalRandom.current().nextDouble();
    }
}
