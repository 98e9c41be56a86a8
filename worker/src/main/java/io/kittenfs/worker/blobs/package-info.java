/** Sends the files of large values to the other members of a group, and receives them. */
package io.kittenfs.worker.blobs;
