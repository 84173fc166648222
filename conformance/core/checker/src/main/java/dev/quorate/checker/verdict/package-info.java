/** How any check ends, and how a failure is told. Start at {@code Status}. */
package dev.quorate.checker.verdict;
