/** The command {@code course}. */
package dev.quorate.course.cli;
