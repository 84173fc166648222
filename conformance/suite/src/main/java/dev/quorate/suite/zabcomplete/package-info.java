/** Binds Zab to {@code specs/zab/ZabComplete.tla}. Start at {@link dev.quorate.suite.zabcomplete.ZabCompleteBinding}. */
package dev.quorate.suite.zabcomplete;
