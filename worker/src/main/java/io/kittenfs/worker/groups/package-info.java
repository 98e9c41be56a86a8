/**
 * This worker's replicas of groups, solo and replicated: their states, and their reports to the
 * master.
 */
package io.kittenfs.worker.groups;
