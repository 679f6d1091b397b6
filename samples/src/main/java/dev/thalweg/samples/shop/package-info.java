/** Carts, stock and a projection on three nodes. Start with {@link dev.thalweg.samples.shop.Shop}. */
@NullMarked
package dev.thalweg.samples.shop;

import org.jspecify.annotations.NullMarked;
