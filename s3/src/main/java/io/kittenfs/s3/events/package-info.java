/** The feed of changes in the format of S3 and MinIO. */
package io.kittenfs.s3.events;
