/** Delivers the bucket events that release 1.2.0 has left in the change feed. */
package io.kittenfs.master.legacy;
