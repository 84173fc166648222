/** Prepares the text of modules so that TLC can read it. Start at {@code ModuleTexts}. */
package dev.quorate.checker.source;
