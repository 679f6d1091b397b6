package dev.thalweg.bench.breadth;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The processor time that some processes have used at one moment, on Linux. It leaves out the compilers of JVMs.
 *
 * @param others the nanoseconds of each thread but the calling one, by its id
 * @param own those of the calling thread, which are read apart so that reading the others does not count
 */
record CpuTime(List<ProcessHandle> processes, Map<String, Long> others, long own) {
    static CpuTime start(List<ProcessHandle> processes) throws IOException {
        Map<String, Long> others = read(processes);
        return new CpuTime(processes, others, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    double millisSince() throws IOException {
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - own;
        for (Map.Entry<String, Long> thread : read(processes).entrySet()) {
            nanos += thread.getValue() - others.getOrDefault(thread.getKey(), 0L);
        }
        return nanos / 1e6;
    }

    private static Map<String, Long> read(List<ProcessHandle> processes) throws IOException {
        Map<String, Long> nanos = new HashMap<>();
        for (ProcessHandle process : processes) {
            File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
            for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
                try {
                    if (!Files.readString(thread.toPath().resolve("comm")).contains(" Compiler")) {
                        String statistics = Files.readString(thread.toPath().resolve("schedstat"));
                        nanos.put(thread.getName(), Long.valueOf(statistics.substring(0, statistics.indexOf(' '))));
                    }
                } catch (IOException e) {
                    // The thread has ended meanwhile.
                }
            }
        }
        nanos.remove(Path.of("/proc/thread-self").toRealPath().toFile().getName());
        return nanos;
    }
}
