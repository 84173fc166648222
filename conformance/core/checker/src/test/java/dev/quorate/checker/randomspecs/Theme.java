package dev.quorate.checker.randomspecs;

import static dev.quorate.checker.randomspecs.Type.BOOL;
import static dev.quorate.checker.randomspecs.Type.CHANNELS;
import static dev.quorate.checker.randomspecs.Type.FUNCTION;
import static dev.quorate.checker.randomspecs.Type.INT;
import static dev.quorate.checker.randomspecs.Type.MAP;
import static dev.quorate.checker.randomspecs.Type.NETWORK;
import static dev.quorate.checker.randomspecs.Type.OWNER;
import static dev.quorate.checker.randomspecs.Type.RECORD;
import static dev.quorate.checker.randomspecs.Type.RECORDER;
import static dev.quorate.checker.randomspecs.Type.ROW;
import static dev.quorate.checker.randomspecs.Type.SEQUENCE;
import static dev.quorate.checker.randomspecs.Type.SET;
import static dev.quorate.checker.randomspecs.Type.SHAPELESS;
import static dev.quorate.checker.randomspecs.Type.TICKET;
import static dev.quorate.checker.randomspecs.Type.VOTES;

import java.util.EnumSet;
import java.util.List;

/** The shortcuts of a checker that a spec aims at. A mix of everything would seldom reach their corners. */
enum Theme {
    GENERAL(20, 0),
    /** Some expressions have the wrong type. An error must not turn into a verdict. */
    ILL_TYPED(10, 40),
    /** Functions whose domain changes. */
    MAPS(19, 20),
    /** Actions in which disjunctions, quantifiers and operators come before, between and after the assignments. */
    CONJUNCTIONS(20, 65),
    /** Quantifiers for which only some elements of a set matter. See {@link Scans}. */
    FILTERS(10, 20),
    /** Functions of functions, records as whole variables, and initial states of different shapes. */
    NESTED(9, 20),
    /** More than 64 cells. */
    MANY_CELLS(8, 40),
    /** Hundreds of states in a level, of which several violate something. */
    WIDE(4, 0);

    /** How many of all specs have this theme, in percent. */
    final int share;

    /** How many of these get a third variable of the other types, in percent. */
    final int third;

    Theme(int share, int third) {
        this.share = share;
        this.third = third;
    }

    /** The types of the first variable. */
    List<Type> mainTypes() {
        return switch (this) {
            case GENERAL, ILL_TYPED -> List.copyOf(EnumSet.range(INT, SHAPELESS));
            case MAPS -> List.of(MAP);
            case CONJUNCTIONS -> List.of(INT, SET, SET, VOTES, NETWORK, FUNCTION, SEQUENCE, MAP);
            case FILTERS -> List.of(SET, MAP);
            case NESTED -> List.of(RECORDER, CHANNELS, CHANNELS);
            case MANY_CELLS -> List.of(INT, ROW, ROW, FUNCTION, FUNCTION, VOTES, MAP, CHANNELS);
            case WIDE -> List.of(TICKET);
        };
    }

    /** The types of the other variables. Most have few values, because the first one has many. */
    List<Type> otherTypes() {
        return switch (this) {
            case GENERAL, ILL_TYPED, FILTERS, WIDE -> List.of(BOOL, INT);
            case MAPS -> List.of(BOOL, BOOL, INT, INT, OWNER, SEQUENCE, MAP, MAP);
            case CONJUNCTIONS, MANY_CELLS -> List.of(BOOL, INT, INT, INT, OWNER, SET, RECORD, FUNCTION);
            case NESTED -> List.of(BOOL, BOOL, INT, INT, OWNER, SHAPELESS, RECORDER);
        };
    }
}
