/**
 * A page that shows traces in a browser. {@link dev.quorate.harness.page.TracePage} puts it together; its scripts
 * and its style are resources of this package. Start at {@code player.js}.
 */
package dev.quorate.harness.page;
