/**
 * Checks a folder of TLA+ specs that were written for plain TLC, and compares the results with recorded ones.
 *
 * <p>Start at {@link dev.quorate.checker.folder.FolderChecks}.
 */
package dev.quorate.checker.folder;
