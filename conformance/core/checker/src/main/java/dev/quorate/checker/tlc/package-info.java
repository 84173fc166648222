/**
 * The bundled TLC: our corrections ({@code TlcPatches}), its copies in this JVM ({@code TlcLoader}), and the options
 * and results of a search.
 */
package dev.quorate.checker.tlc;
