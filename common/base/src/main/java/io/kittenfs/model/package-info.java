/**
 * The terms that all nodes share, as immutable values: keys, slots, groups, members, addresses. No
 * I/O.
 */
package io.kittenfs.model;
