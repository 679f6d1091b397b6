/**
 * The client for service documents. Start with {@link dev.thalweg.container.Container}. A container uses one thread and has
 * no clock, sockets or randomness of its own; see {@link dev.thalweg.container.ContainerServices}.
 *
 * <p>The classes by their job, each list beginning with the one to read first:
 *
 * <dl>
 * <dt>Opening and creating
 * <dd>{@code Loader}, {@code NamedDocuments}, {@code Attaching}, {@code InitialObjects}, {@code PartAdditions}
 * <dt>Contents
 * <dd>{@code DataStores}, {@code Channel}, {@code Creation}, {@code AttachmentBlobs}, {@code DocumentFormat}
 * <dt>Connection
 * <dd>{@code Connection}, {@code Audience}, {@code Quorum}, {@code Signals}
 * <dt>Sending
 * <dd>{@code Submissions}, {@code Outbox}, {@code PendingState}, {@code OpCompressor}, {@code ResubmissionWork}
 * <dt>Receiving
 * <dd>{@code DeltaManager}, {@code Inbound}, {@code MessageDecoder}, {@code RecentBatches}
 * <dt>Rejections and returned work
 * <dd>{@code Nacks}, {@code Withdrawing}, {@code Deferrals}, {@code SendWindow}, {@code Returns}, {@code DeletedWork}
 * <dt>A log that was deleted, restored or erased
 * <dd>{@code Replacing}, {@code LogIdentity}, {@code Reloading}
 * <dt>Stores on devices
 * <dd>{@code StoredContainer}, {@code StoredOpening}, {@code StoreWriter}, {@code StoreSlot}, {@code StashedEdits},
 * {@code OtherSlots}, {@code Handover}
 * <dt>Summaries
 * <dd>{@code Summarizer}, {@code SummaryWriter}, {@code AutomaticSummaries}, {@code Election}
 * <dt>The service's replica
 * <dd>{@code ContainerReplica}, {@code ReplicaChecks}, {@code ContainerSummaries}, {@code ContainerPast},
 * {@code Garbage}, {@code RecentCopies}
 * <dt>Versions and drafts
 * <dd>{@code DocumentVersions}, {@code EarlierVersion}, {@code VersionCopy}, {@code OpenDraft}, {@code DraftMerge}
 * </dl>
 */
@NullMarked
package dev.thalweg.container;

import org.jspecify.annotations.NullMarked;
