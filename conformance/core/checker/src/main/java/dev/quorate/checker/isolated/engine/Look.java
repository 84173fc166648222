package dev.quorate.checker.isolated.engine;

/**
 * A question about one cell of a state or step. The answer is a number.
 *
 * @param argument the number of a field, of an element or of a function's argument, if the kind needs one
 * @param filter null unless the kind needs one
 */
record Look(Time time, Cell cell, Kind kind, int argument, Filter filter) {
    /** Which state of a step to look at. */
    enum Time {
        BEFORE,
        AFTER,
        /** Both states, to ask only whether the answers differ. */
        BOTH
    }

    enum Kind {
        /** The value. */
        WHOLE,
        /** A field of the record. */
        FIELD,
        /** An element of the set, or the function's pair for an argument; negative if there is none. */
        MEMBER,
        /** The number of elements or arguments. */
        SIZE,
        /** Whether the function is a bag. */
        BAG,
        /** The elements or arguments that a {@link Filter} lets through. */
        FILTER
    }

    /** Whether it only asks if the step changes the cell. That does not tell whether it changes a certain field. */
    boolean isComparison() {
        return time == Time.BOTH && kind == Kind.WHOLE;
    }

    /** The answer. */
    int find(Worker worker, int[] before, int[] after) {
        if (time != Time.BOTH) {
            return find(worker, (time == Time.BEFORE ? before : after)[cell.index]);
        } else if (kind == Kind.WHOLE) {
            return cell.table.difference(before[cell.index], after[cell.index]).number;
        }
        return cell.table.fields()[argument].difference(
                        find(worker, before[cell.index]), find(worker, after[cell.index]))
                .number;
    }

    private int find(Worker worker, int value) {
        return switch (kind) {
            case WHOLE -> value < 0 ? cell.sets.lasting(value) : value;
            case FIELD -> cell.table.fieldNumber(value, argument);
            case MEMBER -> cell.sets.find(value, argument);
            case SIZE -> cell.sets.members(value).length;
            case BAG -> ((FunctionTable) cell.sets).isBag(value) ? 1 : 0;
            default -> filter.of(worker, value);
        };
    }
}
