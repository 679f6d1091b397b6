package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tags of a template keep their source and their place, unless the user edits them. */
class TemplateTagsTest {
    private static final String ADA = "ada";
    private static final String TABLE = "<p>Items</p><table class=a>\n<tr><th>Name</th></tr>\n{{#each items}}\n"
            + "<tr><td>{{name}}</td></tr>\n{{/each}}\n</table>";
    private static final String SECTION = "<#if late>\n<p class=a>Sorry for that.</p>\n</#if>";
    private static final String MAIL = "<p>Dear reader,</p>\n" + SECTION
            + "\n<p>Your order has left.</p>\n<p>It arrives soon.</p>\n<p>It is heavy.</p>\n<p>Regards</p>";
    /* What editors show of the section. */
    private static final String START = "<p>&lt;#if late&gt;</p>\n";
    private static final String SORRY = "<p>Sorry for that.</p>\n";

    @ParameterizedTest
    @ValueSource(strings = {"<#if a && b>x</#if>", "<@greet name=\"a\"/>", "<% if (a > 1) %>", "{{ a | b: \"c & d\" }}",
        "${a!'b'}", "no.<?php echo 1 ?>"})
    void editsBesideATagKeepItsSpelling(String tag) {
        EditedColumn column = new EditedColumn("<p class=a>Dear " + tag + " end</p>");
        assertThat(column.replace(ADA, "Dear ", "Dear valued "))
                .isEqualTo("<p class=a>Dear valued " + tag + " end</p>");
        assertThat(column.set(ADA, column.export.replace("Dear", "My dear").replace("end", "ends"))).contains(tag);
        assertThat(column.replace(ADA, "p>", "h2>")).startsWith("<h2").contains(tag);
        assertThat(column.replace(ADA, "valued ", "valued</h2><h2>")).contains(tag);
    }

    @Test
    void aLoopStaysInItsTable() {
        EditedColumn column = new EditedColumn(TABLE);
        assertThat(column.set(ADA,
                column.export.replace("</th>", "</th><th>Price</th>").replace("</td>", "</td><td>1</td>")))
                .isEqualTo(TABLE.replace("</th>", "</th><th>Price</th>").replace("</td>", "</td><td>1</td>"));
        assertThat(column.replace(ADA, "</table>", "<tr><td>Sum</td><td>2</td></tr></table>"))
                .matches("(?s).*</th></tr>\\s*\\{\\{#each items}}\\s*<tr>.*Sum.*\\{\\{/each}}.*</table>");
    }

    @Test
    void anEditThatWouldBreakAnUntouchedTagIsRefused() {
        EditedColumn link = new EditedColumn("<p><a href=\"{{category key=\"x\"}}\">all pumps</a></p>");
        assertThat(link.replace(ADA, "all ", "all</a></p><p><a href=\"{{category key=\">"))
                .isEqualTo("refused for {{category key=\"x\"}}");
        assertThat(link.replace(ADA, "all", "our")).contains("href=\"{{category key=\"x\"}}\">our pumps");

        assertThat(new EditedColumn("<p {{#if a}}hidden{{/if}}>one</p>").set(ADA, "<p align=right>one</p>"))
                .isEqualTo("refused for {{#if a}}");
        assertThat(new EditedColumn("<p class=a><#if a>one</p>").set(ADA, "<pre>&lt;#if a>one</pre>"))
                .isEqualTo("refused for <#if a>");
        assertThat(new EditedColumn("<p><#if a>one</p></#if><p>two</p>").set(ADA, "<p>&lt;#if a>onetwo</p>"))
                .isEqualTo("refused for </#if>");
        assertThat(new EditedColumn(TABLE).replace(ADA, "<p>{{#each items}} {{/each}}</p>",
                "<h2>{{#each items}} {{/each}}</h2>")).isEqualTo("refused for {{#each items}}");
    }

    @Test
    void aHiddenEndTagIsDeletedOnlyWithItsWholeSection() {
        EditedColumn column = new EditedColumn(MAIL);
        assertThat(column.replace(ADA, START, "")).isEqualTo("refused for </#if>");
        assertThat(column.replace(ADA, "late&gt;", "late")).isEqualTo("refused for </#if>");
        assertThat(column.replace(ADA, "if late", "if <b>late</b>")).isEqualTo("refused for </#if>");
        assertThat(column.replace(ADA, SORRY, "")).contains("<#if late>", "</#if>");
        assertThat(column.replace(ADA, START, "")).isEqualToIgnoringWhitespace(MAIL.replace(SECTION, ""));
        assertThat(new EditedColumn(MAIL).set(ADA, "<p>x</p>")).doesNotContain("#if", "refused");

        EditedColumn nested = new EditedColumn("<p><#list a as b>one <#if b>two<#else>three</#if> four</#list></p>");
        assertThat(nested.replace(ADA, "&lt;#if b&gt;two", "")).isEqualTo("refused for </#if>");
        assertThat(nested.replace(ADA, "&lt;#if b&gt;two&lt;#else&gt;three ", ""))
                .isEqualTo("<p><#list a as b>one four</#list></p>");
    }

    @Test
    void aWholeSectionIsMovedLikeAnElement() {
        String moved = MAIL.replace(SECTION, "").replace("<p>Regards", SECTION + "<p>Regards");
        EditedColumn column = new EditedColumn(MAIL);
        assertThat(column.replace(ADA, START + SORRY, "")).doesNotContain("#if", "refused");
        assertThat(column.replace(ADA, "<p>Regards", START + "<p>Regards")).isEqualTo("refused for <#if late>");
        assertThat(column.replace(ADA, "<p>Regards", START + SORRY + "<p>Regards")).isEqualToIgnoringWhitespace(moved);
        assertThat(new EditedColumn(MAIL).set(ADA, column.export)).isEqualToIgnoringWhitespace(moved);
        assertThat(column.replace(ADA, "<p>Dear", START + SORRY + "<p>Dear")).isEqualTo("refused for <#if late>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${a!\"b\"}", "<% a %>", "<@greet/>", "#if($a && $b)", "{{ a | b: \"c\" }}"})
    void aPasteThatWouldEscapeATagIsRefused(String tag) {
        String value = "<p>Dear " + tag + " reader</p>\n<p>Your order has left.</p>\n<p>Kind regards</p>";
        EditedColumn column = new EditedColumn(value);
        String first = column.export;
        String shown = first.substring("<p>Dear ".length(), first.indexOf(" reader"));
        assertThat(column.replace(ADA, "regards", "regards " + shown)).isEqualTo("refused for " + tag);
        assertThat(column.replace(ADA, shown + " ", "")).doesNotContain(tag, "refused");
        assertThat(column.replace(ADA, "regards", "regards " + shown)).isEqualTo("refused for " + tag);
        assertThat(column.set(ADA, first)).isEqualTo(value);
    }

    @Test
    void aTagInAnAttributeDoesNotBlockTypingInItsElement() {
        String tile = "<a href=\"{{page key=\"%s\"}}\"><span class=a><span class=b>Shop %1$s</span> </span> </a>\n";
        String tiles = "<div>" + tile.formatted("pumps") + tile.formatted("hoses") + "</div>";
        EditedColumn column = new EditedColumn(tiles);
        assertThat(column.replace(ADA, "pumps", "pumps today"))
                .isEqualTo(tiles.replace("pumps</span> ", "pumps</span> today "));
        assertThat(column.replace(ADA, "Shop hoses", "Buy Shop hoses now")).containsOnlyOnce("Buy")
                .contains("key=\"pumps\"}}", "key=\"hoses\"}}");
    }

    @Test
    void aCopyOfAnAddressWithoutItsEndIsRefused() {
        assertThat(new EditedColumn("<p><a href=\"{{page key=\"x\"}}\">pumps</a></p><p>See</p>").replace(ADA, "See",
                "See <a href=\"{{page key=\">pumps</a>")).isEqualTo("refused for {{page key=\"x\"}}");
    }

    @Test
    void directivesOfVelocityCountOnlyBesideOneWithParentheses() {
        String loop = "Your team:\n<table>\n#foreach($each in $team)\n<tr><td>$each</td></tr>\n#end\n</table>";
        assertThat(new EditedColumn(loop).replace(ADA, "Your ", "Your</p><p>"))
                .isEqualTo("refused for #foreach($each in $team)");
        assertThat(new EditedColumn(loop).replace(ADA, "Your ", "Your new ")).isEqualTo(loop.replace(" t", " new t"));
        assertThat(new EditedColumn(loop.replace("#foreach($each in $team)", "")).replace(ADA, "Your ", "Your</p><p>"))
                .doesNotContain("refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<ul>{{#each a}}<li>x</li>{{/each}}</ul>", "<ul><p class=a>x</p></ul>",
        "<details><summary>s</summary><p class=a>x</p></details>"})
    void aMoveOutOfAContainerWithoutAnElementIsSaved(String list) {
        EditedColumn column = new EditedColumn(list + "<p>one</p><p>two</p>");
        assertThat(column.set(ADA, column.export.replace("<p>x</p>", "<p></p>") + "<p>x</p>")).endsWith(">x</p>");
    }

    @Test
    void tagsCanBeEditedAndDeleted() {
        EditedColumn column = new EditedColumn(
                "<p class=a><#if a>x</#if> {{b}} <a href=\"{{c \"d\"}}\">y</a></p>" + TABLE);
        assertThat(column.replace(ADA, "if a", "if an")).contains("<#if an>x</#if>");
        assertThat(column.replace(ADA, "{{b}}", "{{<b>b</b>}}")).contains("{{<strong>b</strong>}}");
        assertThat(column.replace(ADA, "each items", "each lines")).contains("</tr>\n{{#each lines}}\n<tr>");
        assertThat(column.replace(ADA, "{{#each lines}} ", "")).doesNotContain("#each")
                .containsPattern("</tr>\\s*\\{\\{/each");
        assertThat(column.replace(ADA, "<p>{{/each}}</p>", "")).doesNotContain("each", "refused").contains("<#if an>");
        assertThat(column.replace(ADA, "{{name}}", "none")).contains("<td>none</td>");
        assertThat(column.set(ADA, "<p>z</p>")).doesNotContain("refused", "{{");
    }
}
