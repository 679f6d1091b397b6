/**
 * Copies, backs up, verifies and restores all data of a service. Start with
 * {@link dev.thalweg.service.internal.backup.Backup}.
 */
@NullMarked
package dev.thalweg.service.internal.backup;

import org.jspecify.annotations.NullMarked;
