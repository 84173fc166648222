/** Sockets and TLS, for the ports of clients and of other servers alike. */
@NullMarked
package dev.quorate.server.net;

import org.jspecify.annotations.NullMarked;
