/** The list of all data structures, and how an update finds the stored parts of a value, for trees and for JSON. */
@NullMarked
package dev.thalweg.schema.internal;

import org.jspecify.annotations.NullMarked;
