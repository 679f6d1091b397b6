package dev.thalweg.e2e;

import static dev.thalweg.e2e.MixedContract.get;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Thalweg's client in a {@link StringRun}. */
final class JavaStringMember implements StringMember {
    private static final String TEXT = "text";
    private static final String LABEL = "ranges";

    /** The messages that it has processed since it was loaded. */
    final List<SequencedMessage> log = new CopyOnWriteArrayList<>();

    private final JvmPlatform machine;
    private final ContainerSchema schema;
    private final ContainerServices services;
    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();
    private boolean held;
    private @Nullable Container container;
    private @Nullable String failure;
    private @Nullable Runnable waiting;

    JavaStringMember(JvmPlatform machine, String url, List<WriteOption> options, boolean writes) {
        this.machine = machine;
        ChannelType<SharedString> type = SharedString.typeWith(options.toArray(WriteOption[]::new));
        schema = ContainerSchema.builder().object(TEXT, type).build();
        Platform real = machine.platform();
        Platform delaying = new Platform(real.timers(), real.ids(),
                (address, listener) -> real.sockets().open(address, new Delaying(listener)), real.http());
        services = new ContainerServices(
                new SocketIoServiceFactory(delaying, ServiceEndpoint.at(url, ServiceEndpoint.DEVELOPMENT_TENANT),
                        new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Ada")),
                real.timers(), real.ids(), ChannelTypes.of(type))
                .withClient(writes ? ContainerServices.WRITER : ContainerServices.READER);
    }

    @Override
    public String create(String text) {
        return get(machine.<String>ask(outcome -> {
            keep(Container.create(services, schema));
            string().insertText(0, text);
            container().attach(outcome);
        }));
    }

    @Override
    public void open(String id, int summarized) {
        Container loaded = get(machine.<Container>ask(outcome -> Container.load(services, id, schema, outcome)));
        get(machine.run(() -> keep(loaded)));
    }

    @Override
    public void summarize(String id) {
        get(machine.<SummaryReport>ask(outcome -> Container.summarize(services, id, outcome)));
    }

    @Override
    public void edit(List<StringTurns.Edit> turn) {
        get(machine.run(() -> {
            turn.forEach(edit -> apply(string(), edit));
            container().flush();
        }));
    }

    private static void apply(SharedString string, StringTurns.Edit edit) {
        int start = edit.start();
        int end = edit.end();
        JsonObject props = edit.props();
        IntervalCollection intervals = string.getIntervalCollection(LABEL);
        switch (edit.kind()) {
            case "insert" -> string.insertText(start, edit.text(), props);
            case "marker" -> string.insertMarker(start, 1, props);
            case "remove" -> string.removeText(start, end);
            case "replace" -> string.replaceText(start, end, edit.text());
            case "group" -> string.groupOperation(List.of(new StringEdit.Remove(start, end),
                    new StringEdit.Insert(start, new Segment.Text(edit.text(), props))));
            case "annotate" -> string.annotateRange(start, end, props);
            case "annotateMarker" -> {
                int position = string.getMarkerPosition(edit.id());
                string.annotateRange(position, position + 1, props);
            }
            case "adjust" -> string.annotateAdjustRange(start, end, props);
            case "obliterate" -> string.obliterateRange(start, end);
            case "obliterateSided" -> string.obliterateRange(start, edit.startSide(), end, edit.endSide());
            case "addInterval" -> intervals.add(start, edit.startSide(), end, edit.endSide(),
                    props.with("intervalId", JsonValue.of(edit.id())));
            case "moveInterval" -> intervals.change(edit.id(), start, edit.startSide(), end, edit.endSide());
            case "annotateInterval" -> intervals.change(edit.id(), props);
            case "removeInterval" -> intervals.removeIntervalById(edit.id());
            default -> throw new IllegalArgumentException("unknown edit " + edit.kind());
        }
    }

    @Override
    public JsonObject state(int sequenceNumber) {
        until(() -> container().sequenceNumber() >= sequenceNumber);
        return get(machine.call(() -> {
            List<JsonValue> units = new ArrayList<>();
            for (Segment segment : string().getSegments(0, string().getLength())) {
                switch (segment) {
                    case Segment.Text(var text, var properties) -> text.chars().forEach(
                            unit -> units.add(JsonArray.of(JsonValue.of(String.valueOf((char) unit)), properties)));
                    case Segment.Marker(var type, var properties) ->
                            units.add(JsonArray.of(JsonValue.of(type), properties));
                }
            }
            JsonObject.Builder intervals = JsonObject.builder();
            for (SequenceInterval each : string().getIntervalCollection(LABEL).intervals()) {
                intervals.put(each.id(), JsonArray.of(JsonValue.of(each.start()), StringTurns.toJson(each.startSide()),
                        JsonValue.of(each.end()), StringTurns.toJson(each.endSide()), each.properties()));
            }
            return JsonObject.of("units", new JsonArray(units), "intervals", intervals.build());
        }));
    }

    @Override
    public void hold() {
        get(machine.run(() -> held = true));
    }

    @Override
    public void disconnect() {
        get(machine.run(() -> container().disconnect()));
    }

    @Override
    public String resume() {
        get(machine.run(() -> {
            held = false;
            while (!delayed.isEmpty()) {
                delayed.removeFirst().run();
            }
            container().connect();
        }));
        until(() -> container().connectionState() == ConnectionState.CONNECTED && !container().dirty());
        return get(machine.call(() -> Objects.requireNonNull(container().clientId())));
    }

    @Override
    public int sequenceNumber() {
        return get(machine.call(() -> container().sequenceNumber()));
    }

    @Override
    public void dispose() {
        get(machine.run(() -> {
            if (container != null) {
                container.dispose();
            }
        }));
    }

    /** Makes an edit in a listener, whenever another client has changed the text. */
    void afterRemoteEdits(Consumer<SharedString> edit) {
        get(machine.run(() -> string().subscribe(event -> {
            if (event instanceof StringEvent.SequenceDelta delta && !delta.local()) {
                edit.accept(string());
            }
        })));
    }

    /** Waits for a condition, which is checked after each event of the container. */
    void until(BooleanSupplier reached) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        get(machine.run(() -> {
            waiting = () -> {
                if (failure != null || !container().quarantined().isEmpty()) {
                    done.completeExceptionally(new AssertionError(failure + " " + container().quarantined()));
                } else if (!done.isDone() && reached.getAsBoolean()) {
                    done.complete(true);
                }
            };
            waiting.run();
        }));
        get(done);
    }

    private void keep(Container kept) {
        container = kept;
        kept.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced sequenced) {
                log.add(sequenced.message());
            } else if (event instanceof ContainerEvent.Closed closed) {
                failure = closed.failure().message();
            }
            if (waiting != null) {
                machine.executor().execute(waiting);
            }
        });
    }

    private Container container() {
        return Objects.requireNonNull(container, "it has not been loaded");
    }

    private SharedString string() {
        return container().object(TEXT, SharedString.TYPE);
    }

    private final class Delaying implements TextSocket.Listener {
        private final TextSocket.Listener listener;

        Delaying(TextSocket.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void opened() {
            listener.opened();
        }

        @Override
        public void received(String text) {
            if (held) {
                delayed.add(() -> listener.received(text));
            } else {
                listener.received(text);
            }
        }

        @Override
        public void closed(int code, String reason) {
            listener.closed(code, reason);
        }
    }
}
