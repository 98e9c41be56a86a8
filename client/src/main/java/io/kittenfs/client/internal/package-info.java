/**
 * The transport of the client, and of the command kittenfs. Not for other programs: any release may
 * change it.
 */
package io.kittenfs.client.internal;
