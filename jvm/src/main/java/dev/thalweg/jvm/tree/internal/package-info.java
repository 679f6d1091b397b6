/** How records are stored, both as nodes of trees and as JSON values. */
@NullMarked
package dev.thalweg.jvm.tree.internal;

import org.jspecify.annotations.NullMarked;
