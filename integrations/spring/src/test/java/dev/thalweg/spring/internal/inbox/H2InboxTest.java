package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.author;
import static dev.thalweg.spring.internal.inbox.Office.change;
import static dev.thalweg.spring.internal.inbox.Office.edit;
import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.spring.Notifier;
import dev.thalweg.spring.internal.inbox.Office.Plan;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.text.TextEdit;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It also has the cases that do not depend on the database. */
@Tag("slow")
class H2InboxTest extends InboxContract {
    @Override
    DatabaseServer startServer(Path folder) {
        return null;
    }

    @Test
    void aReplyFromOfflineReachesTheAuthorsOfLaterComments() throws Exception {
        String thread = edit(plan, now -> now.start("ada", "Who drives?"));
        SharedDocument<Plan> bo = as("bo");
        bo.disconnect();
        bo.edit(now -> now.reply(thread, "bo", "From the train"));
        edit(plan, now -> now.reply(thread, "ada", "Anyone?"));
        edit(plan, now -> now.reply(thread, "cem", "Not me"));
        office.settle(plan);
        bo.connect();
        bo.synced().join();
        office.settle(plan);

        assertThat(office.list("cem")).containsExactly("* reply Bo From the train");
    }

    @Test
    void suggestionsReachWatchersAndTheirAuthorLearnsOfThreadsAndDecisions() throws Exception {
        settings.watchers.put(id, List.of("ada", "bo", "wim"));
        SharedDocument<Plan> bo = as("bo");
        change(bo, now -> Suggestions.by(author("bo"), now.text()).apply(
                List.of(new TextEdit.Retain(15, JsonObject.EMPTY), new TextEdit.Insert("about ", JsonObject.EMPTY))));
        String suggestion = bo.read(now -> Suggestions.list(now.text()).getFirst().id());
        office.settle(plan);
        assertThat(office.list("wim")).containsExactly("* suggestion");
        assertThat(office.entries("wim").getFirst().string("url")).contains("thalweg-thread=" + suggestion);
        assertThat(office.list("bo")).isEmpty();

        settings.watchers.clear();
        change(plan, now -> CommentsAccess.addImported(now.comments(), now.text(),
                new ImportedThread(suggestion + ".1", 15, 20, false,
                        List.of(new Comment("1", author("cem"), "Too vague", Instant.now(), null)))));
        office.settle(plan);
        change(as("ada"), now -> Suggestions.accept(now.text(), suggestion));
        office.settle(plan);
        assertThat(office.list("bo")).containsExactly("* decision", "* comment Cem Too vague");
        assertThat(office.list("wim")).isEmpty();
    }

    @Test
    void mentionsInTextsAreOneEntryWithoutWords() throws Exception {
        for (String user : List.of("bo", "bo", "ada")) {
            change(as("ada"), now -> now.text().insertMarker(1, 1, JsonObject.builder().put("$embed", "mention")
                    .put("$.id", user).put("$.label", user).put("$.key", UUID.randomUUID().toString()).build()));
        }
        office.settle(plan);

        assertThat(office.list("bo")).containsExactly("* mention");
        assertThat(office.list("ada")).isEmpty();
    }

    @Test
    void wordsThatWereRestoredOrErasedAwayAppearInNoListOrReminder() throws Exception {
        // A client keeps the state of a large document between reads.
        change(plan, now -> now.text().insertText(0, "A long text. ".repeat(25_000)));
        String thread = edit(plan, now -> now.start("ada", "@dan Call me"));
        int point = plan.sequenceNumber();
        edit(plan, now -> now.start("ada", "@bo @cem The password is swordfish"));
        change(plan, now -> now.comments().edit(thread,
                now.comments().thread(thread).orElseThrow().comments().getFirst().id(), "@dan @eva Call 555 0100",
                Plan.mentions("@dan @eva")));
        office.settle(plan);
        until(() -> office.list("bo").equals(List.of("* mention Ada @bo @cem The password is swordfish")));

        backend.restore(id, point, List.of("comments")).join();
        backend.eraseHistory(id).join();

        JsonObject state = office.state("bo", "entries=true");
        assertThat(state.array("entries").size()).isZero();
        assertThat(state.number("unread")).isZero();
        office.remindNow();
        assertThat(settings.reminded()).containsExactly("dan[@dan Call me]");
        assertThat(office.rows("user_id <> 'dan'")).isZero();
    }

    @Test
    void aReplacedUserHasTheNewName() throws Exception {
        SharedDocument<Plan> gil = as("gil");
        edit(gil, now -> now.start("gil", "@bo Goodbye"));
        gil.close();
        office.settle(plan);
        assertThat(office.list("bo")).containsExactly("* mention Gil @bo Goodbye");

        backend.replaceUser("gil", new Author("former-1", "Former member")).join();
        assertThat(office.list("bo")).containsExactly("* mention Former member @bo Goodbye");
    }

    @Test
    void aListHasTwentyEntriesAndSkipsWhatItCannotRead() throws Exception {
        edit(plan, now -> now.start("ada", "@bo Readable"));
        office.settle(plan);
        insert("missing", "reply");
        insert("thalweg://127.0.0.1:1/acme/other", "reply");
        insert(id, "reaction");
        assertThat(office.list("bo")).containsExactly("* mention Ada @bo Readable", "* reply", "* reply");

        for (int i = 0; i < 150; i++) {
            insert("plan-" + i, "decision");
        }
        settings.questions.set(0);
        assertThat(office.count("bo")).isEqualTo(20);
        assertThat(settings.questions.getAndSet(0)).isEqualTo(20);
        for (int i = 0; i < 150; i++) {
            settings.refused.add("bo plan-" + i);
        }
        assertThat(office.count("bo")).isPositive();
        assertThat(settings.questions).hasValue(100);
    }

    @Test
    void anInstanceWithoutWordsLeavesNoticesToOthers() throws Exception {
        insert(id, "notice");
        assertThat(office.list("bo")).isEmpty();
        assertThat(office.rows("reason = 'notice' and unread")).isOne();
        assertThatThrownBy(() -> office.context.getBean(Notifier.class).send("bo", id, "", "assigned"))
                .hasMessageContaining("Inbox.notices");
    }

    private void insert(String document, String reason) {
        office.update("insert into thalweg_inbox values ('acme', 'bo', '" + UUID.randomUUID() + "', '" + document
                + "', false, 't', 'c', '" + reason + "', 1, true, null, false)");
    }

    @Test
    void theRoutesNeedALoginACsrfTokenAndValidParameters() throws Exception {
        assertThat(office.get("", "/inbox").statusCode()).isEqualTo(401);
        assertThat(office.get("bo", "/inbox").headers().firstValue("cache-control")).hasValue("no-store");
        assertThat(office.post("bo", "upTo=1").statusCode()).isIn(401, 403);
        for (String form : List.of("upTo=soon", "upTo=-1", "ids=", "ids=%00",
                "ids=" + (UUID.randomUUID() + ",").repeat(1000) + id)) {
            assertThat(office.markRead("bo", form)).as(form).isEqualTo(400);
        }
        assertThat(office.get("bo", "/inbox?" + "document=a&".repeat(21)).body())
                .contains("21 documents, the limit is 20");
    }
}
