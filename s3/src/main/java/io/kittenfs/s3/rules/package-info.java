/** Bucket policies and lifecycle rules. */
package io.kittenfs.s3.rules;
