/** The commands that show or share objects. */
package io.kittenfs.commands.objects;
