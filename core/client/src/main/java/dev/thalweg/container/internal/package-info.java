/**
 * The runtime of a container. It has layers, and a layer uses only those before it in this list, which {@code
 * PackageCyclesTest} checks:
 *
 * <ol>
 * <li>{@code format} reads and writes messages and summaries.
 * <li>{@code connection} connects to the service, and delivers its messages in order.
 * <li>{@code edits} has the channels, and sends their operations.
 * <li>{@code work} takes back the edits that must not be stored, and collects them for their author.
 * <li>{@code summary} writes summaries.
 * <li>{@code inbound} reacts to what the service sends.
 * <li>This package creates, loads and replaces containers.
 * <li>{@code replica}, {@code versions} and {@code device} are features that work with whole containers.
 * </ol>
 *
 * <p>Start with {@code ContainerRuntime}. It creates the objects of the first six layers, and passes each the neighbours that it
 * needs. A layer calls a later one only through an interface of its own, such as {@code ConnectionHandler}.
 *
 * <p>The other classes of this package make a container from something else:
 *
 * <dl>
 * <dt>From a schema or from the service
 * <dd>{@code Loader}, {@code NamedDocuments}, {@code Attaching}, {@code PartAdditions}
 * <dt>From a container whose log was deleted, restored or erased
 * <dd>{@code Replacing}, {@code EditTransfer}
 * <dt>From a stored copy
 * <dd>{@code Replay}, {@code StoredBatches}, {@code ConflictingBatches}
 * <dt>For the state that shows returned work
 * <dd>{@code ReturnedStates}, {@code PresentState}
 * </dl>
 */
@NullMarked
package dev.thalweg.container.internal;

import org.jspecify.annotations.NullMarked;
