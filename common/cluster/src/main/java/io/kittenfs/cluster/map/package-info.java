/** What a node knows about the owner of each slot, and about who cannot be reached. */
package io.kittenfs.cluster.map;
