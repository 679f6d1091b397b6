package dev.thalweg.e2e.support;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.testkit.process.ContainerClient;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A client on the JVM that opens the document of a demo page. */
public final class JvmReplica implements AutoCloseable {
    private static final long LIMIT_SECONDS = 30;
    /* All structures, because the page's digest covers the whole document. */
    private static final ChannelTypes TYPES = ChannelTypes.of(SharedMap.TYPE, SharedDirectory.TYPE, SharedCell.TYPE,
            SharedCounter.TYPE, ConsensusRegisterCollection.TYPE, ConsensusQueue.TYPE, TaskManager.TYPE, PactMap.TYPE,
            SharedPnCounter.TYPE, SharedOrMap.TYPE, SharedClaims.TYPE, SharedGCounter.TYPE, SharedGSet.TYPE,
            SharedTwoPhaseSet.TYPE, SharedOrSet.TYPE, SharedString.TYPE);

    private final ContainerClient client;
    private final Container container;

    private JvmReplica(ContainerClient client, Container container) {
        this.client = client;
        this.container = container;
    }

    /** Opens the document of a page and waits for the connection. */
    public static JvmReplica open(ServiceProcess server, String documentId, String name) throws Exception {
        JvmPlatform machine = new JvmPlatform();
        ContainerClient client = new ContainerClient(machine::ask, machine::close,
                ContainerClient.services(machine.platform(),
                        server.address(""), new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, name),
                        TYPES));
        try {
            ContainerSchema schema = ContainerSchema.builder().object("map", SharedMap.TYPE)
                    .object("counter", SharedCounter.TYPE).object("pn-counter", SharedPnCounter.TYPE)
                    .object("or-map", SharedOrMap.TYPE).object("claims", SharedClaims.TYPE).build();
            Container container = client.getContainer(documentId, schema).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            client.connected(container).get(LIMIT_SECONDS, TimeUnit.SECONDS);
            return new JvmReplica(client, container);
        } catch (Exception failure) {
            client.close();
            throw failure;
        }
    }

    /** Edits the document and waits until the edit is acknowledged. */
    public void edit(Consumer<Container> edit) throws Exception {
        client.run(() -> edit.accept(container)).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        client.saved(container).get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the digest of this replica, computed like those in the page. */
    public String digest() throws Exception {
        return client.call(() -> {
            JsonObject.Builder all = JsonObject.builder();
            container.initialObjects().forEach((key, object) -> all.put(key, object.snapshot()));
            return CanonicalJson.digest(all.build());
        }).get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        client.close();
    }
}
