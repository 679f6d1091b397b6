/** How records are stored, both as nodes of trees and as JSON values. It is not API. */
@NullMarked
package dev.thalweg.jvm.tree.internal;

import org.jspecify.annotations.NullMarked;
