package dev.thalweg.richtext.word.internal.ooxml;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The addresses of links, which word processors rewrite when they save a file. */
public final class Links {
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern FORBIDDEN = Pattern.compile("[\\x00-\\x20\"<>\\\\^`{|}]");

    private Links() {}

    static String decoded(String url) {
        return URLDecoder.decode(LONE_PERCENT.matcher(url).replaceAll("%25").replace("+", "%2B"),
                StandardCharsets.UTF_8);
    }

    public static String encoded(String url) {
        return FORBIDDEN.matcher(LONE_PERCENT.matcher(url).replaceAll("%25"))
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    /** Returns whether a returned address is the sent one. Relative ones come back as paths on the reviewer's disk. */
    public static boolean same(String sent, String returned) {
        return normalized(sent).equals(normalized(returned))
                || (!sent.isEmpty() && !sent.contains(":") && !returned.contains(":"));
    }

    private static String normalized(String url) {
        Matcher host = Pattern.compile("([^/]*+//[^/?#]*+)/?").matcher(url);
        return decoded(
                host.lookingAt() ? host.group(1).toLowerCase(Locale.ROOT) + "/" + url.substring(host.end()) : url);
    }
}
