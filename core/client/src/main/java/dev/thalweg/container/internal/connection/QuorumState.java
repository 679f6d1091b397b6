package dev.thalweg.container.internal.connection;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Quorum;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.storage.ProtocolState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The quorum of a container, which its sequenced messages update. */
public final class QuorumState implements Quorum {
    private final Events events;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, JsonValue> values = new LinkedHashMap<>();
    private final List<ProtocolState.Proposal> proposals = new ArrayList<>();

    public QuorumState(Events events) {
        this.events = events;
    }

    @Override
    public Map<String, Member> members() {
        return Collections.unmodifiableMap(members);
    }

    @Override
    public @Nullable Member member(String clientId) {
        return members.get(clientId);
    }

    @Override
    public List<String> clientIds() {
        return List.copyOf(members.keySet());
    }

    @Override
    public int joinedAt(String clientId) {
        Member member = members.get(clientId);
        return member == null ? -1 : member.sequenceNumber();
    }

    @Override
    public @Nullable JsonValue value(String key) {
        return values.get(key);
    }

    /** Loads the quorum from a summary. */
    public void load(ProtocolState state) throws ProtocolException {
        for (ProtocolState.Member member : state.members()) {
            members.put(member.clientId(), new Member(member.client(), member.sequenceNumber()));
        }
        for (ProtocolState.Value value : state.values()) {
            values.put(value.key(), value.value());
        }
        proposals.addAll(state.proposals());
    }

    /** Returns the quorum for a summary on the device. The sequence numbers of accepted values are not kept. */
    public ProtocolState state(int sequenceNumber, int minimumSequenceNumber) {
        List<ProtocolState.Member> all = new ArrayList<>();
        members.forEach(
                (id, member) -> all.add(new ProtocolState.Member(id, member.client(), member.sequenceNumber())));
        List<ProtocolState.Value> accepted = new ArrayList<>();
        values.forEach((key, value) -> accepted.add(ProtocolState.Value.of(key, value, 0, 0)));
        return new ProtocolState(sequenceNumber, minimumSequenceNumber, all, proposals, accepted);
    }

    public void join(String clientId, Client client, int sequenceNumber) {
        members.put(clientId, new Member(client, sequenceNumber));
        events.tell(new ContainerEvent.QuorumChanged(clientId, client, sequenceNumber, true));
    }

    public void leave(String clientId, int sequenceNumber) {
        Member member = members.remove(clientId);
        if (member != null) {
            events.tell(new ContainerEvent.QuorumChanged(clientId, member.client(), sequenceNumber, false));
        }
    }

    public void propose(String key, JsonValue value, int sequenceNumber) {
        proposals.add(new ProtocolState.Proposal(sequenceNumber, key, value));
    }

    /** Accepts the proposals that all members have processed. */
    public void minimum(int minimumSequenceNumber) {
        while (!proposals.isEmpty() && proposals.get(0).sequenceNumber() <= minimumSequenceNumber) {
            ProtocolState.Proposal accepted = proposals.remove(0);
            values.put(accepted.key(), accepted.value());
            events.tell(new ContainerEvent.ProposalAccepted(accepted.key(), accepted.value(),
                    accepted.sequenceNumber()));
        }
    }
}
