package dev.thalweg.service.internal.operations;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import dev.thalweg.jvm.internal.SafeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The format of the log, and the audit log of administrative actions. */
public final class Logs {
    /** The format of the log on the standard error stream. */
    public enum Format {
        /** For people. */
        TEXT,
        /** A JSON object per line. */
        JSON
    }

    static final String AUDIT = "audit";

    private Logs() {}

    /**
     * Configures the log.
     *
     * @param audit file to which administrative actions are appended, or null to write them to the log
     * @throws IllegalArgumentException if the file cannot be written
     */
    public static void configure(Format format, @Nullable Path audit) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            if (audit != null || format != Format.TEXT) {
                throw new IllegalArgumentException("--log-format and --audit-log need Logback on the class path");
            }
            return;
        }
        Iterator<Appender<ILoggingEvent>> appenders = context.getLogger(Logger.ROOT_LOGGER_NAME)
                .iteratorForAppenders();
        while (format == Format.JSON && appenders.hasNext()) {
            if (appenders.next() instanceof ConsoleAppender<ILoggingEvent> console) {
                console.setEncoder(encoder(context));
            }
        }
        if (audit != null) {
            auditTo(audit, context);
        }
    }

    private static JsonLines encoder(LoggerContext context) {
        JsonLines lines = new JsonLines();
        lines.setContext(context);
        lines.start();
        return lines;
    }

    private static void auditTo(Path file, LoggerContext context) {
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
                if (Files.getFileStore(file).supportsFileAttributeView("posix")) {
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("--audit-log cannot be created: " + e, e);
        }
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder(context));
        appender.start();
        if (!appender.isStarted()) {
            throw new IllegalArgumentException("--audit-log cannot be written: " + file);
        }
        Logger audit = context.getLogger(AUDIT);
        audit.setAdditive(false);
        audit.addAppender(appender);
    }

    /**
     * Records an administrative action.
     *
     * @param actor who performed it
     * @param action for example {@code delete}
     * @param details without secrets
     */
    public static void audit(String actor, String action, Map<String, String> details) {
        LoggingEventBuilder event = LoggerFactory.getLogger(AUDIT).atInfo().addKeyValue("actor",
                SafeLog.shorten(actor, SafeLog.MAX_VALUE));
        for (Map.Entry<String, String> detail : details.entrySet()) {
            event = event.addKeyValue(detail.getKey(), SafeLog.shorten(detail.getValue(), SafeLog.MAX_VALUE));
        }
        event.log(SafeLog.message(action));
    }
}
