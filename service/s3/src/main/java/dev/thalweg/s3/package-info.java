/** Attachments in an S3 bucket. Start with {@link dev.thalweg.s3.S3AttachmentStore}. */
@NullMarked
package dev.thalweg.s3;

import org.jspecify.annotations.NullMarked;
