/** The commands that change a store, with their encoding. */
package io.kittenfs.store.command;
