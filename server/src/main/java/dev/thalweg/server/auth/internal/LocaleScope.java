package dev.thalweg.server.auth.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The scope that names the language of a token's page. It permits nothing, and other users do not see it. */
public final class LocaleScope {
    private static final String PREFIX = "locale:";
    /* Each locale stays in the caches of validators and messages, and a user can invent any number of them. */
    private static final int MAX_LOCALES = 1000;
    private static final Set<String> ISSUED = new HashSet<>();
    private static final Set<String> LANGUAGES = Set.copyOf(List.of(Locale.getISOLanguages()));

    private LocaleScope() {}

    /**
     * Returns the scope for a language tag, or none if that is invalid. A page's attribute can have any value, which must
     * not keep its document from opening. Beyond 1,000 different tags, a new one counts only with its language of ISO 639-1.
     */
    public static List<String> of(String languageTag) {
        // Java writes a locale as de_CH.
        Locale given = Locale.forLanguageTag(languageTag.replace('_', '-'));
        String language = given.getLanguage();
        if (language.isEmpty()) {
            return List.of();
        }
        // Variants and extensions have any length.
        String tag = new Locale.Builder().setLanguage(language).setScript(given.getScript())
                .setRegion(given.getCountry()).build().toLanguageTag();
        if (admit(tag)) {
            return List.of(PREFIX + tag);
        }
        return LANGUAGES.contains(language) ? List.of(PREFIX + language) : List.of();
    }

    private static synchronized boolean admit(String tag) {
        return ISSUED.contains(tag) || (ISSUED.size() < MAX_LOCALES && ISSUED.add(tag));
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
