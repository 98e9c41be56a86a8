/**
 * The messages between nodes: heartbeats, reports, views, pages and problems, as plain records with
 * their JSON format.
 */
package io.kittenfs.wire;
