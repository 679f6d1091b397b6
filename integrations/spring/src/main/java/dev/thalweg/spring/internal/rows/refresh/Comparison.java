package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.LinkedTree;
import dev.thalweg.spring.internal.rows.OpenForm;
import dev.thalweg.spring.internal.rows.model.Row;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the documents that a refresh would not change, without the client and the draft of one. Blocks. Thread-safe. */
public final class Comparison {
    private final Replicas replicas;
    private final LinkedTree tree;
    private final LinkedTables tables;
    private final Refresher refresher;

    public Comparison(Replicas replicas, LinkedTree tree, LinkedTables tables, Refresher refresher) {
        this.replicas = replicas;
        this.tree = tree;
        this.tables = tables;
        this.refresher = refresher;
    }

    /** Does what {@link Refresher#refresh} does, for a document that has probably not changed. */
    public Refresher.Result refreshIfChanged(OpenForm form, boolean opens) {
        Refresher.Result result = compare(form);
        return result != null ? result : refresher.refresh(form, opens);
    }

    /** Returns null if the document needs a refresh, or if only a refresh can tell. */
    Refresher.@Nullable Result compare(OpenForm form) {
        DocumentKey document = form.document();
        if (!tables.hasKey(document) || !refresher.canRefresh(document)) {
            return null;
        }
        Row earlier = form.shown();
        Row known = form.shownIfComplete();
        Row shown = known != null ? known : read(document);
        if (shown == null) {
            return null;
        }
        Row rows = tables.load(List.of(document)).get(document);
        if (rows == null) {
            return new Refresher.Missing();
        }
        if (!shown.matches(rows) || !shown.table.texts.keySet().stream()
                .allMatch(text -> form.texts().agrees(text, shown.text(text), rows.text(text)))) {
            return null;
        }
        if (known == null) {
            form.foundComplete(earlier, shown);
        }
        return new Refresher.Current(shown, form.texts().uneditable(shown, rows));
    }

    /* Returns the rows that the stored document shows, or null unless it has all parts and the record's schema, and is settled. */
    private @Nullable Row read(DocumentKey document) {
        try {
            ContainerReplica replica = replicas.read(document);
            if (replica == null || replica.unreadable(null) != null || !tree.isComplete(replica.container())
                    || !refresher.isSettled(replica.container())) {
                return null;
            }
            refresher.warnOfUnlinked(document, replica.container());
            return tree.read(replica.container(), null, Set.of());
        } catch (StoreException | ProtocolException | RuntimeException e) {
            // The refresh reports it.
            return null;
        }
    }
}
