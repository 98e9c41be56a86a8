/** The operations on buckets and objects, and who may run them. */
package io.kittenfs.s3.operations;
