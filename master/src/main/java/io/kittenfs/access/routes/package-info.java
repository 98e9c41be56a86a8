/** The routes of a master for tokens, passwords and people's own keys. */
package io.kittenfs.access.routes;
