package dev.thalweg.service.internal.operations;

import ch.qos.logback.classic.pattern.ThrowableHandlingConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.SafeLog;
import java.util.StringJoiner;
import org.slf4j.event.KeyValuePair;

/**
 * Writes the message, the key-value pairs and the stack trace of an event in the text log. None of its texts can begin a
 * line, even if a library has logged it, and no value can end its quotation marks.
 */
public final class TextEntry extends ThrowableHandlingConverter {
    @Override
    public String convert(ILoggingEvent event) {
        StringJoiner pairs = new StringJoiner(" ");
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair pair : event.getKeyValuePairs()) {
                pairs.add(pair.key + "=" + JsonValue.of(String.valueOf(pair.value)).toJson());
            }
        }
        return SafeLog.escape(event.getFormattedMessage() + " " + pairs) + System.lineSeparator()
                + (event.getThrowableProxy() instanceof ThrowableProxy thrown
                        ? ThrowableProxyUtil.asString(new ThrowableProxy(SafeLog.failure(thrown.getThrowable())))
                        : "");
    }
}
