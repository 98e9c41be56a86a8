/** Multipart uploads, and uploads from forms. */
package io.kittenfs.s3.uploads;
