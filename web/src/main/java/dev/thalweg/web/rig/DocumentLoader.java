package dev.thalweg.web.rig;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkObserver;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Loads the document into each replica. If the document does not exist, the first replica creates it, and the others
 * load it afterwards.
 */
final class DocumentLoader {
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final double RETRY_MILLIS = 1_500;
    /* Ignores what the store has of a document. */
    private static final StoreUser WITHOUT_COPIES = new StoreUser() {
        @Override
        public boolean owns(JsonObject owner) {
            return false;
        }
    };

    private final DemoModel model;
    private final Platform platform;
    private final ContainerObserver observer;
    private final DeferredService sought = new DeferredService();
    private List<BoundPanel<?>> bare = List.of();
    private final List<Replica> waiting = new ArrayList<>();
    private final Map<Replica, Runnable> interrupted = new HashMap<>();
    private final DeviceStore memory;
    private boolean available;
    private boolean stopped;

    DocumentLoader(DemoModel model, Platform platform, ContainerObserver observer) {
        this.model = model;
        this.platform = platform;
        this.observer = observer;
        memory = new DeviceStore(new MemoryJournal(), "the page", platform.ids(), new ArrayList<>());
    }

    /** Ignores all results from now on. */
    void stop() {
        stopped = true;
    }

    /**
     * Creates a detached document in the first replica. It can be edited before a service is available. Only the
     * current panel has its initial content immediately; {@link #seed} adds that of the others.
     */
    void draft() {
        Replica first = model.replicas().get(0);
        adopt(first, Container.create(services(sought), schema(Panels.all())));
        bare = new ArrayList<>(first.boundPanels());
        BoundPanel<?> shown = first.boundPanel(model.panel());
        if (shown != null) {
            bare.removeIf(boundPanel -> boundPanel == shown);
            shown.seed();
        }
        platform.timers().schedule(0, this::seed);
    }

    /** Writes the initial content of all panels of a new document that have none yet. */
    void seed() {
        List<BoundPanel<?>> boundPanels = bare;
        bare = List.of();
        boundPanels.forEach(BoundPanel::seed);
    }

    /** Attaches the new document to a service and loads it into the other replicas. */
    void create(DemoService at) {
        List<Replica> replicas = model.replicas();
        waiting.addAll(replicas.subList(1, replicas.size()));
        create(at, "");
    }

    /** @param wish the id for the document, or an empty text to let the service choose one */
    private void create(DemoService at, String wish) {
        model.draft();
        Replica first = model.replicas().get(0);
        Container container = first.container();
        if (container == null) {
            throw new IllegalStateException("there is no document to create");
        }
        seed();
        sought.found(service(at, first));
        container.attach(wish, new Outcome<>() {
            @Override
            public void succeeded(String id) {
                if (!stopped) {
                    model.opened(id);
                    open(at, services(sought), first, WITHOUT_COPIES, loaded -> loaded.succeeded(container),
                            Outcome.ignored());
                    available(at);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == CONFLICT && !stopped) {
                    // Another client created the document first.
                    first.dispose();
                    available(at);
                    load(at, first);
                } else {
                    fail("The document could not be created", failure, () -> create(at, wish));
                }
            }
        });
    }

    private void fail(String what, Failure failure, Runnable again) {
        model.showFailure(what, failure);
        if (failure.retryable()) {
            model.after(RETRY_MILLIS, () -> {
                model.showMessage("");
                again.run();
            });
        }
    }

    private void available(DemoService at) {
        available = true;
        List<Replica> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(replica -> load(at, replica));
    }

    /** Closes a client as a page does that is reloaded, and opens the document from the client's store. */
    void reload(DemoService at, Replica replica) {
        StoredContainer stored = replica.stored;
        if (stored != null) {
            replica.dispose();
            stored.whenClosed(() -> load(at, replica));
        }
    }

    /** Closes a client that has no pending edits, and loads the document from the service. */
    void reloadFromService(DemoService at, Replica replica) {
        replica.dispose();
        load(at, replica, WITHOUT_COPIES);
    }

    /** Repeats the load of a client if its cut link has made that fail. */
    void resume(Replica replica) {
        Runnable load = interrupted.remove(replica);
        if (load != null) {
            load.run();
        }
    }

    private void open(DemoService at, ContainerServices services, Replica replica, StoreUser user,
            Consumer<Outcome<Container>> online, Outcome<Container> outcome) {
        // The clients share the store, as if each had a tenant of its own.
        String server = at.address().isEmpty() ? "page" : at.address();
        DocumentUrl url = new DocumentUrl(new ServiceEndpoint(server, server, server, replica.id()),
                model.documentId());
        DeviceStore lasting = at.store();
        StoredContainer.open(lasting == null ? memory : lasting, user, url, services, schema(Panels.common()), online,
                Outcome.then(outcome, stored -> {
                    replica.stored = stored;
                    outcome.succeeded(stored.container());
                    stored.onUnsentEdit((edit, received) -> {
                        observer.notSent(replica, edit);
                        received.succeeded(true);
                    });
                    followReplacements(replica, stored.container());
                }));
    }

    /* The store needs a new container, for example if the previous page has sent an edit that is still pending here. */
    private void followReplacements(Replica replica, Container container) {
        if (!container.disposed()) {
            container.replaceWhenOutdated(replacement -> {
                adopt(replica, replacement.container());
                followReplacements(replica, replacement.container());
            });
        }
    }

    /** Loads the document into a replica: from its store if that has it, and otherwise from the service. */
    void load(DemoService at, Replica replica) {
        load(at, replica, StoreUser.ANY);
    }

    private void load(DemoService at, Replica replica, StoreUser user) {
        boolean exists = available;
        ContainerServices services = services(service(at, replica));
        open(at, services, replica, user,
                loaded -> Container.load(services, model.documentId(), schema(Panels.common()), loaded),
                new Outcome<>() {
                    @Override
                    public void succeeded(Container container) {
                        if (stopped) {
                            container.dispose();
                            return;
                        }
                        model.log().atLeast(container.sequenceNumber());
                        adopt(replica, container);
                        model.changed();
                        if (!available) {
                            available(at);
                        }
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (stopped) {
                            return;
                        }
                        if (replica.link().isCut()) {
                            interrupted.put(replica, () -> load(at, replica, user));
                            model.showMessage(replica.name() + " loads the document when its link is restored.");
                        } else if (failure.code() != NOT_FOUND || exists) {
                            fail(replica.name() + " could not load the document", failure,
                                    () -> load(at, replica, user));
                        } else if (available) {
                            load(at, replica);
                        } else if (replica == model.replicas().get(0)) {
                            create(at, model.documentId());
                        } else {
                            waiting.add(replica);
                        }
                    }
                });
    }

    /** Returns the services for a client that is not shown in the demo. */
    ContainerServices services(DemoService at, String user) {
        return services(at.service(user, new Link(platform.timers(), platform.ids()), LinkObserver.NONE));
    }

    private ServiceFactory service(DemoService at, Replica replica) {
        return at.service(replica.name(), replica.link(), observer.watch(replica));
    }

    private ContainerServices services(ServiceFactory service) {
        List<ChannelType<?>> types = new ArrayList<>();
        for (Panel<?> each : Panels.all()) {
            types.add(each.type());
        }
        return new ContainerServices(service, platform.timers(), platform.ids(),
                ChannelTypes.of(types.toArray(new ChannelType<?>[0])));
    }

    private void adopt(Replica replica, Container container) {
        replica.use(container);
        observer.attend(replica, container);
        model.leaveAbsentPanel(replica);
    }

    private static ContainerSchema schema(List<Panel<?>> panels) {
        ContainerSchema.Builder builder = ContainerSchema.builder();
        for (Panel<?> each : panels) {
            builder.object(each.id(), each.type());
        }
        return builder.build();
    }
}
