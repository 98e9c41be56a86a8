/** The requests, errors and XML of S3. */
package io.kittenfs.s3.protocol;
