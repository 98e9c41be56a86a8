/** A running store for JUnit tests. Begin with {@link io.kittenfs.junit.KittenFs}. */
package io.kittenfs.junit;
