/**
 * The backups that {@code kittenfs serve} makes by itself. The machine whose master acts makes
 * them, as a client of its own store. No route reaches this package, so no token can redirect,
 * start or remove a backup.
 */
package io.kittenfs.app.backups;
