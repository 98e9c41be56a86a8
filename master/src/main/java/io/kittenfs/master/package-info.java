/** The master: routes, heartbeats, events, start and stop. */
package io.kittenfs.master;
