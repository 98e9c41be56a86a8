/** Compares the replicas of a group regularly, to find damaged ones. */
package io.kittenfs.worker.groups.scrub;
