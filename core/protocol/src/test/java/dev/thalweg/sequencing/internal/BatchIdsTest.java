package dev.thalweg.sequencing.internal;

import static dev.thalweg.sequencing.internal.Sequencing.writer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import org.junit.jupiter.api.Test;

class BatchIdsTest {
    private Sequencer sequencer = new Sequencer(SequencerLimits.DEFAULT);

    @Test
    void aBatchThatWasSequencedAfterTheReferenceIsRejectedWithAllLaterOnes() {
        join("a");
        join("b");
        assertThat(submit("a", 1, 2, "x_[1]")).isInstanceOf(Ticket.Sequenced.class);
        assertThat(code(submit("b", 1, 2, "x_[1]"))).isEqualTo(409);
        assertThat(code(submit("b", 2, 2, "x_[2]"))).isEqualTo(400);
        assertThat(submit("a", 2, 2, "x_[2]")).isInstanceOf(Ticket.Sequenced.class);
    }

    @Test
    void anIdIsRememberedAfterItsSenderHasLeft() {
        join("a");
        join("b");
        submit("a", 1, 2, "x_[1]");
        submit("a", 2, 3, "x_[2]");
        sequencer.leave("a", 0);
        assertThat(code(submit("b", 1, 2, "x_[1]"))).isEqualTo(409);
    }

    @Test
    void afterARestartNoMessageCanReferToAStateWithoutTheBatch() {
        join("a");
        join("b");
        submit("a", 1, 2, "x_[1]");
        sequencer = Sequencer.restore(sequencer.checkpoint(), SequencerLimits.DEFAULT);
        sequencer.clients().forEach(clientId -> sequencer.leave(clientId, 0));
        join("c");
        assertThat(code(submit("b", 1, 2, "x_[1]"))).isEqualTo(400);
        assertThat(code(submit("c", 1, 2, "x_[1]"))).isEqualTo(400);
    }

    @Test
    void metadataWithoutAnIdIsIgnored() {
        assertThat(BatchIds.of(new RawJson("{\"batchId\":1}"))).isNull();
        assertThat(BatchIds.of(new RawJson("\"batchId\""))).isNull();
    }

    private void join(String clientId) {
        sequencer.join(clientId, writer(Scopes.ALL), 0);
    }

    private Ticket submit(String clientId, int csn, int reference, String batchId) {
        return sequencer.ticket(clientId, new DocumentMessage(csn, reference, MessageType.OP, new RawJson("1"),
                new RawJson("{\"batchId\":\"" + batchId + "\"}"), null), 0);
    }

    private static int code(Ticket ticket) {
        return ((Ticket.Refused) ticket).nack().code();
    }
}
