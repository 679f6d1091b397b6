package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.restore.internal.TextMatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/** Applies to an export the words that a hook has removed or replaced. */
/*
 * The next edit passes the result to the hook again. So it gets nothing that the hook has added or escaped, which would
 * then be there twice. It also keeps the white space that the hook has trimmed, because the user may go on typing there.
 */
final class HookChanges {
    private static final String WORD = "&#?\\w+;|[\\p{L}\\p{N}\\p{M}]+|\\S";
    private static final Pattern PLAIN = Pattern.compile("(?U)" + WORD);
    /* An export escapes the angle brackets in texts and values. */
    private static final Pattern HTML = Pattern.compile("(?U)<[^>]*>|" + WORD);
    private static final Pattern TAG = Pattern.compile("<(?!img )[^>]*>");
    private static final Pattern ENCODED = Pattern.compile("%\\p{XDigit}{2}|\\\\[ux]\\p{XDigit}{2}");
    private static final int CODE_LENGTH = 8;

    private final boolean html;

    private HookChanges(boolean html) {
        this.html = html;
    }

    /**
     * Returns null if the hook has neither removed nor replaced words.
     *
     * @param stored the export of the value that the hook has made
     */
    static @Nullable String apply(String export, String stored, boolean html) {
        String changed = new HookChanges(html).apply(export, stored);
        return changed.equals(export) ? null : changed;
    }

    private String apply(String export, String stored) {
        List<MatchResult> old = words(export);
        List<MatchResult> now = words(stored);
        Map<String, String> codes = new HashMap<>();
        String oldCodes = encode(old, codes);
        String newCodes = encode(now, codes);
        int[] matches = TextMatch.of(oldCodes, newCodes);
        StringBuilder result = new StringBuilder();
        int oldEnd = 0;
        int newEnd = 0;
        for (int i = 0; i <= old.size(); i++) {
            boolean last = i == old.size();
            int match = last ? 0 : matches[i * CODE_LENGTH];
            if (last || match >= 0 && match % CODE_LENGTH == 0
                    && oldCodes.regionMatches(i * CODE_LENGTH, newCodes, match, CODE_LENGTH)) {
                MatchResult twin = last ? null : now.get(match / CODE_LENGTH);
                result.append(between(export.substring(oldEnd, last ? export.length() : old.get(i).start()),
                        stored.substring(newEnd, twin == null ? stored.length() : twin.start()), oldEnd == 0, last));
                if (twin != null) {
                    result.append(old.get(i).group());
                    oldEnd = old.get(i).end();
                    newEnd = twin.end();
                }
            }
        }
        return result.toString();
    }

    private List<MatchResult> words(String text) {
        return (html ? HTML : PLAIN).matcher(text).results()
                .filter(word -> !html || !TAG.matcher(word.group()).matches())
                .toList();
    }

    /* The comparison then sees the same words as this class, and no white space. */
    private static String encode(List<MatchResult> words, Map<String, String> codes) {
        return words.stream().map(word -> codes.computeIfAbsent(word.group(),
                absent -> Long.toString(2_176_782_336L + codes.size(), Character.MAX_RADIX) + " "))
                .collect(Collectors.joining());
    }

    /* Returns what to show between two words that the hook has kept. */
    private String between(String old, String now, boolean first, boolean last) {
        List<MatchResult> removed = words(old);
        String gone = unescaped(removed.stream().map(MatchResult::group).collect(Collectors.joining()));
        String added = unescaped(words(now).stream().map(MatchResult::group).collect(Collectors.joining()));
        if (isWithin(gone.replace(" ", ""), added) || ENCODED.matcher(now).find()) {
            return old;
        }
        String replacement = html ? withoutTags(now)
                : !HtmlUtils.htmlUnescape(old).equals(old) ? now : HtmlUtils.htmlUnescape(now);
        String lead = old.substring(0, removed.getFirst().start());
        String inside = old.substring(lead.length(), removed.getLast().end());
        String trail = old.substring(removed.getLast().end());
        if (!first && !last && !(html && TAG.matcher(old + now).find())) {
            return replacement.startsWith("\n") && !lead.contains("\n") ? lead + replacement : replacement;
        }
        // More lines or words than before are a header or a signature.
        replacement = (first ? replacement.strip() : replacement).lines().findFirst().orElse("").strip();
        if ((first || last) && replacement.split("\\s+", -1).length > inside.split("\\s+", -1).length) {
            replacement = "";
        }
        String tags = html ? TAG.matcher(inside).results().map(MatchResult::group).collect(Collectors.joining()) : "";
        return lead + replacement + tags + trail;
    }

    private static String withoutTags(String html) {
        return TAG.matcher(html).replaceAll("");
    }

    /* An export of escaped HTML is escaped twice. */
    private static String unescaped(String text) {
        return HtmlUtils.htmlUnescape(HtmlUtils.htmlUnescape(text));
    }

    /* Returns whether a text has all characters of another in their order. */
    private static boolean isWithin(String characters, String text) {
        int at = -1;
        for (int i = 0; i < characters.length(); i++) {
            at = text.indexOf(characters.charAt(i), at + 1);
            if (at < 0) {
                return false;
            }
        }
        return true;
    }
}
