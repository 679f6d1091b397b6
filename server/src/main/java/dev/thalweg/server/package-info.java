/**
 * The collaboration service as a library. Start with {@link dev.thalweg.server.ThalwegServer};
 * {@link dev.thalweg.server.ServerSettings} and {@link dev.thalweg.server.Limit} configure it.
 *
 * <h2>Checks of edits</h2>
 *
 * <p>The service applies each batch of operations to its replica of the document before it stores the batch. A client
 * keeps a deferred batch, and sends it again later.
 *
 * <p>The service rejects a batch that:
 *
 * <ul>
 * <li>has an operation that a known structure cannot decode or apply, or that names a structure which does not exist;
 * <li>gives the id of an attachment other content;
 * <li>decides on a suggestion that has been decided or changed;
 * <li>exceeds the size limit of a document;
 * <li>has the {@code batchId} of a recent batch, which would close all clients. This nack has the code 409.
 * </ul>
 *
 * <p>Besides the cases of the limits and quotas, it defers a batch with a nack 429 if that batch:
 *
 * <ul>
 * <li>uses an id session or batch id of another user who is connected;
 * <li>would destroy what its author has not seen, and its client then returns it;
 * <li>may bring back what is back already, or adds an attachment whose bytes are gone, and its client can correct it;
 * <li>makes a check throw or exceed {@code check-time}. The service logs and counts these cases.
 * </ul>
 *
 * <p>It stores a batch unchecked if that batch:
 *
 * <ul>
 * <li>edits an unknown or quarantined structure, has an unknown version or an unknown type of runtime operation, or
 *     exceeds Thalweg's limits of depth;
 * <li>belongs to a document whose summary cannot be read, or that is too large for a replica. Its chunks are then not
 *     buffered. If a rule or a limited token requires a check, the batch is deferred instead.
 * </ul>
 *
 * <h2>Summaries</h2>
 *
 * <p>A summary stores each changed structure completely, so a summary for every few keystrokes in a long text would
 * take far more space than the operations. The service therefore waits for operations in proportion to the size of the
 * last summary. The table in docs/reference/service.md has the rules. Its first two rules pause while a client of the
 * type {@code summarizer} is connected, such as the one that Fluid's clients start.
 *
 * <p>The service leaves out a summary of more than 32 KiB if it would be more than eight times as large as the messages
 * since the last one, and these have only inserted into strings. Any other edit can delete content, which tokens with a
 * limited history could read until the next summary, so such an edit always leads to a summary. With {@code retention},
 * the service leaves out no summary. With {@code collect-after}, it always writes the one after the last client has
 * left.
 *
 * <p>Edits of a small document wait until its summary is stored, which takes milliseconds. Edits of a large document
 * wait only while the changed structures are copied from the replica. The figures are in tools/bench/more.md.
 *
 * <p>Each view of a document stores a join and a leave, which later clients would have to read. So the service also
 * writes a summary after 200 such messages, and two more for each connected client. If no operation follows the
 * previous summary, the new one is no version, and causes no event or webhook. Retention and tokens with a limited
 * history ignore it.
 *
 * <p>If the service cannot read a changed structure, it leaves the summaries to the clients. It accepts a client's
 * summary only if that loads and has the content of the replica. Otherwise the {@code summaryNack} names the first
 * difference, and the previous summary stays the latest.
 */
@NullMarked
package dev.thalweg.server;

import org.jspecify.annotations.NullMarked;
