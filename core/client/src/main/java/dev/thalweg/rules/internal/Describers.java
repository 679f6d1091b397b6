package dev.thalweg.rules.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.CounterEvent;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.DirectoryEvent;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.ChangeSink.Value;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the changes of data structures. Strings, trees and matrices do so themselves; the others have events. */
final class Describers {
    private Describers() {}

    /** Starts to describe the changes of a data structure, or returns null if its type has no description. */
    static @Nullable Describer of(SharedObject<?, ?> object, ChangeSink sink) {
        if (ChannelDriver.positional(object) instanceof Describer.Source kernel) {
            return kernel.describe(object, sink);
        }
        return switch (object) {
            case SharedMap map -> map(map, sink);
            case SharedDirectory directory -> new Directories(directory, sink);
            case SharedCell cell -> cell(cell, sink);
            case SharedCounter counter -> counter(counter, sink);
            case SharedOrMap map when map.mode() == OrMapMode.REGISTER -> registers(map, sink);
            default -> null;
        };
    }

    private static Describer map(SharedMap map, ChangeSink sink) {
        Subscription _ = map.subscribe(event -> {
            if (event instanceof MapEvent.ValueChanged changed) {
                sink.replaced(changed.key(), List.of(changed.key()), changed.previous(), map.get(changed.key()));
            }
        });
        return to -> map.forEach((key, value) -> to.replaced(key, List.of(key), null, value));
    }

    private static Describer cell(SharedCell cell, ChangeSink sink) {
        Value[] known = {Value.of(cell.get())};
        Subscription _ = cell.subscribe(event -> {
            sink.replaced("", List.of(), known[0].get(), cell.get());
            known[0] = Value.of(cell.get());
        });
        return to -> to.replaced("", List.of(), null, cell.get());
    }

    private static Describer counter(SharedCounter counter, ChangeSink sink) {
        JsonValue[] known = {JsonValue.of((double) counter.value())};
        Subscription _ = counter.subscribe(event -> {
            JsonValue value = JsonValue.of((double) ((CounterEvent.Incremented) event).newValue());
            sink.replaced("", List.of(), known[0], value);
            known[0] = value;
        });
        return to -> to.replaced("", List.of(), null, counter.value() == 0 ? null : known[0]);
    }

    /* Its events lack the value that a removal has ended. */
    private static Describer registers(SharedOrMap map, ChangeSink sink) {
        Map<String, JsonValue> known = new LinkedHashMap<>();
        map.keys().forEach(key -> known.put(key, map.register(key)));
        Subscription _ = map.subscribe(event -> {
            JsonValue value = map.register(event.key());
            JsonValue before = value == null ? known.remove(event.key()) : known.put(event.key(), value);
            if (!Objects.equals(before, value)) {
                sink.replaced(event.key(), List.of(event.key()), before, value);
            }
        });
        return to -> known.forEach((key, value) -> to.replaced(key, List.of(key), null, value));
    }

    /** Keeps the entries a second time, because the events for cleared and deleted directories lack them. */
    private static final class Directories implements Describer {
        private record Known(List<String> path, Map<String, JsonValue> values) {}

        private final Map<Directory, Known> directories = new HashMap<>();
        private final SharedDirectory root;

        Directories(SharedDirectory root, ChangeSink sink) {
            this.root = root;
            add(root);
            Subscription _ = root.subscribe(event -> on(event, sink));
        }

        private void add(Directory directory) {
            List<String> path = new ArrayList<>();
            String names = directory.path() + "/";
            for (int start = 1; start < names.length() - 1; start = names.indexOf('/', start) + 1) {
                path.add(names.substring(start, names.indexOf('/', start)));
            }
            Known known = new Known(path, new LinkedHashMap<>());
            directories.put(directory, known);
            directory.forEach(known.values::put);
            directory.forEachSubDirectory((name, child) -> add(child));
        }

        private void on(DirectoryEvent event, ChangeSink sink) {
            Directory directory = event.directory();
            Known known = directories.get(directory);
            if (known == null) {
                if (event instanceof DirectoryEvent.SubDirectoryCreated) {
                    add(directory);
                    content(directory, sink);
                }
            } else if (event instanceof DirectoryEvent.ValueChanged changed) {
                JsonValue value = directory.get(changed.key());
                replaced(sink, known, changed.key(),
                        value == null ? known.values.remove(changed.key()) : known.values.put(changed.key(), value),
                        value);
            } else if (event instanceof DirectoryEvent.Cleared || event instanceof DirectoryEvent.Disposed) {
                known.values.forEach((key, value) -> replaced(sink, known, key, value, null));
                known.values.clear();
                if (event instanceof DirectoryEvent.Disposed) {
                    directories.remove(directory);
                    sink.changed(Kind.REMOVE, known.path, -1, Value.of(JsonObject.EMPTY), Value.NONE);
                }
            }
        }

        @Override
        public void content(ChangeSink to) {
            content(root, to);
        }

        private void content(Directory directory, ChangeSink to) {
            Known known = Objects.requireNonNull(directories.get(directory));
            if (directory != root) {
                to.changed(Kind.INSERT, known.path, -1, Value.NONE, Value.of(JsonObject.EMPTY));
            }
            known.values.forEach((key, value) -> replaced(to, known, key, null, value));
            directory.forEachSubDirectory((name, child) -> content(child, to));
        }

        private static void replaced(ChangeSink sink, Known directory, String key, @Nullable JsonValue before,
                @Nullable JsonValue after) {
            List<String> path = HandleIndex.join(directory.path, List.of(key));
            sink.replaced(path, path, before, after);
        }
    }
}
