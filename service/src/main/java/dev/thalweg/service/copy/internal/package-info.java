/** The checks and statements that copies, exports and backups share. No API. */
@NullMarked
package dev.thalweg.service.copy.internal;

import org.jspecify.annotations.NullMarked;
