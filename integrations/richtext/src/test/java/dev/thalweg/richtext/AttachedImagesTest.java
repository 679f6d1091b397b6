package dev.thalweg.richtext;

import static dev.thalweg.richtext.RichTextFormat.HTML;
import static dev.thalweg.richtext.RichTextFormat.JSON;
import static dev.thalweg.richtext.RichTextFormat.MARKDOWN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.text.CollaborativeText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Images that are attachments, in exports and in revisions of exports. */
class AttachedImagesTest {
    private static final String PLAN = "![Map](/_blobs/a)\n\nSee ![](/_blobs/b) here\n\n![](/logo.png)\n";

    private final CollaborativeText text = Replicas.newText();

    @BeforeEach
    void write() {
        RichTexts.setMarkdown(text, PLAN);
    }

    @Test
    void exportsHaveTheAddressesOfTheApplication() {
        assertThat(RichTexts.attachments(text)).containsExactly("/_blobs/a", "/_blobs/b");
        for (RichTextFormat format : List.of(HTML, MARKDOWN, JSON)) {
            assertThat(format.withAttachmentUrls(path -> "https://example.org" + path.replace("_blobs", "files"))
                    .withoutSizeLimits().export(text))
                    .contains("https://example.org/files/a", "https://example.org/files/b", "/logo.png")
                    .doesNotContain("_blobs");
        }
        assertThat(HTML.withAttachmentUrls(path -> "javascript:alert(1)").export(text)).doesNotContain("alert");
        assertThat(HTML.withAttachmentUrls(path -> "cid:1").withUrlSchemes("cid").export(text)).contains("cid:1");
    }

    @Test
    void onlyTheApplicationCanReferToPartsOfAMail() {
        MARKDOWN.withUrlSchemes("cid").set(text, PLAN + "\n![](cid:other)\n");
        for (RichTextFormat format : List.of(HTML, MARKDOWN, JSON)) {
            RichTextFormat mail = format.withAttachmentUrls(path -> path.replace("/_blobs/", "cid:"));
            assertThat(mail.export(text)).contains("cid:a", "cid:b").doesNotContain("cid:other");
        }
        assertThat(HTML.withAttachmentUrls(path -> path.replace("/_blobs/", "cid:")).set(text, "<img src=cid:b>"))
                .isEmpty();
        assertThat(RichTexts.attachments(text)).containsExactly("/_blobs/b");
    }

    @Test
    void exportsContainOnlyImages() {
        assertThat(MARKDOWN.withAttachmentBytes(
                Map.of("/_blobs/a", "GIF89a".getBytes(UTF_8), "/_blobs/b", "<svg/>".getBytes(UTF_8))).export(text))
                .isEqualTo(PLAN.replace("/_blobs/a", "data:image/gif;base64,R0lGODlh"));
    }

    @Test
    void aRevisionThatMovesAnImageKeepsItsAttachment() {
        RichTextFormat format = MARKDOWN.withAttachmentUrls(path -> path.replace("/_blobs/", "images/"));
        assertThat(format.set(text, "![](images/b)\n\nSee here\n\n> ![Map](images/a)\n")).isEmpty();
        assertThat(RichTexts.toMarkdown(text)).isEqualTo("![](/_blobs/b)\n\nSee here\n\n> ![Map](/_blobs/a)\n");
    }
}
