/** The rows of a store: their keys, their formats and their meaning. */
package io.kittenfs.store.record;
