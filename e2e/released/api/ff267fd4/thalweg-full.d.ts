/**
 * Everything of `thalweg`, and the data structures that are too large for it. A program imports one of the two: their classes
 * have the same names, but objects of one cannot be passed to the other.
 */
export * from "./thalweg.js";
export * from "./thalweg-matrix.js";
export * from "./thalweg-string.js";
export * from "./thalweg-text.js";
export * from "./thalweg-tree.js";
export type { Attributes, Edit } from "./thalweg-local.js";
