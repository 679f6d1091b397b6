package dev.thalweg.embedded;

import dev.thalweg.jvm.internal.SafeLog;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.FastThreadLocal;
import jdk.jfr.FlightRecorder;

/** Removes the references with which Netty keeps the classes of a stopped web application in memory. */
final class NettyReferences {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);

    private NettyReferences() {}

    /**
     * Returns what removes the thread-local variables that Netty adds to the current thread from now on. If the thread
     * has some already, they belong to the application, and all stay.
     */
    /* Starting on a thread of its own would deadlock in a static initializer that has passed lambdas to the builder. */
    static Runnable threadLocals() {
        return FastThreadLocal.size() == 0 ? FastThreadLocal::removeAll : () -> {};
    }

    /** Ends the listener with which later versions of Netty 4.2 wait for the Flight Recorder. */
    /*
     * The JDK holds it in a static list, and nobody else has the reference that is needed to remove it. It removes itself
     * when the recorder is initialized, which starts no recording.
     */
    static void endRecorderListener() {
        ClassLoader system = ClassLoader.getSystemClassLoader();
        if (system.equals(ByteBuf.class.getClassLoader())
                || ByteBuf.class.getResource("JfrEventRegistration.class") == null
                || !Boolean.parseBoolean(System.getProperty("io.netty.jfr.enabled", "true")) || isExiting()) {
            return;
        }
        Thread current = Thread.currentThread();
        ClassLoader context = current.getContextClassLoader();
        // The recorder's threads inherit the context class loader and the thread-local variables of their creator.
        current.setContextClassLoader(system);
        try {
            if (FlightRecorder.isAvailable() && !FlightRecorder.isInitialized()) {
                Thread.ofVirtual().inheritInheritableThreadLocals(false)
                        .uncaughtExceptionHandler((_, error) -> notInitialized(error))
                        .start(FlightRecorder::getFlightRecorder).join();
            }
        } catch (InterruptedException e) {
            current.interrupt();
        } catch (RuntimeException | LinkageError e) {
            notInitialized(e);
        } finally {
            current.setContextClassLoader(context);
        }
    }

    private static void notInitialized(Throwable error) {
        LOG.log(System.Logger.Level.DEBUG, "The Flight Recorder was not initialized", error);
    }

    private static boolean isExiting() {
        try {
            var _ = Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException exiting) {
            return true;
        }
    }
}
