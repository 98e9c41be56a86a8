/**
 * The only package that uses LevelDB: takes plain changes, returns rows and views. Independent of
 * {@code log}.
 */
package io.kittenfs.leveldb;
