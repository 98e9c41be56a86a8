/**
 * The protocol of S3 on every node, for requests that are signed as AWS does. A bucket is the first
 * segment of a key, so {@code s3://photos/cat.jpg} is {@code /kv/photos/cat.jpg}. {@code
 * Signatures} checks a request, {@code Signature} its age.
 */
package io.kittenfs.s3;
