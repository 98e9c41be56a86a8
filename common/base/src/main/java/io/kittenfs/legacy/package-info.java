/**
 * The JSON of accounts and settings that release 1.3.0 and earlier ones stored, and that 1.3.0
 * needs during a rolling upgrade. {@code WireJson} translates with {@link
 * io.kittenfs.legacy.OldJson}, so other classes see only the present model.
 */
package io.kittenfs.legacy;
