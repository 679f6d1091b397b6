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
