package org.example.pages;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.teavm.jso.browser.Window;
import org.teavm.jso.dom.html.HTMLDocument;

/** Makes a mistake in a callback, between two edits of a map. */
public final class Mistakes {
    public static final String KEY = "a development key of at least 32 bytes";

    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final JsonValue YES = JsonValue.of(true);
    /* The compiler cannot tell what these are. */
    private static final int[] NUMBERS = {0, -1};
    private static final Object[] THINGS = {null, "text"};

    private Mistakes() {}

    /** The mistake {@code none} only sends what the store or the tab has kept. An empty name means no store. */
    public static void main(String service, String id, String place, String kind, String store) {
        var client = ThalwegClient.at(service, Users.tokens("ada"));
        var document = (store.isEmpty() ? client.open(id, TYPE) : client.open(id, TYPE, Path.of(store))).join();
        if (!kind.equals("none")) {
            document.disconnect();
            document.edit(map -> map.set("before", YES));
            Window.setTimeout(() -> make(document, place, mistake(kind, document)), 0);
            after(300).join();
            try {
                document.edit(map -> map.set("after", YES));
                document.connect();
            } catch (IllegalStateException e) {
                IO.println(
                        "closed: " + document.closed().handle((_, failure) -> failure.getCause().getMessage()).join());
                return;
            }
        }
        document.synced().join();
        IO.println("usable");
    }

    /** Throws in a listener of the page, and after waiting. */
    public static void main() {
        Window.setTimeout(() -> IO.println(THINGS[NUMBERS[0]].hashCode()), 0);
        after(100).join();
        throw new IllegalStateException("no order is open");
    }

    private static CompletableFuture<Boolean> after(int millis) {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
    }

    private static void make(SharedDocument<SharedMap> document, String place, Runnable mistake) {
        try {
            switch (place) {
                case "edit" -> document.edit(map -> {
                    map.set("half", YES);
                    mistake.run();
                });
                case "event" -> {
                    Subscription events = document.read(map -> map.subscribe(_ -> mistake.run()));
                    try {
                        document.edit(map -> map.set("trigger", YES));
                    } finally {
                        events.cancel();
                    }
                }
                case "listener" -> {
                    Subscription[] once = new Subscription[1];
                    once[0] = document.subscribe(_ -> {
                        once[0].cancel();
                        mistake.run();
                    });
                    document.edit(map -> map.set("trigger", YES));
                }
                default -> {
                    var _ = document.stored().thenRun(mistake);
                }
            }
        } catch (RuntimeException e) {
            IO.println("caught " + e);
        }
    }

    private static Runnable mistake(String kind, SharedDocument<SharedMap> document) {
        return switch (kind) {
            case "null" -> () -> IO.println(THINGS[NUMBERS[0]].hashCode());
            case "index" -> () -> IO.println(NUMBERS[NUMBERS[1]]);
            case "cast" -> () -> IO.println((Integer) THINGS[NUMBERS[0] + 1] + 1);
            case "division" -> () -> IO.println(10 / NUMBERS[0]);
            case "size" -> () -> IO.println(new int[NUMBERS[1]].length);
            case "browser" -> () -> HTMLDocument.current().querySelector("###");
            case "recursion" -> () -> IO.println(recurse(0));
            default -> () -> editForever(document);
        };
    }

    private static int recurse(int depth) {
        return depth < 0 ? 0 : recurse(depth + 1) + recurse(depth + 2);
    }

    private static void editForever(SharedDocument<SharedMap> document) {
        document.edit(map -> {
            map.set("half", YES);
            editForever(document);
        });
    }
}
