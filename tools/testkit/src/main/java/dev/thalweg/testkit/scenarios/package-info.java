/** Deterministic scenarios with which the compilation targets are compared. */
@NullMarked
package dev.thalweg.testkit.scenarios;

import org.jspecify.annotations.NullMarked;
