/**
 * What the kinds of replication share, and the rules of the stores in which clients keep documents on a device: keys,
 * owners and clearing. Start with {@link dev.thalweg.replication.internal.DeviceStore}.
 */
@NullMarked
package dev.thalweg.replication.internal;

import org.jspecify.annotations.NullMarked;
