package dev.thalweg.server.auth.internal;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The scope that names the language of a token's page. It permits nothing, and other users do not see it. */
public final class LocaleScope {
    private static final String PREFIX = "locale:";

    private LocaleScope() {}

    /**
     * Returns the scope for a language tag, or none if that is invalid. A page's attribute can have any value, which must
     * not keep its document from opening.
     */
    public static List<String> of(String languageTag) {
        // Java writes a locale as de_CH.
        Locale given = Locale.forLanguageTag(languageTag.replace('_', '-'));
        // Variants and extensions have any length, and each locale takes a place in the caches of messages.
        return given.getLanguage().isEmpty() ? List.of()
                : List.of(PREFIX + new Locale.Builder().setLanguage(given.getLanguage()).setScript(given.getScript())
                        .setRegion(given.getCountry()).build().toLanguageTag());
    }

    /** Returns whether a scope is this one. */
    public static boolean is(String scope) {
        return scope.startsWith(PREFIX);
    }

    /** Returns the locale in the scopes of a token, or null. */
    public static @Nullable Locale in(List<String> scopes) {
        return scopes.stream().filter(LocaleScope::is).findFirst()
                .map(scope -> Locale.forLanguageTag(scope.substring(PREFIX.length()))).orElse(null);
    }
}
