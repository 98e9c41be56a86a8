/** The sources of the events that wait for a webhook, and what the masters note about them. */
package io.kittenfs.master.notify.source;
