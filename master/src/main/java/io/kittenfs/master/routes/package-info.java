/** The HTTP routes of a master. */
package io.kittenfs.master.routes;
