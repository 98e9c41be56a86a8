/** The messages between masters and workers: heartbeats, orders and reports. */
package io.kittenfs.wire.cluster;
