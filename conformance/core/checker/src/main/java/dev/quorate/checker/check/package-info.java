/** Leads from a model to its verdict. {@code Checks} has the settings, and {@code ModelCheck} the steps. */
package dev.quorate.checker.check;
