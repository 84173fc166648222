/**
 * Compares any Java class with a published TLA+ spec, step by step. Start at {@link
 * dev.quorate.toolkit.driver.Spec}.
 */
package dev.quorate.toolkit.driver;
