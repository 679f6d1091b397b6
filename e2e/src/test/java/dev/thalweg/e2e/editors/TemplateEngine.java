package dev.thalweg.e2e.editors;

import freemarker.template.Configuration;
import freemarker.template.Template;
import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.velocity.runtime.RuntimeConstants;
import org.apache.velocity.runtime.RuntimeInstance;
import org.apache.velocity.runtime.parser.ParseException;
import org.slf4j.helpers.NOPLogger;

/** The parsers of real template engines, for the values of {@link KeptMarkupIT} that have their names. */
enum TemplateEngine {
    FREEMARKER {
        @Override
        boolean parses(String source) {
            try {
                return new Template("column", source, new Configuration(Configuration.VERSION_2_3_34))
                        .getName() != null;
            } catch (IOException syntaxError) {
                return false;
            }
        }

        /* Editors show no end tags, so each start tag must be one that the first value has. */
        @Override
        boolean looksRight(String shown, String first) {
            String rest = shown;
            for (String tag : SHOWN_TAG.matcher(first).results().map(MatchResult::group).toList()) {
                rest = rest.replace(tag, " ");
            }
            return Stream.of("<#", "<@", "${").noneMatch(rest::contains);
        }
    },
    VELOCITY {
        @Override
        boolean parses(String source) {
            var template = new org.apache.velocity.Template();
            template.setName("column");
            try {
                return VELOCITY_RUNTIME.parse(new StringReader(source), template) != null;
            } catch (ParseException syntaxError) {
                return false;
            }
        }

        @Override
        boolean looksRight(String shown, String first) {
            return parses(shown);
        }
    };

    private static final Pattern SHOWN_TAG = Pattern.compile("<[#@][^>]*>|\\$\\{[^}]*}");
    private static final RuntimeInstance VELOCITY_RUNTIME = new RuntimeInstance();

    static {
        // It would log each syntax error.
        VELOCITY_RUNTIME.setProperty(RuntimeConstants.RUNTIME_LOG_INSTANCE, NOPLogger.NOP_LOGGER);
    }

    static Optional<TemplateEngine> of(String file) {
        return Stream.of(values()).filter(each -> file.startsWith(each.name().toLowerCase(Locale.ROOT))).findFirst();
    }

    abstract boolean parses(String source);

    /**
     * Returns whether the tags that a user sees are in order. If not, that user has broken the template.
     *
     * @param shown an export without entities
     */
    abstract boolean looksRight(String shown, String first);
}
