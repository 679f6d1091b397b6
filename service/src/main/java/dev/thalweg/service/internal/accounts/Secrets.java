package dev.thalweg.service.internal.accounts;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** Random tokens and their hashes. */
public final class Secrets {
    /** Begins every session token, so that scanners for leaked secrets find them. */
    static final String SESSION = "ses_";
    /** Begins the id of every user. */
    static final String USER = "usr_";
    /** Begins every invitation. */
    static final String INVITATION = "inv_";
    /** Begins every code that resets a password. */
    static final String RESET = "res_";

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int ID_BYTES = 12;
    private static final int SECRET_BYTES = 32;

    private Secrets() {}

    /** Returns an identifier that cannot be guessed, but is no secret. */
    public static String id() {
        return random(ID_BYTES);
    }

    /** Returns a secret with 256 random bits. */
    static String secret(String prefix) {
        return prefix + random(SECRET_BYTES);
    }

    /** Returns a key of a tenant with 256 random bits, as 64 hexadecimal digits. */
    public static String key() {
        return HexFormat.of().formatHex(bytes(SECRET_BYTES));
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static String random(int length) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(length));
    }

    /**
     * Returns the form in which a secret is stored. One round of SHA-256 is sufficient for secrets that are random;
     * those that people choose need {@link Passwords}.
     */
    public static String hash(String secret) {
        return HexFormat.of().formatHex(digest(secret));
    }

    /** Compares two secrets in a time that does not depend on their contents. */
    static boolean same(String one, String other) {
        return MessageDigest.isEqual(digest(one), digest(other));
    }

    private static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
