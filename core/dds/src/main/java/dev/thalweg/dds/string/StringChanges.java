package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.ChangeSink.Value;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceObserver;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the changes of a string. Adjacent runs that change in the same way are one change. */
final class StringChanges implements Describer, SequenceObserver {
    /* Handles in properties all have the path of the string, because positions change with each keystroke. */
    private static final Object PROPERTIES = "";

    private final StringKernel kernel;
    private final ChangeSink sink;
    /* The change of text that the next run may continue. */
    private @Nullable Kind kind;
    private int start;
    private JsonObject before = JsonObject.EMPTY;
    private JsonObject after = JsonObject.EMPTY;
    private String text = "";
    private @Nullable StringBuilder longer;

    StringChanges(StringKernel kernel, SharedString string, ChangeSink sink) {
        this.kernel = kernel;
        this.sink = sink;
        kernel.sequence().observe(this);
        Subscription _ = string.subscribe(event -> {
            if (event instanceof StringEvent.IntervalChanged changed) {
                finish();
                interval(sink, changed.label(), changed.previous(), changed.interval());
            }
        });
    }

    @Override
    public boolean isPlaceholder(ChannelOperation operation) {
        return operation instanceof StringOperation own && own.edits.isEmpty() && own.interval == null;
    }

    @Override
    public @Nullable String intervalLabel(ChannelOperation operation) {
        IntervalEdit interval = operation instanceof StringOperation own ? own.interval : null;
        return interval == null ? null : interval.label();
    }

    @Override
    public void inserted(int position, Run run) {
        add(Kind.INSERT, position, run, JsonObject.EMPTY, run.properties());
    }

    @Override
    public void removed(int position, Run run) {
        add(Kind.REMOVE, position, run, run.properties(), JsonObject.EMPTY);
    }

    @Override
    public void annotated(int position, Run run, JsonObject previous) {
        if (!previous.equals(run.properties())) {
            add(Kind.FORMAT, position, run, previous, run.properties());
        }
    }

    private void add(Kind what, int position, Run run, JsonObject from, JsonObject to) {
        // Runs are split and joined, so handles are counted by the position.
        stored(sink, to, run.length());
        stored(sink, from, -run.length());
        if (!(StringCodec.segment(run, 0, run.length()) instanceof Segment.Text added)) {
            finish();
            report(sink, what, position, "marker", JsonValue.of(((StringCodec.MarkerContent) run.content()).refType()),
                    from, to);
            return;
        }
        int length = longer == null ? text.length() : longer.length();
        if (kind == what && position == start + (what == Kind.REMOVE ? 0 : length) && before.equals(from)
                && after.equals(to)) {
            longer = (longer == null ? new StringBuilder(text) : longer).append(added.text());
        } else {
            finish();
            kind = what;
            start = position;
            before = from;
            after = to;
            text = added.text();
        }
    }

    @Override
    public void finish() {
        if (kind != null) {
            report(sink, kind, start, "text", JsonValue.of(longer == null ? text : longer.toString()), before, after);
            kind = null;
            text = "";
            longer = null;
        }
    }

    @Override
    public void content(ChangeSink to) {
        int position = 0;
        for (Segment segment : kernel.segments(0, kernel.sequence().length())) {
            switch (segment) {
                case Segment.Text each -> report(to, Kind.INSERT, position, "text", JsonValue.of(each.text()),
                        JsonObject.EMPTY, each.properties());
                case Segment.Marker each -> report(to, Kind.INSERT, position, "marker", JsonValue.of(each.refType()),
                        JsonObject.EMPTY, each.properties());
            }
            stored(to, segment.properties(), segment.length());
            position += segment.length();
        }
        for (String label : kernel.intervals().labels()) {
            kernel.intervals().all(label).forEach(interval -> interval(to, label, null, interval));
        }
    }

    private static void stored(ChangeSink sink, JsonObject properties, int times) {
        if (properties.size() > 0) {
            sink.stored(PROPERTIES, properties, times, List::of);
        }
    }

    private static void report(ChangeSink sink, Kind kind, int position, String name, JsonValue content,
            JsonObject from, JsonObject to) {
        sink.changed(kind, List.of(), position,
                kind == Kind.INSERT ? Value.NONE : () -> JsonObject.of(name, content, "properties", from),
                kind == Kind.REMOVE ? Value.NONE : () -> JsonObject.of(name, content, "properties", to));
    }

    private static void interval(ChangeSink sink, String label, @Nullable SequenceInterval from,
            @Nullable SequenceInterval to) {
        SequenceInterval either = to == null ? from : to;
        if (either == null) {
            return;
        }
        List<String> path = List.of(label, either.id());
        sink.changed(Kind.INTERVAL, path, -1, () -> toJson(from), () -> toJson(to));
        if (to != null) {
            sink.stored(path, to.properties(), 1, () -> path);
        }
        if (from != null) {
            sink.stored(path, from.properties(), -1, () -> path);
        }
    }

    private static @Nullable JsonValue toJson(@Nullable SequenceInterval interval) {
        return interval == null ? null
                : JsonObject.builder().put("start", interval.start()).put("startSide", name(interval.startSide()))
                        .put("end", interval.end()).put("endSide", name(interval.endSide()))
                        .put("properties", interval.properties()).build();
    }

    private static String name(Side side) {
        return side == Side.BEFORE ? "before" : "after";
    }
}
