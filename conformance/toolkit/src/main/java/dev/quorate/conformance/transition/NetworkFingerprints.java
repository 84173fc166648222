package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Channel;
import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.binding.FifoNetwork;
import dev.quorate.conformance.binding.NetworkEffect;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.value.Fingerprint;
import dev.quorate.conformance.value.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The network of a state, represented by the fingerprints of its messages. */
abstract sealed class NetworkFingerprints {
    /** The messages as TLC's own values, and their fingerprints. */
    private final Object[] messages;

    private final long[] fingerprints;

    private NetworkFingerprints(Object[] messages, long[] fingerprints) {
        this.messages = messages;
        this.fingerprints = fingerprints;
    }

    /**
     * The messages that a step sends, as fingerprints. The rest of the step's effect matters only for a network with
     * channels.
     */
    static final class Sent {
        private final long[] messages;
        private final Optional<NetworkEffect<Long, Long>> traffic;

        private Sent(long[] messages, Optional<NetworkEffect<Long, Long>> traffic) {
            this.messages = messages;
            this.traffic = traffic;
        }

        /** The complete effect on the network, if it has channels. */
        Optional<NetworkEffect<Long, Long>> traffic() {
            return traffic;
        }

        static final Sent NOTHING = new Sent(new long[0], Optional.empty());

        static Sent of(Code<?, ?, ?> code, Code.Outcome outcome) {
            return new Sent(
                    outcome.messages().stream()
                            .mapToLong(Fingerprint::of)
                            .sorted()
                            .toArray(),
                    code.hasChannels()
                            ? Optional.of(outcome.traffic().map(Fingerprint::of, Fingerprint::of))
                            : Optional.empty());
        }

        /** Whether the step has no effect on the network, apart from the message that it receives. */
        boolean isNothing() {
            return messages.length == 0 && traffic.stream().noneMatch(NetworkEffect::hangsUp);
        }

        boolean contains(long message) {
            return Arrays.binarySearch(messages, message) >= 0;
        }
    }

    /**
     * Converts the value of {@code network}, which is a set of messages or a function from pairs of nodes to sequences.
     */
    static NetworkFingerprints of(Object network) {
        return TlcValues.isSet(network)
                ? new InSet(network, new Object[0], new long[0])
                : new InChannels(network, Map.of(), new Object[0], new long[0]);
    }

    /** The network of a successor, which shares most messages with this one. */
    abstract NetworkFingerprints next(Object network);

    /** Whether a step that receives and sends these messages leads to the other network. */
    abstract boolean leadsTo(NetworkFingerprints to, Sent sent, long received);

    /**
     * The messages that a step to the other network sends. Sometimes this is ambiguous; then the messages of the code
     * decide.
     */
    abstract Set<Value> sent(NetworkFingerprints to, Sent byCode, Object node);

    /** The fingerprint of an event, which may contain one of these messages. */
    final long fingerprint(Object event) {
        return TlcValues.fingerprint(event, messages, fingerprints);
    }

    /** The fingerprint of a message, which is probably one of these. */
    final long fingerprintOfMessage(Object message) {
        return TlcValues.known(message, messages, fingerprints);
    }

    private static long[] fingerprints(Object[] messages, Object[] known, long[] knownFingerprints) {
        long[] fingerprints = new long[messages.length];
        for (int i = 0; i < messages.length; i++) {
            fingerprints[i] = TlcValues.known(messages[i], known, knownFingerprints);
        }
        return fingerprints;
    }

    /** A network that is a set of messages. */
    private static final class InSet extends NetworkFingerprints {
        private final long[] sorted;

        private InSet(Object network, Object[] known, long[] knownFingerprints) {
            this(TlcValues.elements(network), known, knownFingerprints);
        }

        private InSet(Object[] messages, Object[] known, long[] knownFingerprints) {
            super(messages, fingerprints(messages, known, knownFingerprints));
            sorted = super.fingerprints.clone();
            Arrays.sort(sorted);
        }

        @Override
        NetworkFingerprints next(Object network) {
            return new InSet(network, super.messages, super.fingerprints);
        }

        private boolean has(long message) {
            return Arrays.binarySearch(sorted, message) >= 0;
        }

        /** The network gains the sent messages, and may lose the received one. */
        @Override
        boolean leadsTo(NetworkFingerprints to, Sent sent, long received) {
            if (!(to instanceof InSet after)) {
                return false;
            }
            for (long message : after.sorted) {
                if (!has(message) && !sent.contains(message)) {
                    return false;
                }
            }
            for (long message : sent.messages) {
                if (!after.has(message)) {
                    return false;
                }
            }
            for (long message : sorted) {
                if (message != received && !after.has(message)) {
                    return false;
                }
            }
            return true;
        }

        /**
         * A message that was already in the network may have been sent again. It counts as sent if the code sends it.
         */
        @Override
        Set<Value> sent(NetworkFingerprints to, Sent byCode, Object node) {
            Set<Value> sent = new LinkedHashSet<>();
            for (Object message : to.messages) {
                long fingerprint = to.fingerprintOfMessage(message);
                if (!has(fingerprint) || byCode.contains(fingerprint)) {
                    sent.add(TlcValues.toValue(message));
                }
            }
            return sent;
        }
    }

    /** A {@link FifoNetwork}: a function from pairs of nodes to sequences of messages. */
    private static final class InChannels extends NetworkFingerprints {
        /** The sequence on each channel. States share most of their sequences, which are compared by identity. */
        private final Map<Channel<Long>, Sequence> sequences;

        private final FifoNetwork<Long, Long> channels;

        /** TLC's value for a sequence, and the fingerprints of its messages. */
        private record Sequence(Object value, List<Long> fingerprints) {}

        private InChannels(Object network, Map<Channel<Long>, Sequence> known, Object[] messages, long[] fingerprints) {
            this(sequences(network, known, messages, fingerprints));
        }

        private InChannels(Map<Channel<Long>, Sequence> sequences) {
            super(
                    sequences.values().stream()
                            .flatMap(sequence -> Arrays.stream(TlcValues.values(sequence.value)))
                            .toArray(),
                    sequences.values().stream()
                            .flatMap(sequence -> sequence.fingerprints.stream())
                            .mapToLong(Long::longValue)
                            .toArray());
            this.sequences = sequences;
            Map<Channel<Long>, List<Long>> open = new LinkedHashMap<>();
            sequences.forEach((channel, sequence) -> open.put(channel, sequence.fingerprints));
            channels = new FifoNetwork<>(open);
        }

        private static Map<Channel<Long>, Sequence> sequences(
                Object network, Map<Channel<Long>, Sequence> known, Object[] messages, long[] fingerprints) {
            Object[] pairs = TlcValues.keys(network);
            Object[] values = TlcValues.values(network);
            Map<Channel<Long>, Sequence> sequences = new LinkedHashMap<>();
            for (int i = 0; i < pairs.length; i++) {
                Object[] ends = TlcValues.values(pairs[i]);
                Channel<Long> channel = new Channel<>(TlcValues.fingerprint(ends[0]), TlcValues.fingerprint(ends[1]));
                Sequence before = known.get(channel);
                sequences.put(
                        channel,
                        before != null && before.value == values[i]
                                ? before
                                : sequence(values[i], messages, fingerprints));
            }
            return sequences;
        }

        private static Sequence sequence(Object value, Object[] known, long[] knownFingerprints) {
            return new Sequence(
                    value,
                    Arrays.stream(fingerprints(TlcValues.values(value), known, knownFingerprints))
                            .boxed()
                            .toList());
        }

        @Override
        NetworkFingerprints next(Object network) {
            return new InChannels(network, sequences, super.messages, super.fingerprints);
        }

        @Override
        boolean leadsTo(NetworkFingerprints to, Sent sent, long received) {
            return to instanceof InChannels after
                    && sent.traffic()
                            .filter(traffic -> traffic.received().stream().allMatch(channels::delivers))
                            .filter(traffic -> channels.after(traffic).equals(after.channels))
                            .isPresent();
        }

        /**
         * The new messages at the end of the node's channels. If a channel was reset, these are all of its messages.
         */
        @Override
        Set<Value> sent(NetworkFingerprints to, Sent byCode, Object node) {
            long name = TlcValues.fingerprint(node);
            Set<Value> sent = new LinkedHashSet<>();
            ((InChannels) to).sequences.forEach((channel, after) -> {
                if (channel.from() == name) {
                    List<Long> old = channels.open().getOrDefault(channel, List.of());
                    int kept = old.size() <= after.fingerprints.size()
                                    && after.fingerprints.subList(0, old.size()).equals(old)
                            ? old.size()
                            : 0;
                    Object[] messages = TlcValues.values(after.value);
                    for (int i = kept; i < messages.length; i++) {
                        sent.add(TlcValues.toValue(messages[i]));
                    }
                }
            });
            return sent;
        }
    }
}
