/** The ways to a session: STS for programs, and the logins of the console. */
package io.kittenfs.access.signon;
