package dev.thalweg.server.auth;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.protocol.internal.TokenRules;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.TenantsAccess;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The tenants of a service and the keys that sign their tokens. A tenant can have two keys, so that one can be replaced
 * while tokens signed with the other remain valid.
 */
public final class Tenants extends TenantsAccess.Owner {
    /** The tenant that Fluid's development client uses, with the key that client knows. */
    public static final String DEVELOPMENT_TENANT = "tinylicious";
    /** See {@link #DEVELOPMENT_TENANT}. */
    public static final String DEVELOPMENT_KEY = "12345";
    /** The maximum number of keys of one tenant. */
    public static final int MAX_KEYS = TokenRules.MAX_KEYS;

    /*
     * The block size of SHA-256 in bytes. HMAC pads a shorter key with zeros, so the padded key yields the same
     * signatures.
     */
    private static final int FILLED = 64;

    private final Map<String, List<byte[]>> fixed;
    private final @Nullable TenantKeys others;
    private final @Nullable Authority authority;

    private Tenants(Map<String, List<byte[]>> fixed, @Nullable TenantKeys others, @Nullable Authority authority) {
        this.authority = authority;
        this.fixed = fixed;
        this.others = others;
    }

    /** Returns tenants by id with their keys, which must not be empty. */
    public static Tenants of(Map<String, String> keys) {
        Map<String, List<String>> lists = new HashMap<>();
        keys.forEach((tenant, key) -> lists.put(tenant, List.of(key)));
        return withKeys(lists);
    }

    /**
     * Returns tenants by id, each with one or two keys, which must not be empty.
     *
     * @throws IllegalArgumentException if one has no id, an empty key, or a wrong number of keys
     */
    public static Tenants withKeys(Map<String, List<String>> keys) {
        Map<String, List<byte[]>> filled = new HashMap<>();
        keys.forEach((tenant, own) -> {
            TokenRules.requireKeys(tenant, own);
            filled.put(tenant, own.stream().map(Tenants::filled).toList());
        });
        return new Tenants(Map.copyOf(filled), null, null);
    }

    /**
     * Returns these tenants and others that are looked up for each token, so that they can change while the service
     * runs. Open connections are closed when their key is no longer returned. Do not add a tenant that
     * {@linkplain #conflict conflicts} with these.
     *
     * @param keys looks up the others
     */
    public Tenants withLookup(TenantKeys keys) {
        return new Tenants(fixed, keys, authority);
    }

    @Override
    protected Tenants withAuthority(Authority other) {
        return new Tenants(fixed, others, other);
    }

    @Override
    protected @Nullable Authority authority() {
        return authority;
    }

    /** Returns a key with at least the length that verifying requires. */
    private static byte[] filled(String key) {
        byte[] bytes = Utf8.encode(key);
        return bytes.length >= FILLED ? bytes : Arrays.copyOf(bytes, FILLED);
    }

    /** Returns only {@value #DEVELOPMENT_TENANT}, whose key is public. */
    public static Tenants development() {
        return of(Map.of(DEVELOPMENT_TENANT, DEVELOPMENT_KEY));
    }

    /** Returns the number of tenants, without those that are looked up. */
    public int count() {
        return fixed.size();
    }

    /**
     * Returns whether there can be more than one tenant. Those that are looked up count unless there are none at the
     * moment, and the only tenant is one of these.
     */
    public boolean several() {
        return fixed.size() > 1 || others != null && (fixed.isEmpty() || !others.isEmpty());
    }

    /**
     * Returns two tenants of which the second one starts with the first followed by a slash, or null if there are none.
     * Local-first documents are stored as {@code tenant/document}, so these two could access each other's documents.
     */
    public @Nullable List<String> overlapping() {
        for (String tenant : fixed.keySet()) {
            for (int slash = tenant.indexOf('/'); slash >= 0; slash = tenant.indexOf('/', slash + 1)) {
                String shorter = tenant.substring(0, slash);
                if (fixed.containsKey(shorter)) {
                    return List.of(shorter, tenant);
                }
            }
        }
        return null;
    }

    /**
     * Returns whether another tenant with this id would be {@linkplain #overlapping able to access} documents of these,
     * without considering those that are looked up.
     */
    public boolean conflict(String tenantId) {
        return fixed.keySet().stream().anyMatch(known -> known.equals(tenantId) || known.startsWith(tenantId + "/")
                || tenantId.startsWith(known + "/"));
    }

    /** Returns whether everyone can sign tokens of {@value #DEVELOPMENT_TENANT}, because it has the public key. */
    public boolean hasDevelopmentKey() {
        byte[] known = filled(DEVELOPMENT_KEY);
        return fixed.getOrDefault(DEVELOPMENT_TENANT, List.of()).stream().anyMatch(key -> Arrays.equals(key, known));
    }

    /** Returns the keys of a tenant, each padded to at least 64 bytes; none when the tenant is unknown. */
    public List<byte[]> keys(String tenantId) {
        List<byte[]> known = fixed.get(tenantId);
        if (known != null || others == null) {
            return known == null ? List.of() : known;
        }
        return others.of(tenantId).stream().filter(key -> !key.isEmpty()).map(Tenants::filled).toList();
    }
}
