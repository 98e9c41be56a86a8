/** Reads the policies of users, and resolves a token to the grants that it has now. */
package io.kittenfs.access.policy;
