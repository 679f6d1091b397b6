/**
 * Local-first documents among peers that do not trust each other.
 *
 * <p>Start with {@link dev.thalweg.byzantine.SignedReplica}. Edits are distributed as signed entries, which refer to their
 * parents by hash. Replicas detect authors who send different histories to different peers (equivocation) and still
 * converge.
 *
 * <p>Keys and signatures come from the platform through {@code Signer} and {@code Verifier}. Built on {@code eventgraph}.
 *
 * <p>If an author signs two entries with the same number, both branches are kept, because honest peers may have built
 * on either. Further entries of that author are accepted for the same reason. The application decides whom to exclude,
 * with the proof of equivocation.
 *
 * <p>To edit a signed text at a service, a {@code SignedReplica} with {@code JvmSigner} and {@code JvmSignatures} takes
 * part in the document through a {@code SignedPeer} and a {@code SyncSession}. Give the replica the name that the
 * document has at the service.
 */
/*
 * Such a proof makes SignedReplica rebuild the document once. Naming agents by hash from the beginning would avoid
 * that, but each entry would then be an agent of its own, and all texts would be stored less compactly.
 */
@NullMarked
package dev.thalweg.byzantine;

import org.jspecify.annotations.NullMarked;
