package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Outcome;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** One text in two clients, whose edits are concurrent until they are exchanged. */
record Replicas(CollaborativeText backend, CollaborativeText user, Runnable delivery) {
    enum Kind {
        SHARED_STRING, LOCAL_FIRST
    }

    static Replicas of(Kind kind) {
        return kind == Kind.SHARED_STRING ? strings().collaborative() : localFirst();
    }

    static CollaborativeText newText() {
        return richText("backend").collaborative();
    }

    private static RichText richText(String name) {
        return new RichText(new TextHistory(new TextDocument(name)));
    }

    private static Replicas localFirst() {
        RichText backend = richText("backend");
        RichText user = richText("user");
        return new Replicas(backend.collaborative(), user.collaborative(), () -> {
            try {
                var unused = user.merge(backend.encodeSince(user.versionVector()));
                unused = backend.merge(user.encodeSince(backend.versionVector()));
            } catch (ProtocolException e) {
                throw new AssertionError(e);
            }
        });
    }

    /** One string in two clients. */
    record Strings(SharedString backend, SharedString user, Runnable delivery) {
        Replicas collaborative() {
            return new Replicas(backend.collaborative(), user.collaborative(), delivery);
        }
    }

    static Strings strings() {
        ContainerSchema schema = ContainerSchema.builder().object("text", SharedString.TYPE).build();
        LoopbackTimers timers = new LoopbackTimers();
        LoopbackIds ids = new LoopbackIds(3);
        LoopbackService service = new LoopbackService(timers, ids);
        Supplier<ContainerServices> services = () -> new ContainerServices(service.link(), timers, ids,
                ChannelTypes.of(SharedString.TYPE));
        Container backend = Container.create(services.get(), schema);
        backend.attach(Outcome.ignored());
        service.settle();
        List<Container> loaded = new ArrayList<>();
        Container.load(services.get(), backend.documentId(), schema, Outcome.then(Outcome.ignored(), loaded::add));
        service.settle();
        return new Strings(backend.object("text", SharedString.TYPE),
                loaded.getFirst().object("text", SharedString.TYPE), service::settle);
    }

    void exchange() {
        delivery.run();
        assertThat(user.contents()).isEqualTo(backend.contents());
    }

    /** Returns the stored characters. */
    static String characters(CollaborativeText text) {
        return String.join("", text.contents().stream().map(edit -> ((TextEdit.Insert) edit).text()).toList());
    }

    /** Returns a list to which all further edits of a text are added. */
    static List<TextEdit> record(CollaborativeText text) {
        List<TextEdit> edits = new ArrayList<>();
        text.subscribe(changed -> edits.addAll(changed.edits()));
        return edits;
    }

    /** Lets the user type after the first occurrence of some characters. */
    void type(String after, String typed) {
        assertThat(characters(user)).contains(after);
        user.apply(List.of(new TextEdit.Retain(characters(user).indexOf(after) + after.length()),
                new TextEdit.Insert(typed)));
    }
}
