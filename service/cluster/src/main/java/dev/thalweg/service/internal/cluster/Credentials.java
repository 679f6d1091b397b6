package dev.thalweg.service.internal.cluster;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/**
 * The key and the self-signed certificate that all nodes of a cluster share.
 *
 * @param encoded Base64 of the certificate in DER, followed by the private key in PKCS #8
 */
/* The JDK has no API that creates certificates, and a library for one with fixed contents would add 10 MB. */
record Credentials(String encoded) {
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    /* 1.2.840.10045.4.3.2 */
    private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";
    /* Of a store that exists only in memory. */
    private static final String PASSWORD = "unused";

    /** Returns new credentials. They do not expire, because a cluster can run for any time. */
    static Credentials generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            byte[] both = concat(certificate(keys), keys.getPrivate().getEncoded());
            return new Credentials(Base64.getEncoder().encodeToString(both));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot create keys for the curve P-256", e);
        }
    }

    /* A certificate of version 1, see RFC 5280, section 4.1. */
    private static byte[] certificate(KeyPair keys) throws GeneralSecurityException {
        byte[] algorithm = der(SEQUENCE, der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(ECDSA_WITH_SHA256)));
        byte[] name = new X500Principal("CN=Thalweg cluster").getEncoded();
        byte[] validity = der(SEQUENCE, der(UTC_TIME, "700101000000Z".getBytes(StandardCharsets.US_ASCII)),
                der(GENERALIZED_TIME, "99991231235959Z".getBytes(StandardCharsets.US_ASCII)));
        byte[] contents = der(SEQUENCE, der(INTEGER, new byte[] {1}), algorithm, name, validity, name,
                keys.getPublic().getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(contents);
        return der(SEQUENCE, contents, algorithm, der(BIT_STRING, new byte[] {0}, signature.sign()));
    }

    private static byte[] der(int tag, byte[]... parts) {
        byte[] value = concat(parts);
        int length = value.length;
        byte[] header = length < 0x80 ? new byte[] {(byte) tag, (byte) length}
                : length < 0x100 ? new byte[] {(byte) tag, (byte) 0x81, (byte) length}
                        : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
        return concat(header, value);
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /**
     * Returns a context that presents the certificate, and trusts no other one.
     *
     * @throws GeneralSecurityException if the credentials are damaged
     */
    SSLContext context() throws GeneralSecurityException {
        KeyStore store = store();
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys(store), trusted.getTrustManagers(), null);
        return context;
    }

    /** Returns what presents the certificate. */
    static KeyManager[] keys(KeyStore store) throws GeneralSecurityException {
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(store, PASSWORD.toCharArray());
        return own.getKeyManagers();
    }

    /** Returns the key and the certificate. */
    KeyStore store() throws GeneralSecurityException {
        try {
            ByteArrayInputStream in = new ByteArrayInputStream(Base64.getDecoder().decode(encoded));
            Certificate certificate = CertificateFactory.getInstance("X.509").generateCertificate(in);
            PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(in.readAllBytes()));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("cluster", key, PASSWORD.toCharArray(), new Certificate[] {certificate});
            return store;
        } catch (IOException | IllegalArgumentException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** Returns the SHA-256 hash of the text. */
    byte[] digest() {
        try {
            return MessageDigest.getInstance("SHA-256").digest(encoded.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Does not show the key. */
    @Override
    public String toString() {
        return "Credentials";
    }
}
