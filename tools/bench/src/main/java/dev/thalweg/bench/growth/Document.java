package dev.thalweg.bench.growth;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import java.util.ArrayList;
import java.util.List;

/** Two clients of one document with many maps, over an in-memory service. */
final class Document implements Grown {
    /* The keys of each map. They are few, so that only the measured dimension grows. */
    private static final int KEYS = 100;
    private static final String ROOT = "root";
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object(ROOT, SharedMap.TYPE).build();

    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackIds ids = new LoopbackIds(7);
    private final LoopbackService service = new LoopbackService(timers, ids);
    private final Container container;
    private final List<SharedMap> here = new ArrayList<>();
    private final List<SharedMap> there = new ArrayList<>();

    /**
     * Creates the document.
     *
     * @param maps number of maps
     * @param past number of earlier operations
     */
    Document(int maps, int past) {
        RecordedOutcome<String> id = new RecordedOutcome<>("the creation");
        container = Container.create(services(), SCHEMA);
        container.attach(id);
        service.settle();
        RecordedOutcome<Container> other = new RecordedOutcome<>("the other client");
        Container.load(services(), id.get(), SCHEMA, other);
        service.settle();
        here.add(container.object(ROOT, SharedMap.TYPE));
        there.add(other.get().object(ROOT, SharedMap.TYPE));
        for (int i = 1; i < maps; i++) {
            SharedMap map = container.create(SharedMap.TYPE);
            here.getFirst().set("map-" + i, container.handle(map).toJson());
            service.settle();
            here.add(map);
            there.add(other.get().channel(container.path(map), SharedMap.TYPE));
        }
        for (int i = 0; i < past; i++) {
            once(i);
        }
    }

    @Override
    public void once(int i) {
        here.get(i % here.size()).set("key-" + i % KEYS, JsonValue.of(i));
        service.settle();
    }

    @Override
    public void check(int last) {
        JsonValue value = there.get(last % there.size()).get("key-" + last % KEYS);
        if (!JsonValue.of(last).equals(value)) {
            throw new IllegalStateException("after " + last + " the other client has " + value);
        }
    }

    /** Connects or disconnects the client that edits. */
    void connect(boolean connected) {
        if (connected) {
            container.connect();
        } else {
            container.disconnect();
        }
        service.settle();
    }

    private ContainerServices services() {
        return new ContainerServices(service.link(), timers, ids, ChannelTypes.of(SharedMap.TYPE));
    }
}
