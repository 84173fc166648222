/** {@code quorate tlc}: the command line and the output of TLC, around a check of one model. */
package dev.quorate.suite.tlc;
