package dev.thalweg.protocol.internal;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** A JSON web token in the compact serialization of RFC 7515. Works on all platforms. */
public final class CompactToken implements TokenRules.Signed {
    private static final String HEADER = "{\"alg\":\"HS256\",\"typ\":\"JWT\"}";

    private final boolean supported;
    private final String payload;
    private final byte[] signedPart;
    private final byte[] signature;

    private CompactToken(boolean supported, String payload, byte[] signedPart, byte[] signature) {
        this.supported = supported;
        this.payload = payload;
        this.signedPart = signedPart;
        this.signature = signature;
    }

    /** Returns a token with these claims, signed with HS256 (RFC 7518). */
    public static String sign(JsonObject claims, byte[] key) {
        String signed = Base64.encodeForUrl(Utf8.encode(HEADER)) + "."
                + Base64.encodeForUrl(Utf8.encode(claims.toJson()));
        return signed + "." + Base64.encodeForUrl(Sha256.hmac(key, Utf8.encode(signed)));
    }

    /** Parses a token. Returns null if it is malformed or has no signature. */
    public static @Nullable CompactToken parse(String token) {
        int first = token.indexOf('.');
        int last = token.lastIndexOf('.');
        if (first < 0 || token.indexOf('.', first + 1) != last || last == token.length() - 1) {
            return null;
        }
        try {
            JsonObject header = JsonCasts.object(JsonValue.parse(text(token.substring(0, first)), TokenRules.LIMITS),
                    "a header");
            String algorithm = header.string("alg");
            return algorithm.equals("none") ? null
                    : new CompactToken(algorithm.equals("HS256") && !header.has("crit"),
                            text(token.substring(first + 1, last)), Utf8.encode(token.substring(0, last)),
                            Base64.decodeForUrl(token.substring(last + 1)));
        } catch (ProtocolException | IllegalArgumentException e) {
            return null;
        }
    }

    private static String text(String base64) {
        return Utf8.decode(Base64.decodeForUrl(base64));
    }

    @Override
    public String payload() {
        return payload;
    }

    @Override
    public boolean isSignedWith(byte[] key) {
        byte[] expected = Sha256.hmac(key, signedPart);
        if (!supported || expected.length != signature.length) {
            return false;
        }
        // The time must not show how many bytes are right.
        int difference = 0;
        for (int i = 0; i < expected.length; i++) {
            difference |= expected[i] ^ signature[i];
        }
        return difference == 0;
    }
}
