package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;

/** The library's names for numbered nodes. The number is the port, as in {@code n:3}. */
final class Peers {
    private Peers() {}

    static PeerId peer(int id) {
        return new PeerId("n", id);
    }

    static Configuration configuration(List<Integer> voters) {
        return new Configuration(voters.stream().map(Peers::peer).toList());
    }

    /** The numbers of peers, or of their names. The library has null for no peers. */
    static List<Integer> ids(List<?> peers) {
        if (peers == null) {
            return List.of();
        }
        return peers.stream()
                .map(peer -> Integer.parseInt(peer.toString().substring(2)))
                .toList();
    }
}
