/**
 * The ZIP package of a Word file and the vocabulary of its XML.
 *
 * <p>{@code Archive} inflates the parts, and {@code PackageReader} parses each into an {@code Element}, within each
 * {@code Limit}. {@code Origin} has our custom properties. {@code StyleSheet}, {@code Marks}, {@code Colors} and
 * {@code Links} interpret formats, and {@code Picture} and {@code Orientation} the headers of pictures.
 * {@code Omissions} collects what is left out.
 *
 * <p>A new file starts with a {@code Template}, whose parts are edited as a {@code Dom}. {@code Xml} escapes its text,
 * and {@code PackageWriter} writes its parts.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.ooxml;

import org.jspecify.annotations.NullMarked;
