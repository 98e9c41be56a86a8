/** The running master: its store, heartbeats and periodic work. */
package io.kittenfs.master.node;
