/** A worker's data directory, and the health of its disk. */
package io.kittenfs.worker.disk;
