package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An edit that the service defers is reported, and can be discarded. */
class DeferralTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE).build();

    private final Rig rig = new Rig(SCHEMA, SharedString.TYPE);
    private final Device device = new Device(rig, SCHEMA);
    private final Program program = device.open(true);
    private final Rig.Peer ada = rig.join();
    private final Rig.Peer bob = rig.join();
    private final List<@Nullable DeferredEdit> reports = new ArrayList<>();
    private boolean broken = true;

    DeferralTest() {
        rig.service.rule(EditRule.of(DocumentType.of(parts -> parts.object("text", SharedString.TYPE)), id -> true,
                edit -> {
                    if (broken && edit.after().getText().contains("#")) {
                        throw new IllegalStateException("no directory of tags");
                    }
                }));
    }

    @Test
    void isReportedForEachAttemptUntilItIsAccepted() {
        ada.container.onDeferredEdit(reports::add);
        type(ada.container, "#tag");
        rig.service.advance(60_000);
        assertThat(reports).hasSizeGreaterThan(2);
        assertThat(latest().attempts()).isEqualTo(reports.size());
        assertThat(latest().reason()).isEqualTo("The edit could not be checked");
        assertThat(latest().edits()).hasSize(1);
        List<@Nullable DeferredEdit> late = new ArrayList<>();
        ada.container.onDeferredEdit(late::add);
        assertThat(late).containsExactly(latest());
        broken = false;
        rig.service.advance(60_000);
        assertThat(reports.getLast()).isNull();
        assertThat(text(bob.container).getText()).isEqualTo("#tag");
    }

    @Test
    void isTakenBackLikeARejectedOneWithoutWaitingForTheNextAttempt() {
        ada.container.onDeferredEdit(reports::add);
        type(ada.container, "one ", "#tag ", "two");
        latest().discard();
        rig.service.settle();
        assertThat(text(ada.container).getText()).isEqualTo("one two").isEqualTo(text(bob.container).getText());
        assertThat(ada.rejected).extracting(RejectedEdit::reason).containsExactly("The edit could not be checked");
        assertThat(ada.rejected.getFirst().code()).isEqualTo("discarded");
        assertThat(reports.getLast()).isNull();
        assertThat(ada.container.dirty()).isFalse();
    }

    @Test
    void aListenerCanDiscardEachOfSeveral() {
        ada.container.onDeferredEdit(edit -> Optional.ofNullable(edit).ifPresent(DeferredEdit::discard));
        type(ada.container, "#a", "b", "#c", "d");
        assertThat(text(ada.container).getText()).isEqualTo("bd").isEqualTo(text(bob.container).getText());
        assertThat(ada.rejected).hasSize(2);
    }

    @Test
    void staysIfItIsAcceptedBeforeItCanBeDiscarded() {
        ada.container.onDeferredEdit(reports::add);
        type(ada.container, "#tag");
        DeferredEdit first = latest();
        broken = false;
        // The next attempt is on its way when the user gives up.
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged changed
                    && changed.state() == ConnectionState.CONNECTED) {
                first.discard();
            }
        });
        rig.service.advance(60_000);
        broken = true;
        type(ada.container, " waits");
        rig.service.advance(60_000);
        assertThat(text(bob.container).getText()).isEqualTo("#tag");
        assertThat(text(ada.container).getText()).isEqualTo("#tag waits");
        assertThat(ada.rejected).isEmpty();
    }

    @Test
    void isDiscardedOnlyWhenAClientThatWasOfflineHasConnected() {
        ada.container.onDeferredEdit(reports::add);
        type(ada.container, "#tag");
        ada.container.disconnect();
        latest().discard();
        rig.service.advance(60_000);
        assertThat(ada.container.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        ada.container.connect();
        rig.service.settle();
        assertThat(text(ada.container).getText()).isEmpty();
    }

    @Test
    void isDiscardedFromTheStoreOfAnEarlierSession() {
        type(program.container(), "one ", "#tag ", "two");
        program.store();
        program.kill();
        Program next = device.open(true);
        rig.service.advance(10_000);
        next.container().onDeferredEdit(reports::add);
        latest().discard();
        rig.service.advance(10_000);
        assertThat(next.rejected).hasSize(1);
        assertThat(text(bob.container).getText()).isEqualTo("one two");
        next.kill();
        Container offline = device.open(false).container();
        assertThat(text(offline).getText()).isEqualTo("one two");
        assertThat(offline.dirty()).isFalse();
    }

    @Test
    void isFoundAmongSoManyEditsThatTheyAreJoined() {
        ada.container.onDeferredEdit(edit -> Optional.ofNullable(edit).ifPresent(DeferredEdit::discard));
        ada.container.disconnect();
        for (int i = 0; i < 1100; i++) {
            type(ada.container, i == 7 ? "#" : "k");
        }
        ada.container.connect();
        rig.service.advance(120_000);
        assertThat(text(bob.container).getText()).isEqualTo("k".repeat(1099));
    }

    @Test
    void theReportEndsWithTheContainer() {
        ada.container.onDeferredEdit(reports::add);
        type(ada.container, "#tag");
        ada.container.dispose();
        assertThat(reports).hasSize(2).last().isNull();
    }

    private DeferredEdit latest() {
        return Objects.requireNonNull(reports.getLast());
    }

    private void type(Container container, String... edits) {
        for (String edit : edits) {
            text(container).insertText(text(container).getText().length(), edit);
            container.flush();
        }
        rig.service.settle();
    }

    private static SharedString text(Container container) {
        return container.object("text", SharedString.TYPE);
    }
}
