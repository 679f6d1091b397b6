package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.ConnectionMode;
import java.util.function.Consumer;

/** Opens documents by id, and creates those that do not exist. */
public final class NamedDocuments {
    private static final int NOT_FOUND = 404;
    private static final int EXISTS = 409;

    private NamedDocuments() {}

    /**
     * Loads a document, or creates it if the client has write access. If several clients create it concurrently, one of them
     * wins, and the others load its document.
     *
     * @param first   sets the initial values of a document that does not exist
     * @param outcome receives the container, which connects automatically; fails like {@link Container#load}
     */
    public static void open(ContainerServices services, String id, ContainerSchema schema,
            Consumer<? super Container> first, Outcome<Container> outcome) {
        Container.load(services, id, schema, new Outcome<>() {
            @Override
            public void succeeded(Container container) {
                outcome.succeeded(container);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == NOT_FOUND && services.client().mode() == ConnectionMode.WRITE) {
                    create(services, id, schema, first, outcome);
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }

    private static void create(ContainerServices services, String id, ContainerSchema schema,
            Consumer<? super Container> first, Outcome<Container> outcome) {
        Container container = Container.create(services, schema);
        try {
            first.accept(container);
        } catch (Throwable e) {
            outcome.failed(Failure.permanent(0, "document " + id + " cannot be initialized: " + e));
            return;
        }
        container.attach(id, new Outcome<>() {
            @Override
            public void succeeded(String created) {
                outcome.succeeded(container);
            }

            @Override
            public void failed(Failure failure) {
                container.dispose();
                if (failure.code() == EXISTS) {
                    Container.load(services, id, schema, outcome);
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }
}
