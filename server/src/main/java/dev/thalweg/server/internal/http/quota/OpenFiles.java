package dev.thalweg.server.internal.http.quota;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The number of files and sockets that this process can open ({@code ulimit -n}). */
public final class OpenFiles {
    private OpenFiles() {}

    /** Returns the part for connections: three quarters. The rest is for the store, journals and libraries. */
    public static long forConnections() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getMaxFileDescriptorCount() > 0
                        ? Math.max(4, system.getMaxFileDescriptorCount() / 4 * 3)
                        : Integer.MAX_VALUE;
    }
}
