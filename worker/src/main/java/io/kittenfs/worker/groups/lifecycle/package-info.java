/** Decides when replicas are begun, opened, closed, handed over and removed. */
package io.kittenfs.worker.groups.lifecycle;
