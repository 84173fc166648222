/**
 * Corrections of bugs in the bundled TLC. {@code TlcPatches} makes TLC call them. They are below {@code tlc2}, so that
 * each copy of TLC has its own copy of them.
 */
package tlc2.corrections;
