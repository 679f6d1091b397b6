package dev.thalweg.web.rig;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.sheet.Panel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A demo in an element of a page: the model and its view. */
public final class Demo {
    private static final double RETRY_MILLIS = 1_500;

    private final DemoModel model;

    /** Receives the events of a demo, and provides what outlasts a reload. */
    public interface Page {
        /** Returns what follows the letters of the clients in the names of their users. It tells visitors apart. */
        String visitor();

        /** Provides the store for a document of a server, or null if the demo is to use one in memory. */
        void openStore(Consumer<@Nullable DeviceStore> then);

        /** The document has an id. */
        void opened(String documentId);

        /** The user selected a panel. */
        void picked(String panelId);

        /** The state became {@code thalweg-converged} or {@code thalweg-diverged}. */
        void emit(String event, String state, int sequenceNumber, String documentId);
    }

    /**
     * Starts a demo.
     *
     * @param host the element, whose contents are replaced
     * @param picked the id of the selected panel, or null for the first one
     */
    public Demo(DemoOptions options, Platform platform, El host, @Nullable String picked, Page page) {
        Bridge bridge = new Bridge(page);
        model = new DemoModel(options, page.visitor(), platform, bridge);
        for (Panel<?> panel : model.panels()) {
            if (panel.id().equals(picked)) {
                model.pick(panel);
            }
        }
        // The new document is created before the service responds, so that its rows appear immediately.
        find(options, platform, page);
        if (options.document().isEmpty()) {
            model.draft();
        }
        bridge.view = new DemoView(model, host, platform.timers(), page::emit);
        host.attr("data-visitor", page.visitor());
    }

    /** Sets the names of the page's other tabs that have unsaved work, or an empty text. */
    public void unsavedTabs(String names) {
        model.unsavedTabs(names);
    }

    /** Stops the demo. */
    public void stop() {
        model.stop();
    }

    /* Waits for the service in the options. Without one, it uses that which served the page, or else one inside the page. */
    private void find(DemoOptions options, Platform platform, Page page) {
        if (options.loopback()) {
            model.begin(new LoopbackDemoService(platform));
            return;
        }
        String address = options.service();
        new DemoTokens(platform.http(), address, "A" + page.visitor()).grant(options.document(), new Outcome<>() {
            @Override
            public void succeeded(DemoTokens.Grant grant) {
                page.openStore(
                        store -> model.begin(new ServerDemoService(platform, address, grant, page.visitor(), store)));
            }

            @Override
            public void failed(Failure failure) {
                if (options.server().isEmpty()) {
                    model.begin(new LoopbackDemoService(platform));
                } else {
                    model.waitFor(failure);
                    model.after(RETRY_MILLIS, () -> find(options, platform, page));
                }
            }
        });
    }

    /** Forwards the events of the model to the view, which is created after the model. */
    private static final class Bridge implements DemoModel.Listener {
        private final Page page;
        private @Nullable DemoView view;

        Bridge(Page page) {
            this.page = page;
        }

        @Override
        public void changed() {
            if (view != null) {
                view.changed();
            }
        }

        @Override
        public void travelled(Replica replica, boolean up, String label, double millis) {
            if (view != null) {
                view.travelled(replica, up, label, millis);
            }
        }

        @Override
        public void opened(String documentId) {
            page.opened(documentId);
        }

        @Override
        public void picked(String panelId) {
            page.picked(panelId);
        }
    }
}
