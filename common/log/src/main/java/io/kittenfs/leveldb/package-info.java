/**
 * The only package that uses LevelDB: takes plain changes, returns rows and views. Independent of
 * {@code log}. Uses {@code files}, {@code tasks} and {@code error}.
 */
package io.kittenfs.leveldb;
