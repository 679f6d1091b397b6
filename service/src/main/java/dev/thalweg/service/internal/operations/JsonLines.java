package dev.thalweg.service.internal.operations;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import java.nio.charset.StandardCharsets;
import org.slf4j.event.KeyValuePair;

/** Writes each log event as a JSON object on a line of its own, with its key-value pairs as members. */
final class JsonLines extends EncoderBase<ILoggingEvent> {
    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        JsonObject.Builder line = JsonObject.builder().put("time", event.getInstant().toString())
                .put("level", event.getLevel().toString()).put("logger", event.getLoggerName());
        putMessage(event, line);
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair pair : event.getKeyValuePairs()) {
                line.put(pair.key, String.valueOf(pair.value));
            }
        }
        if (event.getThrowableProxy() != null) {
            line.put("error", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return (SafeLog.escape(line.build().toJson()) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /* The library logs through System.Logger, which has no key-value pairs. Its audit entries end with a JSON object. */
    private static void putMessage(ILoggingEvent event, JsonObject.Builder line) {
        String message = event.getFormattedMessage();
        int start = event.getLoggerName().equals(Logs.AUDIT) && event.getKeyValuePairs() == null
                ? message.indexOf(" {")
                : -1;
        try {
            if (start >= 0 && JsonValue.parse(message.substring(start)) instanceof JsonObject details) {
                line.put("message", message.substring(0, start));
                for (int i = 0; i < details.size(); i++) {
                    line.put(details.name(i), details.value(i));
                }
                return;
            }
        } catch (ProtocolException e) {
            // It is another message, and stays whole.
        }
        line.put("message", message);
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
