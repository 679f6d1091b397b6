package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.LinkThreads;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.OpenForm;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.text.MarkupHistories;
import dev.thalweg.spring.internal.rows.text.MarkupRemovals;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the open documents of one link with their rows, and refreshes those that differ. Thread-safe. */
public final class Polls {
    private static final int MAX_KEYS = 500;

    private final String prefix;
    private final Map<DocumentKey, OpenForm> open;
    private final LinkedTables tables;
    private final Refresher refresher;
    private final Comparison comparison;
    private final Problems problems;
    private final LinkThreads threads;
    private final MarkupHistories histories;
    private final Set<String> busyTenants = ConcurrentHashMap.newKeySet();

    /** @param open the documents of all links */
    public Polls(String prefix, Map<DocumentKey, OpenForm> open, LinkedTables tables, Refresher refresher,
            Comparison comparison, Problems problems, LinkThreads threads) {
        this.prefix = prefix;
        this.open = open;
        this.tables = tables;
        this.refresher = refresher;
        this.comparison = comparison;
        this.problems = problems;
        this.threads = threads;
        histories = new MarkupHistories(tables, refresher);
    }

    /** Returns what is known about a document, which is nothing if it has just been unloaded. */
    public OpenForm form(DocumentKey document) {
        return Objects.requireNonNullElseGet(open.get(document), () -> new OpenForm(document));
    }

    /** Called for each accepted edit of the record. */
    public void shows(DocumentKey document, @Nullable Row rows, boolean isRefresh) {
        if (isRefresh) {
            form(document).refreshAccepted(rows);
        } else {
            form(document).edited(rows);
        }
    }

    /** Returns the same as {@link #form}, with the markup that edits have removed. Blocks. */
    public OpenForm formWithMarkup(DocumentKey document) {
        OpenForm form = form(document);
        histories.read(form);
        return form;
    }

    /**
     * Called when the tables have an edit of texts. If it has removed markup, this stores that before the author sees
     * "Saved".
     *
     * @param began when the checks of the edit began, in nanoseconds
     */
    public void afterTextEdit(DocumentKey document, MarkupRemovals.Batch edit, long began) {
        OpenForm form = form(document);
        if (form.texts().committed(edit)) {
            long left = tables.limit().millis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            // The service would defer an edit that takes longer, although the tables have it.
            CompletableFuture.runAsync(() -> saveMarkup(form), threads.calls)
                    .completeOnTimeout(null, left, TimeUnit.MILLISECONDS).join();
        }
    }

    /** Starts a poll for each tenant whose last one has ended, and stores the markup that edits have removed. */
    public void start() {
        forms().collect(Collectors.groupingBy(form -> form.document().tenantId())).forEach((tenantId, forms) -> {
            if (busyTenants.add(tenantId)) {
                threads.polls.execute(() -> poll(tenantId, forms));
            }
        });
        saveMarkup(MarkupHistories.DELAY, threads.refreshes);
    }

    /** Stores the markup that edits have removed, before the application stops. */
    public void stop() {
        saveMarkup(Duration.ZERO, Runnable::run);
    }

    private Stream<OpenForm> forms() {
        return open.values().stream()
                .filter(form -> form.document().documentId().startsWith(prefix) && tables.hasKey(form.document()));
    }

    private void saveMarkup(Duration delay, Executor executor) {
        forms().filter(form -> form.texts().histories.beginSave(delay))
                .forEach(form -> executor.execute(() -> saveMarkup(form)));
    }

    private void saveMarkup(OpenForm form) {
        histories.save(form, () -> form.equals(open.get(form.document())));
    }

    private void poll(String tenantId, List<OpenForm> forms) {
        String subject = tenantId + "/" + prefix + "*";
        try {
            forms.stream().filter(OpenForm::isUnreadable).forEach(this::refreshSoon);
            forms.stream().filter(form -> !form.isUnreadable()).gather(Gatherers.windowFixed(MAX_KEYS))
                    .forEach(this::compare);
            problems.clear(subject);
        } catch (RuntimeException e) {
            var _ = problems.report(subject, e);
        } finally {
            busyTenants.remove(tenantId);
        }
    }

    private void compare(List<OpenForm> forms) {
        Map<OpenForm, @Nullable Row> earlier = new HashMap<>();
        forms.forEach(form -> earlier.put(form, form.shown()));
        Map<DocumentKey, Row> stored;
        try {
            stored = tables.load(forms.stream().map(OpenForm::document).toList());
        } catch (RuntimeException e) {
            if (Failures.isTransient(e)) {
                throw e;
            } else if (forms.size() == 1) {
                refreshSoon(forms.getFirst());
            } else {
                compare(forms.subList(0, forms.size() / 2));
                compare(forms.subList(forms.size() / 2, forms.size()));
            }
            return;
        }
        for (OpenForm form : forms) {
            Row rows = stored.get(form.document());
            Row shown = form.shown();
            if (rows == null) {
                close(form);
                continue;
            }
            form.allowRevocation();
            if (shown == null || !shown.matches(rows) || lacksText(form, earlier.get(form), shown, rows)) {
                refreshSoon(form);
            } else {
                updateRights(form, form.texts().uneditable(shown, rows));
                problems.clear(form.document());
            }
        }
    }

    /* A text that was edited during the query may be newer than its result, and that write has compared the column. */
    private static boolean lacksText(OpenForm form, @Nullable Row earlier, Row shown, Row stored) {
        return shown.table.texts.keySet().stream()
                .anyMatch(text -> (earlier == null || earlier.text(text).equals(shown.text(text)))
                        && !form.texts().knows(text, shown.text(text), stored.text(text)));
    }

    private void updateRights(OpenForm form, Set<String> uneditable) {
        if (form.updateUneditable(uneditable)) {
            close(form);
        }
    }

    /** Starts the refresh of a document whose tree does not fit the record. Returns false if none could rebuild it. */
    public boolean rebuildSoon(DocumentKey document) {
        OpenForm form = form(document);
        if (form.isClosed() || !tables.hasKey(document) || !refresher.canRefresh(document)) {
            return false;
        }
        refreshSoon(form);
        return true;
    }

    public void refreshSoon(OpenForm form) {
        if (form.beginRefresh()) {
            threads.refreshes.execute(() -> refresh(form));
        }
    }

    private void refresh(OpenForm form) {
        Row earlier = form.shown();
        boolean refused = false;
        try {
            // A document that has just been loaded has usually been refreshed for a token.
            Refresher.Result result = earlier == null ? comparison.refreshIfChanged(form, false)
                    : refresher.refresh(form, false);
            if (result instanceof Refresher.Current current) {
                form.refreshed(earlier, current.rows());
                updateRights(form, current.uneditable());
            }
            form.readSucceeded();
            problems.clear(form.document());
        } catch (RuntimeException e) {
            refused = e instanceof ServiceException;
            if (problems.report(form.document(), e).failure().code() == Problems.UNREADABLE) {
                form.readFailed();
                close(form);
            }
        } finally {
            form.endRefresh(refused);
        }
    }

    private void close(OpenForm form) {
        if (form.beginRevocation()) {
            threads.calls.execute(() -> {
                try {
                    refresher.closeForms(form.document());
                } catch (ServerException e) {
                    // The next poll tries again. Edits are rejected in any case.
                    form.allowRevocation();
                }
            });
        }
    }
}
