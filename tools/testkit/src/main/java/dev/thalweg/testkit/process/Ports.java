package dev.thalweg.testkit.process;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Reserves ports until this JVM exits. A port is unused while its process starts or restarts, and another test must not
 * choose it then. So all JVMs of a user lock the byte with the port's number in one file.
 */
final class Ports {
    /*
     * Systems use higher ports for outgoing connections, which could take one before a process listens on it. Browsers do
     * not connect to some lower ones.
     */
    private static final int MIN = 11_000;
    private static final int MAX = 32_768;

    private static final Map<Integer, FileLock> RESERVED = new HashMap<>();
    private static @Nullable FileChannel file;

    private Ports() {}

    static synchronized int reserve() throws IOException {
        if (file == null || !file.isOpen()) {
            Path path = Path.of(System.getProperty("java.io.tmpdir"),
                    "thalweg-ports-" + System.getProperty("user.name"));
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(MIN, MAX);
            FileLock lock = RESERVED.containsKey(port) ? null : file.tryLock(port, 1, false);
            if (lock != null) {
                RESERVED.put(port, lock);
                try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    return socket.getLocalPort();
                } catch (BindException e) {
                    // Another process listens there.
                }
            }
        }
    }
}
