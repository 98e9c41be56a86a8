/** The cache on disk for large values of which this machine has no copy. */
package io.kittenfs.worker.cache;
