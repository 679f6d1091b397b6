package dev.thalweg.storage.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the quorum state of a document message by message. A proposal is accepted when the minimum sequence number
 * reaches it, because every writer has then processed it. An ordinary operation costs one comparison.
 */
public final class ProtocolTracker {
    private final Map<String, ProtocolState.Member> members = new LinkedHashMap<>();
    private final List<ProtocolState.Proposal> proposals;
    private final Map<String, ProtocolState.Value> values = new LinkedHashMap<>();
    private int sequenceNumber;
    private int minimumSequenceNumber;

    /** Creates a tracker with an initial state. */
    public ProtocolTracker(ProtocolState state) {
        sequenceNumber = state.sequenceNumber();
        minimumSequenceNumber = state.minimumSequenceNumber();
        proposals = new ArrayList<>(state.proposals());
        for (ProtocolState.Member member : state.members()) {
            members.put(member.clientId(), member);
        }
        for (ProtocolState.Value value : state.values()) {
            values.put(value.key(), value);
        }
    }

    /** Returns the last processed sequence number. */
    public int sequenceNumber() {
        return sequenceNumber;
    }

    /** Returns the minimum sequence number of the last message. */
    public int minimumSequenceNumber() {
        return minimumSequenceNumber;
    }

    /** Returns a member, or null. */
    public ProtocolState.@Nullable Member member(String clientId) {
        return members.get(clientId);
    }

    /** Returns the members in the order of joining. */
    public List<ProtocolState.Member> members() {
        return List.copyOf(members.values());
    }

    /** Returns the number of pending proposals. */
    public int undecided() {
        return proposals.size();
    }

    /** Processes the next message. A proposal that cannot be decoded is ignored, as on every other replica. */
    public void apply(SequencedMessage message) throws ProtocolException {
        if (message.type() == MessageType.JOIN && message.body() instanceof MessageBody.Join join) {
            members.put(join.clientId(),
                    new ProtocolState.Member(join.clientId(), join.client(), message.sequenceNumber()));
        } else if (message.type() == MessageType.LEAVE && message.body() instanceof MessageBody.Leave leave) {
            members.remove(leave.clientId());
        } else if (message.type() == MessageType.PROPOSE) {
            MessageBody.Propose proposal = proposal(message);
            if (proposal != null) {
                proposals.add(new ProtocolState.Proposal(message.sequenceNumber(), proposal.key(), proposal.value()));
            }
        }
        advance(message.sequenceNumber(), message.minimumSequenceNumber());
    }

    /** Processes a message that changes only the sequence numbers. */
    public void advance(int sequenceNumber, int minimumSequenceNumber) {
        this.sequenceNumber = sequenceNumber;
        this.minimumSequenceNumber = minimumSequenceNumber;
        while (!proposals.isEmpty() && proposals.get(0).sequenceNumber() <= minimumSequenceNumber) {
            ProtocolState.Proposal agreed = proposals.remove(0);
            values.put(agreed.key(), ProtocolState.Value.of(agreed.key(), agreed.value(), agreed.sequenceNumber(),
                    sequenceNumber));
        }
    }

    /** Returns the current state. */
    public ProtocolState state() {
        return new ProtocolState(sequenceNumber, minimumSequenceNumber, members(), proposals,
                List.copyOf(values.values()));
    }

    /** Returns the accepted value of a key, or null. */
    public ProtocolState.@Nullable Value value(String key) {
        return values.get(key);
    }

    private static MessageBody.@Nullable Propose proposal(SequencedMessage message) {
        try {
            return message.body() instanceof MessageBody.Propose proposal ? proposal : null;
        } catch (ProtocolException unreadable) {
            return null;
        }
    }
}
