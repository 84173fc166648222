package dev.quorate.bugs;

/** Says which bug is active in code that has many: see {@link PlantedBug#behindSwitch}. Only a browser runs such code. */
public final class BugSwitch {
    private static String active = "";

    private BugSwitch() {}

    /** Switches on the bug with this name, and all others off. With an empty name, the code is correct. */
    public static void turnOn(String name) {
        active = name;
    }

    /** The planted code asks this before it calls a bug. */
    public static boolean isOn(String name) {
        return active.equals(name);
    }
}
