/**
 * The requests of operators to servers. {@link dev.quorate.server.admin.Request} and {@link
 * dev.quorate.server.admin.Response} list the messages, {@link dev.quorate.server.admin.Wire} turns them into bytes, and
 * {@link dev.quorate.server.admin.AdminClient} sends them by gRPC.
 */
@NullMarked
package dev.quorate.server.admin;

import org.jspecify.annotations.NullMarked;
