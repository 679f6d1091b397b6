package org.example.survey.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads queries, forms and cookies, for which the JDK's server has no parser. */
final class Parameters {
    private Parameters() {}

    /**
     * Returns the decoded value of a name, or an empty string.
     *
     * @param pairs such as {@code a=1&b=2}, or null
     */
    static String find(String pairs, String separator, String name) {
        return Stream.of(Objects.requireNonNullElse(pairs, "").split(separator))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8)).findFirst().orElse("");
    }
}
