package dev.thalweg.spring.internal;

import dev.thalweg.jvm.TokenIssuer;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The configured key, or a random one for an embedded service. Clients replace their tokens when the key has changed. */
final class TenantKey {
    private static final SecureRandom RANDOM = new SecureRandom();

    final String value;
    final TokenIssuer issuer;

    TenantKey(ThalwegProperties properties) {
        value = properties.key().isEmpty() ? random() : properties.key();
        issuer = new TokenIssuer(properties.tenant(), value).withLifetime(properties.tokenLifetime());
    }

    private static String random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
