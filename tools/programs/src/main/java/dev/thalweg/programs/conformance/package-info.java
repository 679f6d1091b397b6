/**
 * The conformance program: it runs the scenarios of {@code testkit} in a browser, so that tests can compare the results
 * with those on the JVM. Start with {@link dev.thalweg.programs.conformance.Conformance}.
 */
@NullMarked
package dev.thalweg.programs.conformance;

import org.jspecify.annotations.NullMarked;
