package dev.thalweg.protocol.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The scopes that tell rules the authorities of a user. They permit nothing by themselves. */
public final class Authorities {
    private static final String PREFIX = "authority:";
    /* Stands for authorities that do not fit into a token. A rule must not take that for having none. */
    private static final String TOO_MANY = "authorities:omitted";
    /* Tokens are sent in headers, of which servers accept 8 kB in all. */
    private static final int MAX_CHARACTERS = 2000;

    private Authorities() {}

    /** Returns the scopes for authorities, always in the same order. */
    public static List<String> scopes(Collection<String> authorities) {
        List<String> scopes = new ArrayList<>();
        int characters = 0;
        for (String authority : new TreeSet<>(authorities)) {
            scopes.add(PREFIX + authority);
            characters += PREFIX.length() + authority.length();
        }
        return characters <= MAX_CHARACTERS ? scopes : List.of(TOO_MANY);
    }

    /** Returns whether a scope is one of these. Other users must not see it. */
    public static boolean isAuthority(String scope) {
        return scope.startsWith(PREFIX) || scope.equals(TOO_MANY);
    }

    /**
     * Returns the authorities in the scopes of a token.
     *
     * @throws IllegalStateException if they were left out
     */
    public static Set<String> in(List<String> scopes) {
        Set<String> authorities = new LinkedHashSet<>();
        for (String scope : scopes) {
            if (scope.equals(TOO_MANY)) {
                throw new IllegalStateException("the authorities of the user need more than the " + MAX_CHARACTERS
                        + " characters that a token has for them: select fewer with DocumentAuthorizer.authorities");
            } else if (scope.startsWith(PREFIX)) {
                authorities.add(scope.substring(PREFIX.length()));
            }
        }
        return Collections.unmodifiableSet(authorities);
    }
}
