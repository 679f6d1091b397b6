/** The S3 client of the production jar and of the starter. */
@NullMarked
package dev.thalweg.s3.internal;

import org.jspecify.annotations.NullMarked;
