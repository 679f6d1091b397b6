package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.inRun;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.InternalThreads;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The comments of our own counsel become internal threads. */
class CounselCommentsTest extends RedlineFixture {
    private static final WordFiles<Page> OURS = PLAIN.withComments(Page::comments).withOriginals();

    private static String around(int id, String content) {
        return "<w:commentRangeStart w:id='%d'/>%s<w:commentRangeEnd w:id='%1$d'/>".formatted(id, content);
    }

    private static String comment(int id, String body) {
        return "<w:comment w:id='%d' w:author='Cy'>%s</w:comment>".formatted(id, line(body));
    }

    /* It inserts words and comments on them, comments on others, and answers and resolves a shared thread. */
    private byte[] advice() {
        open(TestFiles.file(line("The rent is due in winter.") + line("Pets are welcome.")));
        edit(page -> page.comments().add(page.text(), "Pets", ADA, "Also snakes?"));
        return TestFiles.edited(redline(), "rent is",
                inRun(around(91, tracked("ins", "Cy", run("net"))) + run(" rent is")),
                "winter", inRun(around(92, run("winter"))), "Pets", inRun(around(93, run("Pets"))), "done=\"0\"",
                "done=\"1\"", "</w:comments>",
                comment(91, "Secret tax") + comment(92, "Secret date") + comment(93, "Secret reply") + "$0");
    }

    private List<String> internal() {
        return InternalThreads.read(client, id).join().stream()
                .map(thread -> stored().words(thread.from(), thread.to())
                        + thread.comments().stream().map(Comment::body).toList())
                .toList();
    }

    @Test
    void theyStayOutOfTheSharedDocumentAndFollowTheirWords() {
        byte[] advice = advice();
        WordFiles.Review review = OURS.review(client, id, advice, SENDER).join();
        assertThat(review.comments()).isEqualTo(3);
        assertThat(describe(review.omissions())).containsExactly("decision: resolved: Also snakes?");
        assertThatThrownBy(() -> OURS.receive(client, id, advice, SENDER).join())
                .hasMessageContaining("3 of its comments are internal");
        assertThat(threads()).containsExactly("Pets[ada Also snakes?]");
        assertThat(TestFiles.parts(redline()).toString()).contains(">net").doesNotContain("Secret");
        assertThat(OURS.review(client, id, advice, SENDER).join().comments()).isZero();
        change(find("net") + 1, plain("e"));
        assertThat(internal()).containsExactly("neet[Secret tax]", "winter[Secret date]", "Pets[Secret reply]");
    }

    @Test
    void aRefusalOfTheInternalDocumentChangesNothing() {
        service.rule(Comments.rule("comments", Internal.documents(any -> true)));
        byte[] advice = advice();
        assertThatThrownBy(() -> OURS.review(client, id, advice, SENDER).join()).cause()
                .isInstanceOfSatisfying(ServiceException.class,
                        refusal -> assertThat(refusal.failure().code()).isEqualTo(403));
        assertThat(suggestions()).isEmpty();
        assertThat(threads()).containsExactly("Pets[ada Also snakes?]");
        assertThat(internal()).isEmpty();
    }

    @Test
    void theCommentsOfTheOtherSideStayShared() {
        byte[] answer = advice();
        OURS.receive(client, id, answer, SENDER).join();
        assertThat(threads()).hasSize(3).contains("Pets[ada Also snakes?, word:Cy Secret reply]");
        assertThat(internal()).isEmpty();
    }
}
