package dev.thalweg.server.internal.session;

import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.List;

/** A connection to a document of this process. */
public final class Seat implements DocumentConnection {
    private final DocumentSession session;
    private final Member member;

    Seat(DocumentSession session, Member member) {
        this.session = session;
        this.member = member;
    }

    @Override
    public String clientId() {
        return member.clientId();
    }

    @Override
    public String documentId() {
        return session.documentId();
    }

    @Override
    public boolean writes() {
        return member.client().mode() == dev.thalweg.protocol.ConnectionMode.WRITE;
    }

    @Override
    public boolean mayWrite() {
        return WriteScopes.allowAny(member.client().scopes());
    }

    @Override
    public void submit(List<DocumentMessage> messages) {
        session.loop().run(() -> session.submit(member, messages));
    }

    @Override
    public void signal(Signal signal, Recipients recipients) {
        session.loop().run(() -> session.signal(member, signal, recipients));
    }

    @Override
    public void leave() {
        session.loop().run(() -> session.leave(member));
    }
}
