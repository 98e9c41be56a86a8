/** Sends the events of buckets to webhooks. The feed is the only queue. */
package io.kittenfs.master.notify;
