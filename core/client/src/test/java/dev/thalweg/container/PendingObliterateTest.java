package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.WriteOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bob goes on editing while his obliterate is on its way, and Ada inserts into its range. */
class PendingObliterateTest {
    private final Rig rig = new Rig(ContainerSchema.builder().object("text", SharedString.TYPE).build(),
            SharedString.TYPE);

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void hisNextEditRemovesWhatHeMeant(boolean serviceDefers, boolean adaRemovesHerText) {
        Peer ada = (serviceDefers ? rig.checked() : rig).create();
        Peer bob = rig.join();
        text(ada).insertText(0, "old keep drop");
        rig.service.settle();
        bob.link.pauseUp(true);
        text(bob).enable(WriteOption.OBLITERATE);
        text(bob).obliterateRange(0, 4);
        text(ada).insertText(2, "hers!");
        rig.service.advance(10);
        text(bob).removeText(4, 9);
        if (adaRemovesHerText) {
            text(ada).removeText(2, 7);
        }
        rig.service.advance(10);
        bob.link.resume();
        rig.service.advance(60_000);

        assertThat(text(ada).getText()).isEqualTo("keep").isEqualTo(text(bob).getText());
        assertThat(bob.events(ContainerEvent.Nacked.class)).hasSize(serviceDefers && adaRemovesHerText ? 1 : 0);
        assertThat(bob.rejected).isEmpty();
    }

    @Test
    void withoutANextEditHeStaysConnected() {
        Peer ada = rig.create();
        Peer bob = rig.join();
        String clientId = bob.container.clientId();
        text(ada).insertText(0, "old keep");
        rig.service.settle();
        bob.link.pauseUp(true);
        text(bob).enable(WriteOption.OBLITERATE);
        text(bob).obliterateRange(0, 4);
        text(ada).insertText(2, "hers!");
        rig.service.advance(10);
        bob.link.resume();
        rig.service.settle();
        text(bob).insertText(4, " it");
        rig.service.settle();

        assertThat(text(ada).getText()).isEqualTo("keep it");
        assertThat(bob.container.clientId()).isEqualTo(clientId);
    }

    private static SharedString text(Peer peer) {
        return peer.container.object("text", SharedString.TYPE);
    }
}
