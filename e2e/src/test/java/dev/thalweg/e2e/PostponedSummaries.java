package dev.thalweg.e2e;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.thalweg.service.retention.ServiceSummaries;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** The summaries that the service has postponed because of a cycle in a tree. It reports them only in its log. */
final class PostponedSummaries extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(ServiceSummaries.class);
    private final List<String> messages = new CopyOnWriteArrayList<>();

    PostponedSummaries() {
        start();
        logger.addAppender(this);
    }

    /** Returns whether a message gives the only reason for which a random run may go without a summary. */
    static boolean isExpected(String message) {
        return message.contains("concurrent moves have put nodes into each other");
    }

    boolean contains(String documentId) {
        return messages.stream().anyMatch(message -> message.contains(documentId));
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (isExpected(event.getFormattedMessage())) {
            messages.add(event.getFormattedMessage());
        }
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
