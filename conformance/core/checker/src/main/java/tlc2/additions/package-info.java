/**
 * What published specs expect from a newer TLC and from the Java code of the CommunityModules, written for the bundled
 * TLC. {@code TlcPatches} connects it to TLC. Start at {@link tlc2.additions.Overrides}.
 */
package tlc2.additions;
