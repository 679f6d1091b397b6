package dev.thalweg.teavm.internal.page;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSExceptions;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Logs to the console, without {@code MessageFormat} and its locale data. */
public final class ConsoleLog implements System.Logger {
    private static boolean reportsUncaught;

    private final String name;

    public ConsoleLog(String name) {
        this.name = name;
    }

    /** Logs the exceptions that reach the browser, which shows neither their class nor their message. */
    public static void reportUncaught() {
        if (!reportsUncaught) {
            reportsUncaught = true;
            // TeaVM wraps the browser's errors in this class, but leaves out its name unless the program asks for that.
            String _ = RuntimeException.class.getName();
            onError(error -> {
                Throwable thrown = JSExceptions.getJavaException(error);
                if (thrown != null) {
                    print(Level.ERROR, "Uncaught exception", thrown);
                }
            });
        }
    }

    @JSFunctor
    private interface ErrorListener extends JSObject {
        void on(JSObject error);
    }

    /* Node.js has no such events. */
    @JSBody(params = "listener", script = """
            var report = function(event) {
              var error = event.error || event.reason;
              if (error instanceof Error) listener(error);
            };
            if (globalThis.addEventListener) {
              addEventListener('error', report);
              addEventListener('unhandledrejection', report);
            }""")
    private static native void onError(ErrorListener listener);

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, @Nullable String text, @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            print(level, String.valueOf(text), thrown);
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, @Nullable String format,
            @Nullable Object @Nullable... values) {
        String pattern = String.valueOf(format);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            int index = pattern.charAt(i) == '{' && pattern.startsWith("}", i + 2) ? pattern.charAt(i + 1) - '0' : -1;
            if (values != null && index >= 0 && index < values.length) {
                text.append(values[index]);
                i += 2;
            } else {
                text.append(pattern.charAt(i));
            }
        }
        log(level, bundle, text.toString(), (Throwable) null);
    }

    /* The console shows the stack of JavaScript's error with the lines of the source map. */
    static void print(Level level, String text, @Nullable Throwable thrown) {
        String method = level == Level.ERROR ? "error" : level == Level.WARNING ? "warn" : "info";
        if (thrown == null) {
            write(method, text, null);
        } else {
            Throwable cause = thrown.getCause();
            write(method, text + ": " + thrown, JSExceptions.getJSException(thrown));
            if (cause != null) {
                print(level, "Caused by", cause);
            }
        }
    }

    @JSBody(params = {"method", "text", "error"}, script = """
            if (error) console[method]('%s\\n', text, error); else console[method](text);""")
    private static native void write(String method, String text, @Nullable JSObject error);
}
