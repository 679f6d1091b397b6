/** A cooperative survival game: its rules, its loop, and the two programs that run the loop. */
@NullMarked
package dev.thalweg.game;

import org.jspecify.annotations.NullMarked;
