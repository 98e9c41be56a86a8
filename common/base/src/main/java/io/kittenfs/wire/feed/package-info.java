/** The messages that carry changes and events. */
package io.kittenfs.wire.feed;
