/** What the modules share about failures and time. {@link RetryPolicy} decides which errors are permanent. */
@NullMarked
package dev.thalweg.platform.internal;

import org.jspecify.annotations.NullMarked;
