package dev.thalweg.richtext.internal.markup;

import java.util.regex.Pattern;

/** The patterns that find the tags of template languages in a column. */
final class TemplateSyntax {
    /* Mustache, Handlebars, Liquid, Jinja, Twig, Smarty, FreeMarker, expression languages, JSP, ERB and PHP. */
    private static final String DELIMITED = ("(?s)\\{\\{…}}++|\\{%…%}|\\{#…#}|\\{\\$…}|[$#*]\\{…}|<%…%>|<\\?…\\?>"
            + "|</?[#@]…>|\\[/?[#@]\\w…]").replace("…", ".{0,1000}?");
    private static final String ARGUMENTS = parentheses(4);
    private static final String DIRECTIVE = "#\\{?(?:if|elseif|foreach|set|macro|parse|include|evaluate|define|@\\w++)}? *+"
            + ARGUMENTS;
    private static final Pattern VELOCITY_DIRECTIVE = Pattern.compile(DIRECTIVE);

    /** Finds the tags that no prose has by chance. */
    static final Pattern COMMON = Pattern.compile(DELIMITED);
    /** Also finds the directives, macros and method calls of Velocity. */
    static final Pattern ALL = Pattern.compile(DIRECTIVE + "|" + DELIMITED + "|#(?:else|end|break|stop)\\b"
            + "|(?:#|\\$!?)[a-zA-Z][\\w.]{0,200}+" + ARGUMENTS);

    private TemplateSyntax() {}

    /** Returns the pattern for the tags of a whole column. Prose can contain "#end", but hardly "#if(…)". */
    static Pattern of(String column) {
        return column.indexOf('#') >= 0 && VELOCITY_DIRECTIVE.matcher(column).find() ? ALL : COMMON;
    }

    private static String parentheses(int depth) {
        return "\\((?:[^()]{1,1000}+" + (depth > 1 ? "|" + parentheses(depth - 1) : "") + "){0,20}+\\)";
    }
}
