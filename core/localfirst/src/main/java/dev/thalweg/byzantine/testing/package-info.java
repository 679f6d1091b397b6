/**
 * Hashes and signatures without cryptography, for tests of applications with signed documents. Start with
 * {@link dev.thalweg.byzantine.testing.InsecureSigning}.
 */
@NullMarked
package dev.thalweg.byzantine.testing;

import org.jspecify.annotations.NullMarked;
