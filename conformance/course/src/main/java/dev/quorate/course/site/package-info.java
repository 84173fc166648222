/** Turns the Markdown pages of the course into a static site. Nothing of this package runs in the browser. */
package dev.quorate.course.site;
