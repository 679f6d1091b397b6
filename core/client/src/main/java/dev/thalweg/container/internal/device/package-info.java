/**
 * Keeps a container and its pending edits on the device. Start with {@code StoredContainer} for a store, and with
 * {@code TabWork} for a tab without one.
 *
 * <p>No edit is applied twice, also after a crash and in a copied or restored store. Rarely, another tab or a copy
 * sends stored edits in a form that a container cannot match, for example while another user edits the same string. The
 * document is then loaded again with the cause {@code outdated}, and the later pending edits are sent. Those whose
 * positions cannot be determined are reported as unsent. If loading fails for a reason that may pass, the container
 * keeps its edits and tries again. Each failure causes the event {@code reconnectScheduled}, and one with the status
 * 410 also logs a warning. Edits that are rejected when they are repeated, or whose place is deleted meanwhile, become
 * returned work.
 *
 * <p>In a browser without a store, {@code TabRecord} keeps the description of {@code TabWork} in the session storage,
 * and {@code TabRestore} replays it after a reload. {@code TabBacklog} finds the records of documents that are not
 * open, and {@code StoredSenders} sends them. {@code DocumentUser} decides whose stored work is opened.
 */
@NullMarked
package dev.thalweg.container.internal.device;

import org.jspecify.annotations.NullMarked;
