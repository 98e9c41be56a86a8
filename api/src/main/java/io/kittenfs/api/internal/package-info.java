/** Shared by server and client. Not for other programs: any release may change it. */
package io.kittenfs.api.internal;
