/** What has happened in the cluster: events, and statistics over time. */
package io.kittenfs.master.events;
