package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.model.NormalizedValues;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenFormTest {
    private final OpenForm form = new OpenForm(new DocumentKey("acme", "owner-1"));
    private final Table table = Table.of(LinkDefinition.of(Clinic.link("owner-")));

    @Test
    void aRefreshDoesNotReplaceTheRowsOfALaterEdit() {
        Row refreshed = new Row(table);
        form.refreshed(form.shown(), refreshed);
        assertThat(form.shown()).isSameAs(refreshed);
        Row edited = new Row(table);
        form.edited(edited);
        form.refreshed(refreshed, new Row(table));
        assertThat(form.shown()).isSameAs(edited);
    }

    @Test
    void oneOfManyThreadsBeginsARefreshOrARevocation() {
        assertThat(IntStream.range(0, 1000).parallel().filter(each -> form.beginRefresh()).count()).isOne();
        assertThat(IntStream.range(0, 1000).parallel().filter(each -> form.beginRevocation()).count()).isOne();
        form.endRefresh(false);
        assertThat(form.beginRefresh()).isTrue();
        form.allowRevocation();
        assertThat(form.beginRevocation()).isTrue();
    }

    @Test
    void refusedRefreshesBecomeRarerUntilOneIsStored() {
        List<Integer> pauses = new ArrayList<>();
        for (int refresh = 0; refresh < 9; refresh++) {
            int polls = 0;
            while (!form.beginRefresh()) {
                polls++;
            }
            pauses.add(polls);
            form.endRefresh(refresh < 7);
        }
        assertThat(pauses).containsExactly(0, 1, 3, 7, 15, 31, 60, 60, 0);
    }

    @Test
    void textsAreDeferredUntilTheLastUrgentRefreshHasEndedOrFailed() {
        boolean deferred = form.refreshUrgently(() -> form.refreshUrgently(form::defersTexts) && form.defersTexts());
        assertThat(deferred).isTrue();
        assertThatIllegalStateException().isThrownBy(() -> form.refreshUrgently(() -> {
            throw new IllegalStateException();
        }));
        assertThat(form.defersTexts()).isFalse();
    }

    @Test
    void aLaterTokenDoesNotHideThatEarlierOnesHaveOtherRights() {
        form.tokenIssued(Set.of());
        form.tokenIssued(Set.of("body"));
        assertThat(form.updateUneditable(Set.of("body"))).isTrue();
        assertThat(form.updateUneditable(Set.of("body"))).isFalse();
        assertThat(form.uneditable()).containsExactly("body");
    }

    @Test
    void theFirstComparisonOfTheTextsRevokesNothing() {
        assertThat(form.uneditable()).isEmpty();
        assertThat(form.updateUneditable(Set.of("body"))).isFalse();
    }

    @Test
    void repeatedDeferralsAreReportedOnceUntilTheNextCommit() {
        for (int round = 0; round < 2; round++) {
            assertThat(IntStream.rangeClosed(1, 9).filter(each -> form.deferred())).containsExactly(3);
            form.committed(NormalizedValues.NONE);
        }
    }

    @Test
    void aFormIsUnreadableUntilAReadSucceeds() {
        form.readFailed();
        form.allowRevocation();
        form.edited(new Row(table));
        assertThat(form.isUnreadable()).isTrue();
        form.readSucceeded();
        assertThat(form.isUnreadable()).isFalse();
    }

    @Test
    void tokensTrustTheShownRowsOnlyUntilTheNextRefresh() {
        Row stored = new Row(table);
        form.foundComplete(null, stored);
        assertThat(form.shownIfComplete()).isSameAs(stored);
        Row edited = new Row(table);
        form.edited(edited);
        assertThat(form.shownIfComplete()).isSameAs(edited);
        form.refreshAccepted(new Row(table));
        assertThat(form.shownIfComplete()).isNull();
        // This comparison has read the document before that refresh.
        form.foundComplete(edited, edited);
        assertThat(form.shownIfComplete()).isNull();
    }
}
