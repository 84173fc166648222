/** What tests with real sockets share: free ports, connections that can be cut, and waiting for a condition. */
package dev.quorate.testing;
