/** Nodes, groups and slots, and the problems that they can have. */
package io.kittenfs.model.cluster;
