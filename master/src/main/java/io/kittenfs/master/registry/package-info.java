/**
 * The registry of workers, groups and slots: commands, the state machine that applies them, and
 * snapshots. Knows no HTTP and no clock.
 */
package io.kittenfs.master.registry;
