package dev.thalweg.server.internal.http.connection;

import dev.thalweg.server.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** Reads the certificate of a service and notices when it was renewed. Blocks. */
public final class Certificates {
    private static final String[] KEY_TYPES = {"RSA", "EC", "EdDSA", "RSASSA-PSS"};

    private final Vertx vertx;
    private final TlsFiles files;
    private Buffer known = Buffer.buffer();
    private volatile double expires = Double.NaN;

    public Certificates(Vertx vertx, TlsFiles files) {
        this.vertx = vertx;
        this.files = files;
    }

    /**
     * Returns the certificate and its key, or null if they have not changed since the last call.
     *
     * @throws IOException if they cannot be used. While they are being replaced, they may not belong together
     */
    public synchronized @Nullable PemKeyCertOptions changed() throws IOException {
        Buffer certificate = read(files.certificate());
        Buffer key = read(files.key());
        Buffer both = certificate.copy().appendBuffer(key);
        if (both.equals(known)) {
            return null;
        }
        known = both;
        PemKeyCertOptions pem = new PemKeyCertOptions().addCertValue(certificate).addKeyValue(key);
        String problem;
        try {
            problem = match(pem) ? null : "they do not belong together";
        } catch (Exception e) {
            problem = e.getMessage();
        }
        if (problem != null) {
            throw new IOException("the certificate " + files.certificate() + " and the key " + files.key()
                    + " cannot be used: " + problem);
        }
        return pem;
    }

    /** Returns when the certificate in use expires, in seconds since 1970. */
    public double expires() {
        return expires;
    }

    private static Buffer read(Path file) throws IOException {
        try {
            return Buffer.buffer(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e, e);
        }
    }

    /* Java does not check this itself; every handshake would fail. */
    private boolean match(PemKeyCertOptions pem) throws Exception {
        for (KeyManager manager : pem.getKeyManagerFactory(vertx).getKeyManagers()) {
            if (manager instanceof X509KeyManager keys) {
                for (String type : KEY_TYPES) {
                    String[] aliases = keys.getServerAliases(type, null);
                    if (aliases != null && aliases.length > 0) {
                        X509Certificate certificate = keys.getCertificateChain(aliases[0])[0];
                        boolean match = match(keys.getPrivateKey(aliases[0]), certificate.getPublicKey());
                        expires = match ? certificate.getNotAfter().toInstant().getEpochSecond() : expires;
                        return match;
                    }
                }
            }
        }
        return false;
    }

    private static boolean match(PrivateKey secret, PublicKey shared) throws GeneralSecurityException {
        if (!secret.getAlgorithm().equals(shared.getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(switch (secret.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> secret.getAlgorithm();
        });
        signature.initSign(secret);
        byte[] signed = signature.sign();
        signature.initVerify(shared);
        return signature.verify(signed);
    }
}
