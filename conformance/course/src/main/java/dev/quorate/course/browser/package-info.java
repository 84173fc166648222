/** Compiles the scenarios and the protocols to JavaScript. The page calls {@link dev.quorate.course.browser.Main}. */
package dev.quorate.course.browser;
