/**
 * The rules of the stores in which clients keep documents on a device: keys, owners and clearing. Start with
 * {@link dev.thalweg.replication.internal.DeviceStore}. Not part of the API.
 */
@NullMarked
package dev.thalweg.replication.internal;

import org.jspecify.annotations.NullMarked;
