/** The S3 client of the production jar and of the starter. Not API. */
@NullMarked
package dev.thalweg.s3.internal;

import org.jspecify.annotations.NullMarked;
