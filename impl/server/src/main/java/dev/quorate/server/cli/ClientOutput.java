package dev.quorate.server.cli;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;

/** Prints answers as etcdctl does. Keys and values may have any bytes, and are printed as they are, except to a terminal. */
final class ClientOutput {
    private ClientOutput() {}

    static void print(RangeResponse found, boolean isWithoutKeys) {
        if (isWithoutKeys) {
            found.getKvsList().forEach(one -> line(one.getValue()));
        } else {
            print(found.getKvsList());
        }
    }

    static void print(PutResponse written) {
        System.out.println("OK");
        if (written.hasPrevKv()) {
            print(List.of(written.getPrevKv()));
        }
    }

    static void print(DeleteRangeResponse deleted) {
        System.out.println(deleted.getDeleted());
        print(deleted.getPrevKvsList());
    }

    static void print(Event event) {
        System.out.println(event.getType());
        if (event.hasPrevKv()) {
            print(List.of(event.getPrevKv()));
        }
        print(List.of(event.getKv()));
    }

    private static void print(List<KeyValue> entries) {
        for (KeyValue entry : entries) {
            line(entry.getKey());
            line(entry.getValue());
        }
    }

    private static void line(ByteString bytes) {
        if (Boolean.getBoolean("quorate.terminal")) {
            System.out.print(bytes.toStringUtf8().replaceAll("[\\p{Cc}&&[^\\n\\t]]", "?"));
        } else {
            System.out.writeBytes(bytes.toByteArray());
        }
        System.out.write('\n');
    }
}
