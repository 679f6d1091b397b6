/**
 * The runtime of a container. Start with {@code ContainerRuntime}, which holds its parts. Sending, receiving and
 * channels call each other, so they share this package. The subpackages have what only some containers need, and also
 * call back into the runtime.
 *
 * <p>The classes by their job, each list beginning with the one to read first:
 *
 * <dl>
 * <dt>Opening and creating
 * <dd>{@code Loader}, {@code NamedDocuments}, {@code Attaching}, {@code InitialObjects}, {@code PartAdditions}
 * <dt>Contents
 * <dd>{@code DataStores}, {@code Channel}, {@code Creation}, {@code AttachmentBlobs}, {@code DocumentFormat}
 * <dt>Connection
 * <dd>{@code Connection}, {@code AudienceState}, {@code QuorumState}, {@code Signals}
 * <dt>Sending
 * <dd>{@code Submissions}, {@code Outbox}, {@code PendingState}, {@code OpCompressor}, {@code ResubmissionWork}
 * <dt>Receiving
 * <dd>{@code DeltaManager}, {@code Inbound}, {@code MessageDecoder}, {@code RecentBatches}
 * <dt>Rejections and late edits
 * <dd>{@code Nacks}, {@code Withdrawing}, {@code Deferrals}, {@code SendWindow}, {@code LateEdits}
 * <dt>A log that was deleted, restored or erased
 * <dd>{@code Replacing}, {@code LogIdentity}, {@code Reloading}
 * </dl>
 */
@NullMarked
package dev.thalweg.container.internal;

import org.jspecify.annotations.NullMarked;
