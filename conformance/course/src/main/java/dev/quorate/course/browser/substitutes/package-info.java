/**
 * Classes that TeaVM compiles instead of others with the same names, which do not work in a browser: see {@link
 * dev.quorate.course.browser.Substituted}.
 */
package dev.quorate.course.browser.substitutes;
