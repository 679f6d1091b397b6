package dev.thalweg.service.internal.cluster;

import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * TLS 1.3 for connections between nodes, both those of Pekko and those of {@link NodeSockets}. Each side proves that it
 * has the key of the cluster. Thread-safe.
 */
final class Encryption implements SSLEngineProvider {
    private Credentials credentials;
    private volatile SSLContext context;

    /** @throws GeneralSecurityException if the credentials are damaged */
    Encryption(Credentials credentials) throws GeneralSecurityException {
        this.credentials = credentials;
        context = credentials.context();
    }

    /**
     * Sets the credentials of new connections.
     *
     * @throws GeneralSecurityException if they are damaged
     */
    synchronized void use(Credentials other) throws GeneralSecurityException {
        if (!other.equals(credentials)) {
            context = other.context();
            credentials = other;
        }
    }

    synchronized Credentials credentials() {
        return credentials;
    }

    /** Returns an engine for the side that has opened a connection, or for the other one. */
    SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.setUseClientMode(client);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        return engine(false);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engine(true);
    }

    /** Accepts every session, because the handshake has checked the certificate. */
    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    /** Accepts every session, because the handshake has checked the certificate. */
    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.empty();
    }
}
