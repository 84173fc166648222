/** Plants bugs in Java code, to show that a check finds them. Start at {@link dev.quorate.bugs.Bug}. */
package dev.quorate.bugs;
