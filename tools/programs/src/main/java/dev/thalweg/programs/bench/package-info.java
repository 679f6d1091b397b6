/** Browser programs for benchmarks. Each has a method that prepares the work and one that is measured. */
@NullMarked
package dev.thalweg.programs.bench;

import org.jspecify.annotations.NullMarked;
