/**
 * Programs whose compiled size is measured. They represent small applications without the demo page; each exports the
 * methods that it uses, because the compiler removes everything else.
 */
@NullMarked
package dev.thalweg.programs.size;

import org.jspecify.annotations.NullMarked;
