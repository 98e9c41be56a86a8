/**
 * The databases in a store's directory: their counters, consistent views, and the damage found in
 * them.
 */
package io.kittenfs.store.database;
