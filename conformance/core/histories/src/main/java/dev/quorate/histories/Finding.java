package dev.quorate.histories;

import java.util.List;

/**
 * Why a history did not pass the check.
 *
 * @param placed the number of operations in the longest partial linearization
 * @param total the number of operations to place
 * @param stuck the operation that could not be placed before its response
 * @param involved the operations that explain this, such as the write of the value that was read
 * @param why where the result of that operation comes from, and why it is wrong, sentence by sentence;
 *     empty if there is no proof
 * @param story the explanation for people, line by line
 */
public record Finding(
        int placed,
        int total,
        RecordedOperation stuck,
        List<RecordedOperation> involved,
        List<String> why,
        List<String> story) {
    public Finding {
        involved = List.copyOf(involved);
        why = List.copyOf(why);
        story = List.copyOf(story);
    }

    /** The line of the response that the search could not reach. */
    public int line() {
        return stuck.returnedLine();
    }
}
