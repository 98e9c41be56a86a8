/**
 * What all imports share: how the versions, headers and settings of another store become those of
 * KittenFS, and how losses are reported. Other packages read the sources.
 */
package io.kittenfs.app.imports;
