/** The ways to a session: STS for programs, and the logins of the console. */
package io.kittenfs.s3.sessions;
