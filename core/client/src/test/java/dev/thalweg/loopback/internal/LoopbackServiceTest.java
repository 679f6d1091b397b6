package dev.thalweg.loopback.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.sequencing.internal.SequencerLimits;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LoopbackServiceTest {
    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackService service = new LoopbackService(timers, new LoopbackIds(1));

    @Test
    void nothingArrivesBeforeDelivery() {
        RecordedOutcome<String> created = new RecordedOutcome<>();
        service.create("doc", content("0"), created);
        assertThat(created.times()).isZero();
        assertThat(service.step()).isTrue();
        assertThat(created.times()).isZero();
        assertThat(service.step()).isTrue();
        assertThat(created.get()).isEqualTo("doc");
        assertThat(service.step()).isFalse();

        RecordingClient client = new RecordingClient(service.open("doc"));
        client.connect();
        assertThat(service.queued()).isEqualTo(1);
        service.step();
        assertThat(client.received).isEmpty();
        assertThat(service.queued()).isEqualTo(3);
        service.step();
        assertThat(client.received).containsExactly("connected");
        service.settle();
        assertThat(client.received).containsExactly("connected", "signal", "join 1");
    }

    @Test
    void serviceChoosesIdIfNoneIsRequested() {
        RecordedOutcome<String> created = new RecordedOutcome<>();
        service.create("", content("0"), created);
        service.settle();
        assertThat(created.get()).hasSize(36);
        RecordedOutcome<String> again = new RecordedOutcome<>();
        service.create(created.get(), content("0"), again);
        service.settle();
        assertThat(again.failure()).isNotNull();
        assertThat(again.failure().code()).isEqualTo(409);
    }

    @Test
    void missingDocumentIsNotFound() {
        RecordingClient client = new RecordingClient(service.open("none"));
        client.connect();
        RecordedOutcome<List<SequencedMessage>> deltas = new RecordedOutcome<>();
        client.service.deltas(0, 10, deltas);
        service.settle();
        assertThat(client.failures).extracting(Failure::code).containsExactly(404);
        assertThat(deltas.failure()).isNotNull();
        assertThat(deltas.failure().code()).isEqualTo(404);
        assertThatThrownBy(() -> service.log("none")).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("none");
        assertThatThrownBy(() -> service.pause("nobody")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void allClientsReceiveOperationsInTheSameOrder() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        a.op("1");
        b.op("2");
        a.op("3");
        service.settle();
        assertThat(a.operations.subList(1, 5)).isEqualTo(b.operations);
        assertThat(b.operations).extracting(SequencedMessage::sequenceNumber).containsExactly(2, 3, 4, 5);
        assertThat(service.log("doc")).isEqualTo(a.operations);
        Connected connected = b.connected;
        assertThat(connected).isNotNull();
        assertThat(connected.initialClients()).extracting(Connected.Member::clientId).containsExactly(a.clientId());
        assertThat(connected.maxMessageSize()).isEqualTo(SequencerLimits.DEFAULT.maxMessageSize());
    }

    @Test
    void pausedClientNeitherSendsNorReceives() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        service.pause(a.clientId());
        a.op("1");
        b.op("2");
        service.settle();
        assertThat(b.last()).isEqualTo(3);
        assertThat(a.last()).isEqualTo(2);
        assertThat(service.queued()).isEqualTo(2);
        service.resume(a.clientId());
        service.settle();
        assertThat(a.last()).isEqualTo(4);
        assertThat(b.operations.get(b.operations.size() - 1).clientId()).isEqualTo(a.clientId());
    }

    @Test
    void eachDirectionCanBePausedSeparately() {
        RecordingClient a = connected();
        LoopbackLink link = service.link(a.clientId());
        link.pauseDown(true);
        a.op("1");
        service.settle();
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        assertThat(a.last()).isEqualTo(1);
        link.pauseDown(false);
        link.pauseUp(true);
        a.op("2");
        service.settle();
        assertThat(a.last()).isEqualTo(2);
        link.pauseUp(false);
        service.settle();
        assertThat(a.last()).isEqualTo(3);
    }

    @Test
    void cutDropsDeliveriesAndEndsConnections() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        String old = a.clientId();
        a.op("lost");
        RecordedOutcome<List<SequencedMessage>> deltas = new RecordedOutcome<>();
        a.service.deltas(0, 10, deltas);
        service.cut(old);
        a.op("ignored");
        service.settle();
        assertThat(a.failures).hasSize(1);
        assertThat(a.failures.get(0).retryable()).isTrue();
        assertThat(deltas.times()).isEqualTo(1);
        assertThat(deltas.failure()).isNotNull();
        assertThat(b.received).endsWith("signal", "leave 3");
        assertThat(b.signals.get(b.signals.size() - 1)).isEqualTo(Signal.leave(old));
        a.connect();
        service.settle();
        assertThat(a.failures).hasSize(2);
        service.restore(old);
        a.connect();
        service.settle();
        assertThat(a.failures).hasSize(2);
        assertThat(a.clientId()).isNotEqualTo(old);
        assertThat(service.link(a.clientId())).isSameAs(service.link(old));
        assertThat(a.last()).isEqualTo(4);
        assertThat(service.checkpoint("doc").writers()).hasSize(2);
    }

    @Test
    void acknowledgementOfSequencedOperationCanBeLost() {
        RecordingClient a = connected();
        a.op("x");
        service.step();
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        service.cut(a.clientId());
        service.settle();
        assertThat(a.last()).isEqualTo(1);
        assertThat(service.log("doc")).extracting(SequencedMessage::type).containsExactly(MessageType.JOIN,
                MessageType.OP, MessageType.LEAVE);
    }

    @Test
    void closeDeliversSentMessagesAndNotifiesListener() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        a.op("last words");
        a.close();
        a.close();
        a.op("ignored");
        service.settle();
        assertThat(a.received).endsWith("disconnected 0");
        assertThat(a.failures).hasSize(1);
        assertThat(b.received).endsWith("op 3", "signal", "leave 4");
        service.settle();
        assertThat(service.checkpoint("doc").writers()).hasSize(1);
    }

    @Test
    void closeBeforeAcceptanceLeavesNoConnection() {
        connected();
        RecordingClient b = new RecordingClient(service.open("doc"));
        b.connect();
        b.close();
        service.settle();
        assertThat(b.received).containsExactly("disconnected 0");
        RecordingClient c = new RecordingClient(service.open("doc"));
        c.connect();
        service.step();
        c.close();
        service.links().get(service.links().size() - 1).cut();
        service.settle();
        assertThat(c.failures).hasSize(1);
        assertThat(service.checkpoint("doc").writers()).hasSize(1);
    }

    @Test
    void messagesBeforeAcceptanceAreIgnored() {
        connected();
        RecordingClient b = new RecordingClient(service.open("doc"));
        b.connect();
        b.op("early");
        b.signal("early", null);
        service.settle();
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        assertThat(b.signals).hasSize(1);
    }

    @Test
    void lastOperationsCanBeDuplicated() {
        RecordingClient a = connected();
        a.op("x");
        service.settle();
        assertThat(service.duplicate(a.clientId())).isTrue();
        service.settle();
        assertThat(a.received).endsWith("op 2", "op 2");
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        a.close();
        assertThat(service.duplicate(a.clientId())).isFalse();
    }

    @Test
    void nextMessageCanBeNacked() {
        RecordingClient a = connected();
        LoopbackLink link = service.link(a.clientId());
        link.refuseNext(Nack.throttled("slow down", 3, null));
        a.op("1");
        a.op("2");
        service.settle();
        assertThat(a.nacks).hasSize(2);
        assertThat(a.nacks.get(0).type()).isEqualTo(Nack.Type.THROTTLING);
        assertThat(a.nacks.get(0).retryAfterSeconds()).isEqualTo(3);
        assertThat(a.nacks.get(0).operation()).isNotNull();
        assertThat(a.nacks.get(1).message()).startsWith("Gap detected");
        a.close();
        link.failNextConnect(Failure.permanent(401, "token"));
        a.connect();
        a.connect();
        service.settle();
        assertThat(a.failures).extracting(Failure::code).containsExactly(0, 401);
        assertThat(a.received).endsWith("connected", "signal", "join 3");
    }

    @Test
    void readersAreInAudienceButNotSequenced() {
        RecordingClient a = connected();
        RecordingClient b = new RecordingClient(service.open("doc"));
        b.connect(ConnectionMode.READ);
        service.settle();
        assertThat(b.received).containsExactly("connected", "signal");
        Connected connected = b.connected;
        assertThat(connected).isNotNull();
        assertThat(connected.mode()).isEqualTo(ConnectionMode.READ);
        assertThat(connected.initialMessages()).isEqualTo(service.log("doc"));
        assertThat(a.received).endsWith("signal");
        b.op("ignored");
        a.op("x");
        service.settle();
        assertThat(b.received).endsWith("op 2");
        b.close();
        service.settle();
        assertThat(service.sequenceNumber("doc")).isEqualTo(2);
        assertThat(a.signals).hasSize(3);
    }

    @Test
    void clientWithoutWriteScopeIsReader() {
        LoopbackService readOnly = new LoopbackService(timers, new LoopbackIds(1),
                new LoopbackOptions(SequencerLimits.DEFAULT, List.of(Scopes.READ), 250));
        readOnly.create("doc", content("0"), new RecordedOutcome<>());
        RecordingClient a = new RecordingClient(readOnly.open("doc"));
        readOnly.settle();
        a.connect();
        readOnly.settle();
        Connected connected = a.connected;
        assertThat(connected).isNotNull();
        assertThat(connected.mode()).isEqualTo(ConnectionMode.READ);
        assertThat(connected.claims().scopes()).containsExactly(Scopes.READ);
    }

    @Test
    void signalsGoToAllClientsOrTarget() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        a.signals.clear();
        b.signals.clear();
        a.signal("all", null);
        a.signal("b", b.clientId());
        a.signal("nobody", "nobody");
        service.settle();
        assertThat(a.signals).containsExactly(new Signal(a.clientId(), "all", null));
        assertThat(b.signals).containsExactly(new Signal(a.clientId(), "all", null),
                new Signal(a.clientId(), "b", b.clientId()));
    }

    @Test
    void newMinimumIsBroadcastAfterDelay() {
        RecordingClient a = connected();
        a.submit(MessageType.NOOP, null);
        service.settle();
        assertThat(service.sequenceNumber("doc")).isEqualTo(1);
        assertThat(service.minimumSequenceNumber("doc")).isEqualTo(1);
        service.advance(249);
        assertThat(a.received).doesNotContain("noop 2");
        service.advance(1);
        assertThat(a.received).endsWith("noop 2");
        assertThat(a.operations.get(1).minimumSequenceNumber()).isEqualTo(1);
        // An operation before the delay has passed makes the noop unnecessary.
        a.submit(MessageType.NOOP, null);
        a.op("x");
        service.advance(1000);
        assertThat(service.sequenceNumber("doc")).isEqualTo(3);
    }

    @Test
    void deltasAreWithinExclusiveBounds() {
        RecordingClient a = connected();
        for (int i = 0; i < 5; i++) {
            a.op("x");
        }
        service.settle();
        assertThat(deltas(a, 0, 100)).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(deltas(a, 2, 5)).containsExactly(3, 4);
        assertThat(deltas(a, -1, 2)).containsExactly(1);
        assertThat(deltas(a, 6, 100)).isEmpty();
        assertThat(deltas(a, 5, 5)).isEmpty();
        assertThat(deltas(a, 100, Integer.MAX_VALUE)).isEmpty();
        for (int i = 0; i < 2500; i++) {
            a.op("x");
        }
        service.settle();
        assertThat(deltas(a, 3, Integer.MAX_VALUE)).hasSize(2000).startsWith(4).endsWith(2003);
    }

    @Test
    void summariesAreUploadedProposedAndRead() throws Exception {
        RecordingClient a = connected();
        StoredSummary first = summary(a);
        assertThat(first.tree().text("content")).isEqualTo("0");
        assertThat(first.tree().tree(".protocol")).isNotNull();
        RecordingClient s = new RecordingClient(service.open("doc"), "summarizer");
        s.connect();
        service.settle();
        RecordedOutcome<String> uploaded = new RecordedOutcome<>();
        SummaryNode.Tree next = new SummaryBuilder().text("content", "1")
                .put("old", new SummaryNode.Handle("/content", true)).build();
        s.service.uploadSummary(next, first.handle(), uploaded);
        service.settle();
        MessageBody.Summarize body = new MessageBody.Summarize(uploaded.get(), first.handle(), "m",
                List.of(first.handle()));
        s.submit(MessageType.SUMMARIZE, MessageBody.nested(MessageBody.summarizeContents(body)).text());
        service.settle();
        assertThat(a.received).endsWith("summarize 3", "summaryAck 4");
        StoredSummary second = summary(a);
        assertThat(a.operations.get(3).body()).isEqualTo(new MessageBody.SummaryAck(second.handle(), 3));
        assertThat(second.tree().text("old")).isEqualTo("0");
        s.submit(MessageType.SUMMARIZE, MessageBody.nested(MessageBody.summarizeContents(body)).text());
        service.settle();
        assertThat(a.received).endsWith("summarize 5", "summaryNack 6");
        RecordedOutcome<String> refused = new RecordedOutcome<>();
        a.service.uploadSummary(next, null, refused);
        service.settle();
        assertThat(refused.failure()).isNotNull();
        assertThat(refused.failure().code()).isEqualTo(400);
    }

    @Test
    void onlySummarizersCanSummarize() {
        RecordingClient a = connected();
        a.submit(MessageType.SUMMARIZE, "{}");
        service.settle();
        assertThat(a.nacks).extracting(Nack::code).containsExactly(403);
    }

    @Test
    void restartedServiceContinuesFromRecord() {
        RecordingClient a = connected();
        RecordingClient b = connected();
        a.op("1");
        b.op("2");
        service.settle();
        b.op("under way");
        b.close();
        List<SequencedMessage> before = service.log("doc");
        service.restart();
        service.settle();
        assertThat(a.failures).hasSize(1);
        assertThat(b.failures).hasSize(1);
        List<SequencedMessage> after = service.log("doc");
        assertThat(after.subList(0, before.size())).isEqualTo(before);
        assertThat(after.subList(4, 6)).extracting(SequencedMessage::type).containsOnly(MessageType.LEAVE);
        a.connect();
        service.settle();
        assertThat(a.last()).isEqualTo(7);
        assertThat(service.log("doc").get(6).minimumSequenceNumber()).isEqualTo(6);
        assertThat(service.checkpoint("doc").writers()).hasSize(1);
    }

    @Test
    void equalSeedsProduceEqualRuns() {
        assertThat(scrambled(3)).isEqualTo(scrambled(3));
        assertThat(scrambled(3)).isNotEqualTo(scrambled(4));
    }

    @Test
    void settleDetectsEndlessExchange() {
        RecordingClient a = connected();
        service.maxSteps = 1000;
        timers.schedule(0, new Runnable() {
            @Override
            public void run() {
                a.signal("again", null);
                timers.schedule(0, this);
            }
        });
        assertThatThrownBy(service::settle).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("not settled");
        assertThat(a.signals).hasSizeGreaterThan(100);
    }

    /** Returns what two clients receive when deliveries are random. */
    private static List<String> scrambled(int seed) {
        LoopbackIds ids = new LoopbackIds(seed);
        LoopbackService service = new LoopbackService(new LoopbackTimers(), ids);
        service.create("doc", content("0"), new RecordedOutcome<>());
        service.settle();
        RecordingClient a = new RecordingClient(service.open("doc"));
        RecordingClient b = new RecordingClient(service.open("doc"));
        a.connect();
        b.connect();
        service.settle();
        for (int i = 0; i < 40; i++) {
            a.op("a" + i);
            b.op("b" + i);
            service.stepAny();
            service.stepAny();
        }
        service.settle();
        List<String> received = new ArrayList<>();
        for (SequencedMessage message : service.log("doc")) {
            received.add(message.clientId() + " " + message.contents());
        }
        assertThat(received).hasSize(82);
        return received;
    }

    private RecordingClient connected() {
        if (service.links().isEmpty()) {
            service.create("doc", content("0"), new RecordedOutcome<>());
            service.settle();
        }
        RecordingClient client = new RecordingClient(service.open("doc"));
        client.connect();
        service.settle();
        return client;
    }

    private List<Integer> deltas(RecordingClient client, int from, int to) {
        RecordedOutcome<List<SequencedMessage>> answer = new RecordedOutcome<>();
        client.service.deltas(from, to, answer);
        service.settle();
        return answer.get().stream().map(SequencedMessage::sequenceNumber).toList();
    }

    private StoredSummary summary(RecordingClient client) {
        RecordedOutcome<@Nullable StoredSummary> answer = new RecordedOutcome<>();
        client.service.latestSummary(answer);
        service.settle();
        StoredSummary summary = answer.value();
        assertThat(summary).isNotNull();
        return summary;
    }

    private static SummaryNode.Tree content(String text) {
        return new SummaryBuilder().text("content", text).build();
    }
}
