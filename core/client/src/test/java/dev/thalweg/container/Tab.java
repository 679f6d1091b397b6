package dev.thalweg.container;

import dev.thalweg.container.internal.device.TabWork;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A browser's tab that has a document open without a store. */
public final class Tab {
    /** The returned work that the present page has received. */
    public final List<ReturnedWork<Container>> returned = new ArrayList<>();
    public LoopbackLink link;
    /** What the next page finds. */
    public List<JsonObject> records = List.of();

    private final Rig rig;
    private final ContainerSchema schema;
    private @Nullable Container container;
    private @Nullable TabWork work;

    public Tab(Rig rig, ContainerSchema schema) {
        this.rig = rig;
        this.schema = schema;
        link = rig.link();
    }

    public Container container() {
        return Objects.requireNonNull(container);
    }

    /** Loads a page, and waits until it has opened the document. */
    public Tab open() {
        link = rig.link();
        container = null;
        returned.clear();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, schema,
                Outcome.then(Outcome.ignored(), loaded -> TabWork.restore(loaded, records, false,
                        Outcome.then(Outcome.ignored(), opened -> {
                            container = opened;
                            work = new TabWork(opened, () -> {});
                            opened.onReturnedWork(returned::add);
                        }))));
        for (int i = 0; container == null && i < 100_000; i++) {
            if (!rig.service.stepAny()) {
                rig.timers.advance(1);
            }
        }
        return this;
    }

    /** Returns what the page would leave now. */
    public List<JsonObject> describe() {
        container().flush();
        TabWork present = Objects.requireNonNull(work);
        try {
            return present.exists()
                    ? List.of((JsonObject) JsonValue.parse(present.record(JsonObject.EMPTY)))
                    : List.of();
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    /** Ends the page. Its messages that are on their way may still arrive. */
    public void leave() {
        records = describe();
        container().dispose();
    }

    public Tab reload() {
        leave();
        return open();
    }
}
