/** The settings of buckets, and what a write must obey. */
package io.kittenfs.model.bucket;
