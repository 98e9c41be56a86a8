/**
 * What replicas have on the disk, and how it is opened: directories, stores, Raft logs, the
 * worker's vote.
 */
package io.kittenfs.worker.groups.storage;
