/** What is wrong in the cluster, and whether it is ready. */
package io.kittenfs.master.health;
