/** Tests of the pages and the console in Chromium, with a master and a worker. */
package io.kittenfs.browser;
