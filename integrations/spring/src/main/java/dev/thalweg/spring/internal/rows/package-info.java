/**
 * Keeps the documents of a {@link dev.thalweg.spring.RowLink} equal to their rows. {@code RowLinks} starts
 * a {@code RunningLink} for each bean. A {@code Table} describes the record, and a {@code Row} has its values on either
 * side. The executors named below are those of {@code LinkThreads}.
 *
 * <p><b>An edit</b> reaches {@code EditWriter} on the thread of the service's round, after all other checks.
 * {@code Difference} compares the form before and after it, and checks the options. {@code LinkedTables} then waits for
 * a {@code WriteCall}, which {@code Transactions} runs on {@code calls}, within the {@code ConnectionLimits}. There, a
 * {@code RowStore} locks and reads the rows, {@code Merge} applies the edit to them or finds a conflict, and the store
 * writes the result: {@code JpaStore} inside the application's hooks, or {@code CustomStore} with its queries. At
 * each flush, {@code WriteLocks} checks what Hibernate writes beyond the edit. The commit decides the edit. What the
 * application runs on that thread afterwards waits for its turn in the {@code WriteOrder}, and {@code CommitListeners}
 * watches it. {@code WriteConnection} ends a transaction that has exceeded its time limit.
 *
 * <p><b>A change of the table</b> is found by {@code Polls}, which {@code timer} starts once a second. On {@code polls},
 * it compares the rows with each {@code OpenForm}. If they differ, {@code Refresher} merges a draft with the rows into
 * the document, on {@code refreshes}. It runs on {@code requests} for {@code RowLink.refresh}, and on the caller's thread
 * for a token or {@code RowLink.prepare}, unless {@code Comparison} finds that the document needs no refresh. The queries
 * of all these steps run on {@code calls}, and {@code Outage} logs when they begin to fail.
 *
 * <p><b>A new row</b> can have the key of a lost one. {@code GeneratedKeys} reports the application's insertions to
 * {@code NewRows}, which looks for older documents on {@code insertions}, and has the service move them away.
 *
 * <p><b>A text</b> is a part of the document and a column of the root. {@code LinkedTexts} puts its export into the
 * {@code Row}, in the {@code TextFormat} of its column. The column can differ from that export, by its markup or through
 * a hook, so the {@code TextColumns} of each document remember which value an export stands for. They also compute the
 * value that an edit writes. {@code HookChanges} finds the words that a hook has removed or replaced.
 *
 * <p><b>Another release</b> may have written a document. At each refresh, {@code LinkedTree.update} upgrades the schema
 * of its tree, or rebuilds the tree if no upgrade is enough. {@code EditWriter} defers edits until then. It rejects those
 * for a part that only their author links, as its {@code LinkedScope} tells. {@code UnlinkedValues} are what the other
 * release has left; refreshes remove them once it has stopped, and {@code LinkErasure} also erases their history.
 */
@NullMarked
package dev.thalweg.spring.internal.rows;

import org.jspecify.annotations.NullMarked;
