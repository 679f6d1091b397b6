/** What the packages of this module share. */
@NullMarked
package dev.thalweg.jvm.internal;

import org.jspecify.annotations.NullMarked;
