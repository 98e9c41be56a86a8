/** Follows the changes of all groups, for every protocol. */
package io.kittenfs.feed;
