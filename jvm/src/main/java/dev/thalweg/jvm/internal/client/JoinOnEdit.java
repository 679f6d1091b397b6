package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.connection.DeferredJoin;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.jvm.internal.ForwardingService;
import java.util.ArrayList;
import java.util.List;

/** The service of a backend's client, which mostly opens documents to read them. */
record JoinOnEdit(ServiceFactory service) implements DeferredJoin, ForwardingService {
    /* Tasks, pacts and queues depend on who is in the quorum, and the reconnect would end a request for a task. */
    @Override
    public boolean appliesTo(Container container) {
        List<SharedObject<?, ?>> objects = new ArrayList<>();
        container.observeObjects(objects::add).cancel();
        return objects.stream().noneMatch(object -> object instanceof TaskManager || object instanceof PactMap
                || object instanceof ConsensusQueue);
    }
}
