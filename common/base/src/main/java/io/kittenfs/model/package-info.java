/** Keys, objects and their digests, as immutable values that all nodes share. No I/O. */
package io.kittenfs.model;
