/**
 * Test doubles for the interfaces of {@code dev.thalweg.platform}, such as {@link RecordedOutcome}, and
 * {@link InstalledProgram}. Depends only on {@code core/base}, so that the tests of every other module can use it.
 */
@NullMarked
package dev.thalweg.fakes;

import org.jspecify.annotations.NullMarked;
