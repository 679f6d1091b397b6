/** What the packages of this module share. It is not API. */
@NullMarked
package dev.thalweg.jvm.internal;

import org.jspecify.annotations.NullMarked;
