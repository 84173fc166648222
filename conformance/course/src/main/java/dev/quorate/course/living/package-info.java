/** The cluster on the course's front page: the protocols and timers of our server, in virtual time. */
package dev.quorate.course.living;
