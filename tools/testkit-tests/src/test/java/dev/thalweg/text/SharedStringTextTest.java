package dev.thalweg.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.text.CollaborativeText.Affinity;
import dev.thalweg.text.TextEdit.Insert;
import dev.thalweg.text.TextEdit.Retain;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedStringTextTest extends CollaborativeTextContract {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE).build();

    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackIds ids = new LoopbackIds(3);
    private final LoopbackService service = new LoopbackService(timers, ids);
    private final List<Container> containers = new ArrayList<>();

    SharedStringTextTest() {
        containers.add(Container.create(services(), SCHEMA));
        containers.get(0).attach(Outcome.ignored());
        service.settle();
        Container.load(services(), containers.get(0).documentId(), SCHEMA,
                Outcome.then(Outcome.ignored(), containers::add));
        service.settle();
    }

    private ContainerServices services() {
        return new ContainerServices(service.link(), timers, ids, ChannelTypes.of(SharedString.TYPE));
    }

    private SharedString string(int client) {
        return containers.get(client).object("text", SharedString.TYPE);
    }

    @Override
    CollaborativeText text(int client) {
        return string(client).collaborative();
    }

    @Override
    void exchange() {
        service.settle();
    }

    @Override
    void insertDirectly(String text) {
        string(0).insertText(0, text);
    }

    @Test
    void markersAreThoseOfTheString() {
        share(new Insert(MARKER, BLOCK), new Insert("a" + MARKER, LINK));
        assertThat(string(1).getSegments(0, 3)).containsExactly(new Segment.Marker(1, BLOCK),
                new Segment.Text("a", LINK), new Segment.Marker(0, LINK));
    }

    @Test
    void attributesAreSetOnlyOnWhatTheirAuthorSaw() {
        share(new Insert("ab"));
        apply(ada, new Retain(2, BOLD));
        apply(ben, new Retain(1), new Insert("x"));
        exchange();
        assertThat(ada.contents()).containsExactly(new Insert("a", BOLD), new Insert("x"), new Insert("b", BOLD));
    }

    @Test
    void aReconnectDuringAHoldCompletesAfterIt() {
        Subscription hold = ben.holdRemote();
        containers.get(1).disconnect();
        share(new Insert("a"));
        apply(ben, new Insert("b"));
        containers.get(1).connect();
        exchange();
        assertThat(plain(ben)).isEqualTo("b");
        hold.cancel();
        exchange();
        assertThat(containers.get(1).connectionState()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(List.of(plain(ada), plain(ben))).containsOnly("ba");
    }

    @Test
    void aRollbackIsAnEventAndLeavesNothingToUndo() {
        share(new Insert("a"));
        TextUndo undo = ada.undoManager(List.of(EDITOR));
        List<CollaborativeText.Changed> hers = events(ada);
        assertThatIllegalStateException().isThrownBy(() -> containers.get(0).runTransaction((Runnable) () -> {
            apply(ada, new Insert("b"), new TextEdit.Delete(1));
            throw new IllegalStateException();
        }));
        assertThat(hers).hasSize(2);
        assertThat(undo.undo()).isFalse();
        assertThat(plain(ada)).isEqualTo("a");
    }

    @Test
    void cursorsOfADetachedStringDiffer() {
        CollaborativeText draft = Container.create(services(), SCHEMA).object("text", SharedString.TYPE)
                .collaborative();
        apply(draft, new Insert("ab"));
        JsonValue first = draft.cursor(1, Affinity.BEFORE);
        apply(draft, new Insert("12"));
        assertThat(draft.position(draft.cursor(1, Affinity.BEFORE))).hasValue(1);
        assertThat(draft.position(first)).hasValue(3);
    }

    @Test
    void aClosedDocumentIsReadOnly() {
        containers.get(0).dispose();
        assertThat(ada.readOnly()).isTrue();
        assertThatIllegalStateException().isThrownBy(() -> apply(ada, new Insert("a")));
    }
}
