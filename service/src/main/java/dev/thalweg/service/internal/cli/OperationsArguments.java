package dev.thalweg.service.internal.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.TlsFiles;
import dev.thalweg.service.internal.operations.Logs;
import dev.thalweg.service.internal.operations.Metrics;
import dev.thalweg.service.internal.operations.Operations;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The options for metrics, logs, encryption and shutdown. */
final class OperationsArguments {
    enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    private static final String DEFAULT = "127.0.0.1:7071";
    private static final int MAX_DRAIN = 3600;

    @Option(names = "--metrics", paramLabel = "HOST:PORT", description = "Address for /metrics, /live and /ready, or 'off' (default "
            + DEFAULT + ").")
    private @Nullable String metrics;

    @Option(names = "--log-format", paramLabel = "FORMAT", defaultValue = "TEXT", description = "'text', or 'json' for an object per line (default text).")
    private Logs.Format format = Logs.Format.TEXT;

    @Option(names = "--log-level", paramLabel = "LEVEL", description = "'error', 'warn', 'info' or 'debug' (default info). The audit log is always complete.")
    private @Nullable LogLevel level;

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "Certificate in PEM format, followed by those of its issuers, for encrypted connections. A renewed file is used without a restart.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key of the certificate in PEM format, without a password.")
    private @Nullable Path key;

    @Option(names = "--drain-time", paramLabel = "SECONDS", defaultValue = "0", description = "Time to move clients to other services when this one is stopped (default ${DEFAULT-VALUE}). In the first half, /ready tells load balancers to send new clients elsewhere.")
    private int drainSeconds;

    /** Returns the files for encrypted connections, or null. */
    @Nullable
    TlsFiles tls() {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("--tls-certificate and --tls-key must be set together");
        }
        return certificate == null || key == null ? null : new TlsFiles(certificate, key);
    }

    /** Returns the time to move clients to other services. */
    Duration drainTime() {
        if (drainSeconds < 0 || drainSeconds > MAX_DRAIN) {
            throw new IllegalArgumentException("--drain-time must be from 0 to " + MAX_DRAIN + " seconds, was "
                    + drainSeconds);
        }
        return Duration.ofSeconds(drainSeconds);
    }

    /** Tells the operator something at startup, in the format of the log. */
    void tell(String notice) {
        if (format == Logs.Format.TEXT) {
            System.err.println(notice);
        } else {
            SafeLog.of("dev.thalweg.service.Main").log(System.Logger.Level.INFO, notice);
        }
    }

    /** Applies the level of the log, if one was chosen. */
    void setLogLevel() {
        if (level == null) {
            return;
        }
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            throw new IllegalArgumentException("--log-level needs Logback on the class path");
        }
        Level chosen = Level.toLevel(level.name());
        if (level == LogLevel.DEBUG) {
            // Libraries would write tokens and the contents of documents to a debug log.
            context.getLogger("dev.thalweg").setLevel(chosen);
            return;
        }
        for (Logger logger : context.getLoggerList()) {
            Level own = logger.getLevel();
            if (own != null && !own.isGreaterOrEqual(chosen) && !logger.getName().equals("audit")) {
                logger.setLevel(chosen);
            }
        }
    }

    /** Returns the format of the log. */
    Logs.Format format() {
        return format;
    }

    /**
     * Returns where operators can reach the service, or null if that is switched off.
     *
     * @throws IllegalArgumentException if the address is invalid
     */
    @Nullable
    InetSocketAddress address() {
        return "off".equals(metrics) ? null : address(metrics == null ? DEFAULT : metrics);
    }

    /**
     * Listens for requests of operators. If the default address is taken, the service can do without it.
     *
     * @param address null for none
     * @throws IOException if the address cannot be used
     */
    Operations start(@Nullable InetSocketAddress address, Metrics measured) throws IOException {
        try {
            return Operations.start(address, measured);
        } catch (IOException e) {
            if (metrics != null) {
                throw new IOException("--metrics cannot listen on " + metrics + ": " + e.getMessage(), e);
            }
            tell("There are no metrics, because " + DEFAULT
                    + " is in use. Choose another address with --metrics HOST:PORT.");
            return Operations.start(null, measured);
        }
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException("--metrics must be HOST:PORT or off, was '" + text + "'");
        }
        InetSocketAddress address = new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("--metrics must have an address of this machine, was '" + text + "'");
        }
        return address;
    }
}
