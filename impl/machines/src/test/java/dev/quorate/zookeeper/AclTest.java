package dev.quorate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.1.2.3, true",
        "10.0.0.0/9, 10.127.0.1, true",
        "10.0.0.0/9, 10.128.0.1, false",
        "10.1.2.3, 10.1.2.4, false",
        "0.0.0.0/0, 255.1.2.3, true",
        "::/0, 10.1.2.3, false",
        "::1, 0:0:0:0:0:0:0:1, true",
        "fe80::/10, febf:0:0:0:0:0:0:1, true",
        "fe80::/10, fec0:0:0:0:0:0:0:1, false"
    })
    void aRangeAllowsItsAddresses(String range, String client, boolean isAllowed) {
        List<Acl> list = List.of(new Acl(Acl.READ, new Identity("ip", range)));
        assertEquals(isAllowed, Acl.allows(list, Acl.READ, List.of(new Identity("ip", client))));
        assertFalse(Acl.allows(list, Acl.WRITE, List.of(new Identity("ip", client))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1.2.3",
                "1.2.3.4.",
                "1.2.3.256",
                "1.2.3.4/",
                "1.2.3.4/33",
                ":::",
                "1::2::3",
                "1:2:3:4::5:6:7:8"
            })
    void otherTextsAreInvalid(String text) {
        assertFalse(new Identity("ip", text).isValid());
    }

    @Test
    void identitiesAreOrderedBySchemeAndThenById() {
        List<Identity> sorted =
                List.of(new Identity("digest", "b:1"), new Identity("digest", "c:1"), new Identity("x509", "a=1"));
        assertEquals(sorted, Stream.of(2, 1, 0).map(sorted::get).sorted().toList());
    }
}
