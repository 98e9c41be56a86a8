/** Several masters: which one acts, and how the others follow it. See docs/design/masters.md. */
package io.kittenfs.master.standby;
