package dev.thalweg.programs.size;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.platform.BrowserPlatform;
import org.jspecify.annotations.Nullable;

/** The operations on a document that all programs for measurements share. */
public final class Opened {
    private final ContainerServices services;
    private final ContainerSchema schema;
    private @Nullable Container container;
    private String said = "";

    /** Creates a client without a document. */
    public Opened(String url, String tenant, String token, ChannelTypes types, ContainerSchema schema) {
        Platform platform = BrowserPlatform.create();
        services = new ContainerServices(
                new SocketIoServiceFactory(platform, ServiceEndpoint.at(url, tenant),
                        (request, outcome) -> outcome.succeeded(token)),
                platform.timers(), platform.ids(), types);
        this.schema = schema;
    }

    /** Loads a document. */
    public void load(String documentId) {
        Container.load(services, documentId, schema, new Outcome<>() {
            @Override
            public void succeeded(Container opened) {
                container = opened;
            }

            @Override
            public void failed(Failure failure) {
                said = failure.message();
            }
        });
    }

    void create() {
        Container created = Container.create(services, schema);
        container = created;
        created.attach(new Outcome<>() {
            @Override
            public void succeeded(String documentId) {
                said = documentId;
            }

            @Override
            public void failed(Failure failure) {
                said = failure.message();
            }
        });
    }

    void summarize() {
        container().summarize(new Outcome<>() {
            @Override
            public void succeeded(SummaryReport report) {
                said = report.handle();
            }

            @Override
            public void failed(Failure failure) {
                said = failure.message();
            }
        });
    }

    /** Returns the document, or null while it is loading. */
    public @Nullable Container found() {
        return container;
    }

    Container container() {
        Container opened = container;
        if (opened == null) {
            throw new IllegalStateException("no document yet");
        }
        return opened;
    }

    void heard(String what) {
        said = what;
    }

    /** Returns the last event or the message of a failure. */
    public String said() {
        return said;
    }
}
