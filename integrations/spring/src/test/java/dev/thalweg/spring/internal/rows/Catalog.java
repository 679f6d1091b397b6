package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.context.SecurityContextHolder;

/** An entity of the {@link Clinic} with long texts, and its link. */
public final class Catalog {
    public static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(form(parts),
            parts.object("notes", SharedString.TYPE), parts.object("body", SharedString.TYPE),
            parts.object("teaser", SharedString.TYPE), Comments.in(parts, "comments"), parts.objects()));

    public record ArticleForm(String name) {}

    public record Page(TypedTree<ArticleForm> form, SharedString notes, SharedString body, SharedString teaser,
            Comments comments, DocumentObjects objects) {
        /* Only the JavaScript API has this option. */
        void setTypingInterval(int millis) {
            ((ContainerRuntime) new DirectFieldAccessor(objects).getPropertyValue("container")).batchOrder()
                    .setTypingInterval(millis);
        }
    }

    @Entity(name = "Article")
    public static class Article {
        @Id
        long id;
        @Version
        int version;
        String name;
        @Column(length = 1_000_000)
        String notes;
        @Column(length = 1_000_000)
        String body;
        @NotBlank
        @Size(min = 1, max = 10)
        String teaser;
        @Size(min = 2)
        String summary;
        @Pattern(regexp = "\\d+")
        String code;
        String author;
    }

    private Catalog() {}

    static TypedTree<ArticleForm> form(DocumentType.Parts parts) {
        return parts.tree("form", TreeTypes.of("catalog", ArticleForm.class));
    }

    public static RowLink link(String prefix) {
        return RowLink.of(prefix, TYPE, ArticleForm.class, Article.class).text("notes").html("body").text("teaser");
    }

    /** Its hook refuses the word "secret", masks "darn", trims, and records the author. */
    static RowLink hooked(String prefix) {
        return link(prefix).around(Article.class, (article, edit, write) -> {
            edit.run();
            if ((article.notes + article.body).contains("secret")) {
                throw write.rejection(null, "No secrets here");
            }
            article.notes = sanitized(article.notes);
            article.body = sanitized(article.body);
            article.author = write.tenantId() + "/" + SecurityContextHolder.getContext().getAuthentication().getName();
        });
    }

    private static String sanitized(String text) {
        return text == null ? null
                : text.replace("darn", "****").replace(" style=\"white-space: pre-wrap\"", "").strip();
    }

    public static void insert(JdbcTemplate sql, long key, String notes, String body) {
        sql.update("insert into article (id, version, name, teaser, notes, body) values (?, 0, 'Pump', 'New', ?, ?)",
                key, notes, body);
    }

    public static void append(SharedString text, String words) {
        text.insertText(end(text), words);
    }

    /** Returns the position before the line feed with which a rich text ends. */
    static int end(SharedString text) {
        return text.getLength() - (text.getText().endsWith("\n") ? 1 : 0);
    }
}
