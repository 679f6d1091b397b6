package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.hotel.Hotel.Booking;
import dev.thalweg.spring.test.TestClients;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Listeners that run after the commit, and wait for an edit of their own form. The links have five connections. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class ListenerEditsTest {
    record Stay(int night) {}

    private static final DocumentType<TypedTree<Stay>> TYPE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("hotel", Stay.class)));
    private static final String OUT_OF_ORDER = "run before those of earlier edits";

    static class Links {
        /* By booking, the nights whose listeners have ended. */
        final Map<Long, List<Integer>> notified = new ConcurrentHashMap<>();
        volatile LongConsumer afterFirstEdit;

        @Bean
        RowLink bookings() {
            return RowLink.of("booking-", TYPE, Stay.class, Booking.class).around(Booking.class,
                    (booking, edit, write) -> {
                        edit.run();
                        TransactionSynchronizationManager.registerSynchronization(listener(booking.id, booking.night));
                    });
        }

        private TransactionSynchronization listener(long booking, int night) {
            return new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    if (night == 1) {
                        afterFirstEdit.accept(booking);
                    }
                    notified.computeIfAbsent(booking, absent -> new CopyOnWriteArrayList<>()).add(night);
                }
            };
        }
    }

    private ConfigurableApplicationContext application;
    private Links links;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private CompletableFuture<Boolean> resume;

    @BeforeAll
    void start() {
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:listeners");
        links = application.getBean(Links.class);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @BeforeEach
    void logIn() {
        user = application.getBean(TestClients.class).of("ada");
        resume = new CompletableFuture<>();
    }

    @AfterEach
    void logOut() {
        resume.complete(true);
        user.close();
    }

    private SharedDocument<TypedTree<Stay>> open(long booking) {
        sql.update("insert into booking (id, night) values (?, 0)", booking);
        return result(user.open("booking-" + booking, TYPE));
    }

    private static void enter(SharedDocument<TypedTree<Stay>> form, int... nights) {
        IntStream.of(nights).forEach(night -> save(form, tree -> tree.root().set("night", night)));
    }

    private void enterAsApplication(long booking, int... nights) {
        try (var form = result(application.getBean(ThalwegClient.class).openExisting("booking-" + booking, TYPE))) {
            enter(form, nights);
        }
    }

    private void editAfterResuming(int... nights) {
        links.afterFirstEdit = booking -> {
            result(resume);
            enterAsApplication(booking, nights);
        };
    }

    private List<Integer> notified(long booking, int count) {
        soon().until(() -> links.notified.getOrDefault(booking, List.of()).size() == count);
        return links.notified.get(booking);
    }

    @Test
    void aListenerEditsItsFormWhileAUsersEditWaitsAndAllListenersKeepTheirOrder() {
        editAfterResuming(3, 4);
        var form = open(1);
        enter(form, 1, 2);
        resume.complete(true);
        assertThat(notified(1, 4)).containsExactly(1, 2, 3, 4);
        enter(form, 5);
        assertThat(notified(1, 5)).endsWith(5);
    }

    @Test
    void aSlowListenerDefersPagesAndKeepsTheOrderWhileConnectionsAreLeft(CapturedOutput log) {
        links.afterFirstEdit = booking -> result(resume);
        var form = open(2);
        enter(form, 1, 2);
        enterAsApplication(2, 3);
        soon().until(() -> form.read(tree -> tree.root().value()).night() == 3);
        List<Integer> deferrals = new CopyOnWriteArrayList<>();
        form.onDeferredEdit(deferred -> deferrals.add(deferred == null ? 0 : deferred.attempts()));
        form.edit(tree -> tree.root().set("night", 4));
        // Three attempts take longer than the ten seconds after which a listener counts as stuck.
        soon().until(() -> deferrals.contains(3));
        assertThat(links.notified).doesNotContainKey(2L);
        resume.complete(true);
        assertThat(notified(2, 4)).containsExactly(1, 2, 3, 4);
        assertThat(log).doesNotContain("booking-2 " + OUT_OF_ORDER);
    }

    @Test
    void aListenerWithMoreEditsThanConnectionsEndsAndTheLostOrderIsLogged(CapturedOutput log) {
        editAfterResuming(3, 4, 5, 6, 7, 8);
        enter(open(3), 1, 2);
        resume.complete(true);
        assertThat(notified(3, 8)).containsSubsequence(1, 2).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(log).contains("booking-3 " + OUT_OF_ORDER);
    }

    @Test
    void listenersThatHoldAllConnectionsCanEditTheirForms() {
        editAfterResuming(3);
        var forms = List.of(open(4), open(5), open(6));
        enter(forms.get(0), 1, 2);
        enter(forms.get(1), 1, 2);
        enter(forms.get(2), 1);
        resume.complete(true);
        assertThat(notified(4, 3)).containsSubsequence(1, 2).contains(3);
        assertThat(notified(5, 3)).containsSubsequence(1, 2).contains(3);
        assertThat(notified(6, 2)).contains(1, 3);
        assertThat(sql.queryForList("select night from booking where id in (4, 5, 6)", Integer.class))
                .containsExactly(3, 3, 3);
    }
}
