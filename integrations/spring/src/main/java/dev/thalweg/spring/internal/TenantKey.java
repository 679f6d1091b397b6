package dev.thalweg.spring.internal;

import dev.thalweg.jvm.TokenIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The configured key, or a random one for an embedded service. A random key is kept in the service's folder, because a
 * restart often ends the users' sessions: with their old tokens, pages can still send the edits that they made meanwhile.
 */
final class TenantKey {
    private static final String FILE = "tenant.key";
    private static final SecureRandom RANDOM = new SecureRandom();

    final String value;
    final TokenIssuer issuer;
    private final boolean generated;
    private final String folder;

    TenantKey(ThalwegProperties properties) {
        folder = properties.embedded().data();
        String known = properties.key().isEmpty() ? stored(folder) : properties.key();
        generated = known == null;
        value = known == null ? random() : known;
        issuer = new TokenIssuer(properties.tenant(), value).withLifetime(properties.tokenLifetime());
    }

    /* A key that is missing or damaged is replaced, which only invalidates tokens. */
    private static @Nullable String stored(String folder) {
        try {
            String text = folder.isEmpty() ? "" : Files.readString(Path.of(folder, FILE)).strip();
            return text.matches("[0-9a-f]{64}") ? text : null;
        } catch (IOException | InvalidPathException e) {
            return null;
        }
    }

    private static String random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Stores a new key. Called when the service has created and locked its folder. */
    void keep() {
        if (!generated || folder.isEmpty()) {
            return;
        }
        try {
            // Only its owner can read a temporary file.
            Path unfinished = Files.createTempFile(Path.of(folder), FILE, ".new");
            try {
                Files.move(Files.writeString(unfinished, value), Path.of(folder, FILE), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(unfinished);
            }
        } catch (IOException e) {
            LogFactory.getLog(TenantKey.class)
                    .warn("Tokens will be invalid after a restart: cannot store their key: " + e);
        }
    }
}
