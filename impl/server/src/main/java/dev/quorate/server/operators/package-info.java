/** Carries out the requests of operators, which {@link dev.quorate.server.operators.AdminService} receives. */
@NullMarked
package dev.quorate.server.operators;

import org.jspecify.annotations.NullMarked;
