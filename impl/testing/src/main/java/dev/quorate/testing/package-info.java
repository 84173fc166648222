/** What tests with real sockets share: free ports, connections that can be cut, and waiting for a condition. */
@NullMarked
package dev.quorate.testing;

import org.jspecify.annotations.NullMarked;
