/**
 * The copies of the bundled TLC in this JVM ({@code TlcLoader}), and the options and results of a search.
 */
package dev.quorate.checker.tlc;
