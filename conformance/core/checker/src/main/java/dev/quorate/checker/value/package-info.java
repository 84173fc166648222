/**
 * TLA+ values as Java objects, and the conversion between them and Java records.
 *
 * <p>Start at {@link dev.quorate.checker.value.Value} and {@link dev.quorate.checker.value.Codec}. The table in
 * {@code Codec} says which Java type corresponds to which TLA+ value. This package uses neither TLC nor any protocol.
 */
package dev.quorate.checker.value;
