package dev.thalweg.server.auth.internal;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The ids of tenants that are created while a service runs. A slash would let two tenants share documents. */
public final class TenantIds {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private TenantIds() {}

    /** Returns why an id is invalid, or null if it is valid. */
    public static @Nullable String problem(String id) {
        return ID.matcher(id).matches() ? null
                : "id must have from 1 to 100 letters, digits, dots, dashes and underscores,"
                        + " and start with a letter or digit, was '" + id + "'";
    }
}
